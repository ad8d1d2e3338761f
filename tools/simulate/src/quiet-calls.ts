import type { NodeId } from '@lockstep/api';
import type { QuietOptions } from '@lockstep/simulator/cluster';
import { ViolationError, type ScriptWorld, type PendingWork } from '@lockstep/simulator/suite';
import type { Audit } from './audit.ts';
import type { Boot } from './boot.ts';
import { brief } from './brief.ts';
import { withoutNodes, type Conditions } from './conditions.ts';
import { abort, fail } from './fail.ts';
import { isRecord } from './options.ts';
import { checkCallOptions } from './argument-checks.ts';
import type { Condition, Quiet, RunningNodes } from './types.ts';

/** Ends the faults, and waits until nothing is undone. */
type KeepQuiet = (
  period: QuietOptions,
  undone: (present: readonly NodeId[]) => PendingWork | undefined,
) => Promise<void>;

const NO_CONDITION =
  "quiet() needs a condition, as in quiet({ until: { 'all logs are equal': ({ servers }) => … } }).";

/** Runs the script's calls of `cluster.quiet`, and keeps them from passing without having checked anything. */
export class QuietCalls {
  readonly #world: ScriptWorld<Boot>;
  readonly #audit: Audit;
  readonly #conditions: Conditions;
  /** The call that hasn't returned. */
  #running: { readonly origin: Error | undefined } | undefined;

  constructor(world: ScriptWorld<Boot>, audit: Audit, conditions: Conditions) {
    this.#world = world;
    this.#audit = audit;
    this.#conditions = conditions;
  }

  /** @param busy names work of the script that is still running. */
  async run(
    options: Partial<Quiet> | undefined,
    busy: string | undefined,
    keepQuiet: KeepQuiet,
  ): Promise<void> {
    const origin = this.#audit.here();
    const quiet = this.#checked(options, origin);
    if (this.#running !== undefined)
      this.#abort('quiet() is already running. Is an `await` missing?', origin);
    if (busy !== undefined) {
      const message = `${busy} was still running at quiet(), which allows no requests. Is an \`await\` missing?`;
      this.#audit.report({ name: 'no await before quiet', message, origin });
    }
    let unmet: string | undefined;
    this.#running = { origin };
    try {
      await keepQuiet(quiet, (present) => {
        unmet = Object.entries(quiet.until).find(([name, holds]) => !this.#isMet(name, holds, quiet))?.[0];
        if (unmet === undefined) return undefined;
        // We don't know the system, so the report shows what every server last did.
        return {
          what: `"${unmet}" still doesn't hold`,
          actors: present,
          lead: { maxActors: present.length },
        };
      });
    } catch (error) {
      const violation = ViolationError.violationOf(error);
      if (violation === undefined) throw error;
      fail(
        this.#world,
        this.#audit,
        this.#audit.at(origin, { ...violation, property: unmet ?? violation.property }),
      );
    } finally {
      this.#running = undefined;
    }
  }

  /** Called when the script calls a node. */
  checkCall(call: string, origin: Error | undefined): void {
    if (this.#running === undefined) return;
    const message = `The script called ${call} during quiet(), which allows no requests. Is an \`await\` missing?`;
    this.#abort(message, origin);
  }

  /** Called when the script has ended. */
  finish(): void {
    if (this.#running !== undefined)
      this.#abort('The script ended before quiet() did. Is an `await` missing?', this.#running.origin);
  }

  #checked(options: Partial<Quiet> | undefined, origin: Error | undefined): Quiet {
    const { until, without = [], withinMs } = options ?? {};
    const { nodes } = this.#world;
    if (!isRecord(until) || Object.keys(until).length === 0) this.#abort(NO_CONDITION, origin);
    checkCallOptions(this.#audit, 'quiet', options, ['until', 'without', 'withinMs']);
    if (!Array.isArray(without) || !without.every((id: NodeId) => nodes.includes(id)))
      this.#abort(`quiet() takes a list of ${nodes.join(', ')} in without, not ${brief(without)}.`, origin);
    if (withinMs !== undefined && !(withinMs > 0))
      this.#abort(`quiet() takes a positive number in withinMs, not ${brief(withinMs)}.`, origin);
    return { ...options, until };
  }

  #isMet(name: string, holds: Condition, { without }: Quiet): boolean {
    let hasNode = false;
    const watched: Condition = (nodes) => holds(noting(nodes, () => (hasNode = true)));
    const result = this.#conditions.prepare(name, typeof holds === 'function' ? watched : holds, without)();
    if (result === false) return false;
    // No other node will join the period, so waiting wouldn't help.
    if (result === 'vacuous' || !hasNode) {
      const message = `"${name}" held without examining a node that takes part in quiet().`;
      this.#audit.report({ ...withoutNodes(name, this.#running?.origin), message });
    }
    return true;
  }

  #abort(message: string, origin: Error | undefined): never {
    return abort(this.#world, this.#audit, 'check', message, origin);
  }
}

/** Wraps a condition's argument, and calls `onNode` whenever the condition gets a node from it. */
function noting(nodes: RunningNodes, onNode: () => void): RunningNodes {
  const noted = <Value>(value: Value, hasNode = value !== undefined): Value => {
    if (hasNode) onNode();
    return value;
  };
  return {
    get servers() {
      return noted(nodes.servers, nodes.servers.length > 0);
    },
    get clients() {
      return noted(nodes.clients, nodes.clients.length > 0);
    },
    server: (id) => noted(nodes.server(id)),
    client: (id) => noted(nodes.client(id)),
  };
}
