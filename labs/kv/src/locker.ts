import type { KvLock } from '@lockstep/api';
import type { Locked } from './seen.ts';
import { say } from './words.ts';

/** A lock handle that reports to the judges. */
export class Locker {
  readonly #lock: KvLock;
  readonly #name: string;
  readonly #holder: string;
  readonly #observe: (seen: Locked) => void;

  constructor(lock: KvLock, name: string, holder: string, observe: (seen: Locked) => void) {
    this.#lock = lock;
    this.#name = name;
    this.#holder = holder;
    this.#observe = observe;
  }

  async acquire(): Promise<void> {
    await this.#lock.acquire();
    this.#show('acquired');
  }

  async release(): Promise<void> {
    // Report before the call: another client may acquire the lock before the reply arrives.
    this.#show('releasing');
    await this.#lock.release();
  }

  #show(kind: Locked['kind']): void {
    // The sentence shows no holder, but the trace hash covers it.
    const seen = { lock: this.#name, holder: this.#holder };
    this.#observe({ kind, text: say(kind, seen), ...seen });
  }
}
