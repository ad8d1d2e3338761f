import type { KvLock } from '@lockstep/api';
import type { LockChanged } from './seen.ts';
import { say } from './words.ts';

/** A lock handle that reports to the judges. */
export class Locker {
  readonly name: string;
  state: 'idle' | 'acquiring' | 'holding' | 'releasing' = 'idle';
  readonly #lock: KvLock;
  readonly #holder: string;
  readonly #observe: (seen: LockChanged) => void;

  constructor(lock: KvLock, name: string, holder: string, observe: (seen: LockChanged) => void) {
    this.#lock = lock;
    this.name = name;
    this.#holder = holder;
    this.#observe = observe;
  }

  async acquire(): Promise<void> {
    this.state = 'acquiring';
    await this.#lock.acquire();
    this.state = 'holding';
    this.#show('acquired');
  }

  async release(): Promise<void> {
    // Report before the call: another client may acquire the lock before the reply arrives.
    this.#show('releasing');
    this.state = 'releasing';
    await this.#lock.release();
    this.state = 'idle';
  }

  #show(kind: LockChanged['kind']): void {
    // The sentence shows no holder, but the trace hash covers it.
    const seen = { lock: this.name, holder: this.#holder };
    this.#observe({ kind, text: say(kind, seen), ...seen });
  }
}
