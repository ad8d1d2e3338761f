import { DEFAULT_CALL_TIMEOUT_MS, type Clock, type Host } from '@lockstep/api';
import { interceptCalls } from '../intercept-calls.ts';
import { graceFor } from './grace.ts';

/** An announcement outlasts its grace by this long, so that the next one arrives in time. */
const RENEW_WITHIN_MS = 2_000;

/**
 * Extra time for a server while shards move. A store's timeouts suit the simulator's small shards. With large ones, it
 * would resend them faster than their new group can log them. That group is also too empty to get any other grace.
 */
export class MoveGrace {
  readonly #clock: Pick<Clock, 'now'>;
  #ms = 0;
  #until = 0;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  get ms(): number {
    return this.#clock.now() < this.#until ? this.#ms : 0;
  }

  /** Notes that up to this many bytes are moving. */
  readonly announce = (bytes: number): void => {
    this.#ms = graceFor(bytes);
    this.#until = this.#clock.now() + this.#ms + RENEW_WITHIN_MS;
  };

  /** Returns a host that adds the current grace to the timeout of each call. */
  extend(host: Host): Host {
    return interceptCalls(host, (_, options, send) =>
      send({ ...options, timeoutMs: (options?.timeoutMs ?? DEFAULT_CALL_TIMEOUT_MS) + this.ms }),
    );
  }
}
