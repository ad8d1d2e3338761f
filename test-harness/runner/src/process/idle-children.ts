import type { Child } from './child-process.ts';

/** A child that can be reused. */
export interface IdleChild {
  readonly child: Child;
  /** The child's options and sandbox layers, serialized for comparison. */
  readonly options: string;
  questions: number;
}

/** How long an idle child is kept, in ms. Each holds about 100 MB of memory. */
const LONGEST_WAIT_MS = 30_000;

/** A pool of idle children. Use it only for work that leaves no state behind. */
export class WaitingChildren {
  readonly #maxQuestions: number;
  readonly #maxWaiting: number;
  /** Each idle child, with the timer that will kill it. */
  readonly #waiting = new Map<IdleChild, NodeJS.Timeout>();

  /**
   * @param maxQuestions the number of requests after which a child is killed.
   * @param maxWaiting the size of the pool. When it's full, the child that has been idle longest is killed.
   */
  constructor(maxQuestions: number, maxWaiting: number) {
    this.#maxQuestions = maxQuestions;
    this.#maxWaiting = maxWaiting;
  }

  /** Takes an idle child that was started with these options. One that has died would fail the next request. */
  take(options: string): IdleChild | undefined {
    const idle = this.#waiting.keys().find((one) => one.options === options && one.child.isRunning);
    if (idle !== undefined) this.#remove(idle);
    return idle;
  }

  /** Adds an idle child to the pool, or kills it if it's used up. Idle children don't keep this process alive. */
  async add(idle: IdleChild): Promise<void> {
    if (idle.questions >= this.#maxQuestions) return void (await idle.child.stop());
    idle.child.rest();
    this.#waiting.set(idle, setTimeout(() => void this.#end(idle), LONGEST_WAIT_MS).unref());
    const [longest] = this.#waiting.keys();
    if (longest !== undefined && this.#waiting.size > this.#maxWaiting) await this.#end(longest);
  }

  async #end(idle: IdleChild): Promise<void> {
    this.#remove(idle);
    await idle.child.stop();
  }

  #remove(idle: IdleChild): void {
    clearTimeout(this.#waiting.get(idle));
    this.#waiting.delete(idle);
  }
}
