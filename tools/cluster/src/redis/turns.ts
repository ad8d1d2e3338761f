import { setTimeout as sleep } from 'node:timers/promises';
import { isSmall } from './batches.ts';
import type { Attempt } from './batches.ts';
import type { KeyQueues } from './key-queues.ts';
import { keysOf } from './string-commands.ts';
import type { SentStringCommand } from './string-commands.ts';

/** A batch keeps others waiting for at most this long. It may be stuck on a group that they don't need. */
const TURN_MS = 1_000;

/** The batches of several connections, joined into one. */
interface Joined {
  readonly commands: SentStringCommand[];
  readonly replies: ReturnType<Attempt>;
}

/**
 * Lets batches with common keys take turns, so that they don't keep invalidating each other. Batches that have to wait
 * share a turn, as in a database's group commit. Turns only save work: the versions keep the results right.
 */
export class KeyLocks {
  readonly #queues: KeyQueues;
  readonly #attempt: Attempt;
  #waiting: Joined | undefined;

  constructor(queues: KeyQueues, attempt: Attempt) {
    this.#queues = queues;
    this.#attempt = attempt;
  }

  /** Attempts a batch in its turn. */
  async attempt(batch: readonly SentStringCommand[]): ReturnType<Attempt> {
    const earlier = this.#queues.earlier(keysOf(batch));
    if (earlier.length === 0) return this.#takeTurn(batch);
    if (this.#waiting === undefined || !isSmall([...this.#waiting.commands, ...batch]))
      this.#waiting = this.#gatherUntil(Promise.all(earlier));
    const { commands, replies } = this.#waiting;
    const from = commands.length;
    commands.push(...batch);
    return (await replies)?.slice(from, from + batch.length);
  }

  #gatherUntil(ready: Promise<unknown>): Joined {
    const commands: SentStringCommand[] = [];
    const replies = ready.then(() => {
      if (this.#waiting?.commands === commands) this.#waiting = undefined;
      return this.#takeTurn(commands);
    });
    return { commands, replies };
  }

  #takeTurn(commands: readonly SentStringCommand[]): ReturnType<Attempt> {
    return new Promise((resolve) => {
      void this.#queues.runOnAll(keysOf(commands), () => {
        const replies = this.#attempt(commands);
        resolve(replies);
        return Promise.race([replies.catch(() => undefined), sleep(TURN_MS, undefined, { ref: false })]);
      });
    });
  }
}
