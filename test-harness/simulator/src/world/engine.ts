/**
 * The features that a simulation needs from the JavaScript engine, beyond the language itself. The world depends on
 * nothing else in the engine.
 */
export interface Engine {
  /**
   * Returns a function that runs microtasks until the queue is empty.
   *
   * @throws if microtasks can't be drained in the current context.
   */
  makeDrain(): Drain;
  /** Calls `run` as a macrotask. Draining doesn't work inside a microtask. */
  asMacrotask(run: () => void): void;
  /** While `body` runs, sends unhandled rejections only to `listener`. */
  divertRejections(listener: RejectionListener, body: () => void): void;
  /** Reports whether a value is a proxy. Reading a proxy's properties can run code. */
  readonly isProxy: IsProxy;
}

/** See {@link Engine}. */
export type Drain = () => void;

/** See {@link Engine}. */
export type IsProxy = (value: unknown) => boolean;

/** Receives unhandled rejections, and learns when one is handled after all. */
export interface RejectionListener {
  unhandled(reason: unknown, promise: Promise<unknown>): void;
  handled(promise: Promise<unknown>): void;
}
