import type { AwaitedFault, AwaitedMessage, HeldMessage, MessageAction } from '../suite/awaited.ts';
import type { ScriptWorld } from '../suite/types.ts';
import { Interrupted } from '../suite/verdict.ts';
import { say } from '../suite/words.ts';

/** How long a scenario waits for one event before it goes on without it, in ms. */
export const PATIENCE_MS = 5_000;

/** How often a wait for a promise checks its time limit, in ms. */
const LIMIT_POLL_MS = 50;

/**
 * The part of a test in which faults happen. Correct code may stall during a fault, or do things in another order
 * than the test's author saw. So a scenario demands no progress until it has ended all faults:
 *
 * 1. `cluster.beginScenario()` suspends the time limits that a lab's contract ties to a working system.
 * 2. The script causes faults and starts operations. Each wait gives up after {@link PATIENCE_MS}.
 * 3. {@link end} repairs the system, and then waits for the operations under the lab's usual limits.
 *
 * The judges check safety throughout.
 */
export class Scenario {
  readonly #world: ScriptWorld<unknown>;
  readonly #endFaults: () => Promise<void>;
  readonly #operations: Promise<void>[] = [];
  /** The operations that the script has stopped waiting for. */
  readonly #overdue = new Set<Promise<void>>();
  #isRunning = true;

  constructor(world: ScriptWorld<unknown>, endFaults: () => Promise<void>) {
    this.#world = world;
    this.#endFaults = endFaults;
  }

  /** True until {@link end} is called. */
  get isRunning(): boolean {
    return this.#isRunning;
  }

  /**
   * Starts an operation. If its machine crashes, it just ends.
   *
   * It starts only after the operations that {@link wait} gave up on, because it may depend on them: a client makes
   * one call at a time, and a group must join before it can leave. If the scenario ends first, it never starts.
   */
  start(operation: () => unknown): Promise<void> {
    const attempt = async (): Promise<void> => {
      if (this.#overdue.size > 0) await Promise.all(this.#overdue);
      try {
        if (this.#isRunning) await operation();
      } catch (error) {
        if (!(error instanceof Interrupted)) throw error;
      }
    };
    const started = attempt();
    this.#operations.push(started);
    return started;
  }

  /** Waits until an operation from {@link start} has ended, but at most `withinMs`. */
  async wait(operation: Promise<void>, withinMs: number = PATIENCE_MS): Promise<void> {
    const ended = operation.then(() => void this.#overdue.delete(operation));
    this.#overdue.add(operation);
    await this.#orGiveUp(ended, withinMs);
  }

  /** Calls {@link start} and {@link wait}. */
  run(operation: () => unknown): Promise<void> {
    return this.wait(this.start(operation));
  }

  /** Waits until `condition` returns neither `undefined` nor `false`. Returns `undefined` if it gives up. */
  async until<T>(condition: () => T | undefined | false, withinMs = PATIENCE_MS): Promise<T | undefined> {
    const fromMs = this.#world.now;
    while (this.#isRunning) {
      const result = condition();
      if (result !== undefined && result !== false) return result;
      const waitedMs = this.#world.now - fromMs;
      if (waitedMs >= withinMs) return this.#giveUp(withinMs);
      // Each poll is an event, and a stall can last for a minute.
      await this.#world.sleep(Math.min(Math.max(1, Math.floor(waitedMs / 200)), LIMIT_POLL_MS));
    }
    return undefined;
  }

  /** Waits until such a message is sent, if it is. */
  async next<Body = unknown>(awaited: AwaitedMessage<Body>): Promise<void> {
    await this.#message(awaited, 'pass');
  }

  /** Drops the next such message, if there is one. */
  async drop<Body = unknown>(awaited: AwaitedMessage<Body>): Promise<void> {
    await this.#message(awaited, 'drop');
  }

  /** Holds back the next such message. Returns `undefined` if it gives up. */
  hold<Body = unknown>(awaited: AwaitedMessage<Body>): Promise<HeldMessage<Body> | undefined> {
    return this.#message(awaited, 'hold');
  }

  /** Ends all faults. Then waits for the operations that are still running, which must now return. */
  async end(): Promise<void> {
    this.#isRunning = false;
    await this.#endFaults();
    await Promise.all(this.#operations);
  }

  async #message<Body>(
    { withinMs = PATIENCE_MS, where, ...fields }: AwaitedMessage<Body>,
    action: MessageAction,
  ): Promise<HeldMessage<Body> | undefined> {
    let isWanted = true;
    const optional: AwaitedFault<Body> = {
      ...fields,
      where: (body) => isWanted && this.#isRunning && (where?.(body) ?? true),
      withinMs: Infinity,
      isFault: false,
    };
    const message = await this.#orGiveUp(this.#world.message(optional, action), withinMs);
    isWanted = false;
    return message;
  }

  async #orGiveUp<T>(promise: Promise<T>, withinMs: number): Promise<T | undefined> {
    const deadlineMs = this.#world.now + withinMs;
    let isOver = false;
    const timeOut = async (): Promise<undefined> => {
      while (!isOver && this.#isRunning) {
        if (this.#world.now >= deadlineMs) return this.#giveUp(withinMs);
        await this.#world.sleep(LIMIT_POLL_MS);
      }
      return undefined;
    };
    const result = await Promise.race([promise, timeOut()]);
    isOver = true;
    return result;
  }

  #giveUp(waited: number): undefined {
    if (waited > 0) this.#world.note(say('stopped waiting', { waited }));
    return undefined;
  }
}
