/* What the adapters of all labs share: failures of the Go program itself, and which failures are only advice. */
import type { NodeId } from '@lockstep/api';
import { ViolationError } from '@lockstep/test-harness/suite';
import type { BootContext, Judge, ScriptWorld, Test, Violation } from '@lockstep/test-harness/suite';
import { ruleOf } from '../rules.ts';
import type { GoServer, Shared } from './server.ts';
import { broken } from './words.ts';

/** The state of one run. */
export interface Judged {
  /** The latest boot of each machine. */
  readonly servers: Map<NodeId, GoServer>;
  readonly shared: Shared;
  failure?: Violation;
  /** Set while a failure of the script is only advice. */
  advise?: (error: unknown) => void;
}

/** Go solutions poll, and MIT sets no limit on that. These limits only stop a runaway. */
const BUDGET = { events: 5_000_000, messages: 1_000_000, bytes: 2_000_000_000 };
/** A test that demands only safety ends with advice when a run gets this far, long before it reaches {@link BUDGET}. */
const RUNAWAY = { events: 500_000, bytes: 500_000_000, messagesPerLook: 2000 };
const LOOK_MS = 100;

/** The observation with which a Go program ends the run. An adapted lab adds it to its own observations. */
export interface GoFailed {
  readonly kind: 'go failed';
}

const FAILED: GoFailed['kind'] = 'go failed';

/** Returns the judge that reports what {@link failing} is given. */
export function noCrash(run: Judged): Judge {
  return { property: 'no crash', observe: ({ kind }) => (kind === FAILED ? run.failure : undefined) };
}

/** Returns a function that ends the run from one of its machines. */
export function failing(
  run: Judged,
  context: Pick<BootContext<GoFailed>, 'observe'>,
): (violation: Violation) => void {
  return (violation) => {
    run.failure = violation;
    // MIT sets no limit on memory. The server stops, and `runaway` finds the failure.
    if (violation.kind !== 'budget' || run.advise === undefined) context.observe({ kind: FAILED });
  };
}

/** Applies a test's rule to the failures of its script. */
export function underRule<Script extends { readonly world: ScriptWorld }>(
  test: Test<Script>,
  current: () => Judged,
): Test<Script> {
  const limitMs = test.timeLimitMs ?? 120_000;
  const isSafetyOnly = ruleOf(test.id).use === 'safety';
  return {
    ...test,
    budget: { ...test.budget, ...BUDGET },
    timeLimitMs: isSafetyOnly ? 2 * limitMs : limitMs,
    run: (cluster, plan) =>
      new Promise((resolve, reject) => {
        const [{ world }, run] = [cluster, current()];
        if (isSafetyOnly) {
          run.advise = (error) => (advise(world, error) ? resolve() : reject(error as Error));
          const never = {
            withinMs: limitMs,
            everyMs: LOOK_MS,
            violation: () => broken('bounded work/runaway', {}),
          };
          void world.until(runaway(run, world), never).then(
            (violation) => run.advise?.(new ViolationError(violation)),
            () => resolve(),
          );
        }
        test
          .run(cluster, plan)
          .then(resolve, (error: unknown) => judged(run, world, error))
          .catch(reject);
      }),
  };
}

/** Returns a function that finds out whether a run is using far too much of anything. */
function runaway(run: Judged, world: ScriptWorld): () => Violation | undefined {
  let before = 0;
  return () => {
    const { events, bytes, messages } = world.counters();
    const isStorm = messages - before > RUNAWAY.messagesPerLook;
    before = messages;
    const isOver = isStorm || events > RUNAWAY.events || bytes > RUNAWAY.bytes;
    return isOver ? broken('bounded work/runaway', {}, { kind: 'budget' }) : run.failure;
  };
}

/** Handles an error of the script. It becomes advice, or is thrown again with the goroutines that are blocked. */
export async function judged(run: Judged, world: ScriptWorld, error: unknown): Promise<void> {
  if (run.advise !== undefined) {
    run.advise(error);
    // The run ends now, and the script must not go on meanwhile.
    return new Promise(() => undefined);
  }
  const violation = ViolationError.violationOf(error);
  if (violation?.kind !== 'liveness') throw error;
  const stack = world.nodes
    .flatMap((node) => (world.isUp(node) ? (run.servers.get(node)?.blocked() ?? []) : []))
    .join('\n');
  throw stack === '' ? error : new ViolationError(Object.assign({}, violation, { stack }));
}

/** Records a failure of the script as advice, or returns false. Code that never sends is safe, but earns nothing. */
export function advise(world: ScriptWorld, error: unknown): boolean {
  const violation = ViolationError.violationOf(error);
  if (violation === undefined || world.counters().calls === 0) return false;
  world.note(violation.message);
  world.bound(`advice: ${violation.property}`, 1, {});
  return true;
}
