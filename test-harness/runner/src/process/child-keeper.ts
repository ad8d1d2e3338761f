import { Child } from './child-process.ts';
import type { ChildExit, ChildOptions, ChildRequest } from './child-process.ts';
import { sandboxLayers } from './sandbox-layers.ts';
import { WaitingChildren } from './idle-children.ts';
import type { IdleChild } from './idle-children.ts';

/** Code from earlier jobs builds up in a child's heap, and some of it is never freed. */
const MAX_REQUESTS = 200;

/** The result for a child that answered and is still running. */
const DONE: ChildExit = { exitCode: 0, signal: null, errorText: '' };

/** A request whose input is built lazily, while the child is starting. */
export type LazyChildRequest = Omit<ChildRequest, 'input'> & { readonly input: () => string };

/** A lab's child uses about 100 MB. Shared children never outlive this process. */
const MAX_SHARED = 4;

const forAll = new WaitingChildren(MAX_REQUESTS, MAX_SHARED);
let shared: WaitingChildren | undefined;

/**
 * Makes all keepers in this process share their idle children. This saves the start-up time, which dominates a small
 * run. Use it only if all code is trusted, as in tests.
 *
 * @returns a function that turns sharing off. Idle children are kept for the next time.
 */
export function shareChildren(): () => void {
  shared = forAll;
  return () => {
    shared = undefined;
  };
}

/** Reuses a child for several requests, one at a time, to save its start-up time. */
export class ChildKeeper {
  readonly #maxQuestions: number;
  readonly #waiting: WaitingChildren | undefined;
  #idle: IdleChild | undefined;
  #questions = 0;
  #isAsking = false;

  /**
   * @param maxQuestions the number of requests after which a child is released.
   * @param waiting a pool of idle children. Without one, children are started and killed as needed.
   */
  constructor(maxQuestions = MAX_REQUESTS, waiting = shared) {
    this.#maxQuestions = maxQuestions;
    this.#waiting = waiting;
  }

  /** True if the next request will be the child's first. */
  get isNew(): boolean {
    return this.#idle === undefined || this.#idle.questions === 0;
  }

  /**
   * Sends a request to the current child, or to a new one if the options differ. Resolves with how the child ended.
   */
  async ask(options: ChildOptions, question: LazyChildRequest): Promise<ChildExit> {
    if (question.signal?.aborted === true) return { ...DONE, exitCode: null, killed: 'aborted' };
    const idle = await this.#ready(options);
    idle.questions++;
    this.#questions++;
    this.#isAsking = true;
    let end: ChildExit | undefined;
    try {
      end = await idle.child.ask({ ...question, input: question.input() });
    } catch (error) {
      await this.close();
      throw error;
    } finally {
      this.#isAsking = false;
    }
    if (end !== undefined) this.#idle = undefined;
    else if (this.#questions >= this.#maxQuestions) await this.close();
    return end ?? DONE;
  }

  /** Starts the child ahead of its first request. */
  async prepare(options: ChildOptions): Promise<void> {
    await this.#ready(options);
  }

  async #ready(options: ChildOptions): Promise<IdleChild> {
    const key = JSON.stringify([options, sandboxLayers()]);
    if (this.#idle?.options !== key) await this.close();
    this.#idle ??= this.#waiting?.take(key);
    return (this.#idle ??= { child: await Child.start(options), options: key, questions: 0 });
  }

  /** Returns the child to the pool, or kills it. */
  async close(): Promise<void> {
    const idle = this.#idle;
    this.#idle = undefined;
    this.#questions = 0;
    if (idle === undefined) return;
    if (this.#waiting === undefined || this.#isAsking) await idle.child.stop();
    else await this.#waiting.add(idle);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
