import type { Host, Timer } from '@lockstep/api';
import type { Violation } from '@lockstep/test-harness/suite';
import { broken } from './words.ts';

/** Ends the run. */
export type Fail = (violation: Violation & { readonly stack?: string }) => void;

/** This is longer than two calls of `Call` can take. */
const DEADLOCK_MS = 15_000;

/** Ends the run if one boot of a Go program crashes or deadlocks. */
export class Watchdog {
  readonly #host: Host;
  readonly #fail: Fail;
  readonly #blocked: () => readonly string[];
  #deadlock: Timer | undefined;

  constructor(host: Host, fail: Fail, blocked: () => readonly string[]) {
    [this.#host, this.#fail, this.#blocked] = [host, fail, blocked];
  }

  crashed(error: string, frames: readonly string[]): void {
    const kind = /^fatal error: .*out of memory/.test(error) ? 'budget' : 'crash';
    const violation = broken('no crash/exit', { node: this.#host.id, error }, { kind });
    this.#fail({ ...violation, ...(frames.length === 0 ? {} : { stack: frames.join('\n') }) });
  }

  /** @param isLooking true if a call of `GetState` is blocked. */
  stepped(isLooking: boolean): void {
    if (isLooking) {
      this.#deadlock ??= this.expect('no deadlock/GetState');
      return;
    }
    this.#deadlock?.cancel();
    this.#deadlock = undefined;
  }

  /** Reports a deadlock unless the timer is cancelled in time. */
  expect(id: 'no deadlock/GetState' | 'no deadlock/Start'): Timer {
    const lead = { kind: 'stall', sinceMs: this.#host.clock.now(), waiting: [this.#host.id] };
    return this.#host.clock.after(DEADLOCK_MS, () => {
      const values = { node: this.#host.id, seconds: DEADLOCK_MS / 1000 };
      this.#fail({ ...broken(id, values, { kind: 'liveness', lead }), stack: this.#blocked().join('\n') });
    });
  }
}
