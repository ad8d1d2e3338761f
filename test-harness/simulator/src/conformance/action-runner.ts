import type { Host } from '@lockstep/api';
import type { Actions, ConformanceService } from './check.ts';

/** The outcome of an action, as plain data that can leave the node. */
export type ActionOutcome =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly reason: string };

/**
 * Runs the actions of one boot of a node, and keeps their outcomes until they are fetched. If a world can't await a
 * node's promise, it polls for the outcome instead.
 */
export class ActionRunner {
  readonly #actions: Actions;
  readonly #outcomes = new Map<number, ActionOutcome>();
  #tickets = 0;

  constructor(service: ConformanceService, host: Host) {
    this.#actions = service(host);
  }

  /** Starts an action and returns a ticket for its outcome. */
  begin(action: string, argument: unknown): number {
    const ticket = this.#tickets++;
    void this.perform(action, argument).then((outcome) => this.#outcomes.set(ticket, outcome));
    return ticket;
  }

  /** Returns an action's outcome once, or `undefined` if it isn't ready. */
  take(ticket: number): ActionOutcome | undefined {
    const outcome = this.#outcomes.get(ticket);
    this.#outcomes.delete(ticket);
    return outcome;
  }

  /** Runs an action. Never rejects. */
  async perform(action: string, argument: unknown): Promise<ActionOutcome> {
    try {
      const run = this.#actions[action];
      if (run === undefined) throw new RangeError(`the service of this node has no action "${action}"`);
      return { ok: true, value: await run(argument as never) };
    } catch (error) {
      const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
      return { ok: false, reason: `${action}: ${reason}` };
    }
  }
}
