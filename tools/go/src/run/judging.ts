/* What the adapters of all labs share: the state of a run, failures of the Go program itself, and advice. */
import type { NodeId } from '@lockstep/api';
import { ViolationError } from '@lockstep/test-harness/suite';
import type { BootContext, Judge, Lab, ScriptWorld, Violation } from '@lockstep/test-harness/suite';
import { LATEST, type Year } from '../years.ts';
import { SharedRunState, type GoServer } from './server.ts';

/** What the machines of one run share with the test. The solution can't reach it. */
export interface GoRun {
  /** Known once a machine has booted. */
  year: Year;
  /** The latest boot of each machine. */
  readonly servers: Map<NodeId, GoServer>;
  readonly shared: SharedRunState;
  /** The servers on which a call of `GetState` is blocked, with the number of that call. */
  readonly blocked: Map<NodeId, number>;
  /** The demands in the skeleton's comments that the code has missed, and that MIT doesn't test. */
  readonly remarks: Set<string>;
  failure?: Violation | undefined;
  /** True while slow progress and high costs are only advice. */
  isLenient?: () => boolean;
  /** Some server has saved a new snapshot together with a shorter log. */
  hasCompacted?: true;
}

/** Returns the state at the start of a run. */
export function freshGoRun(): GoRun {
  return {
    year: LATEST,
    servers: new Map(),
    shared: new SharedRunState(),
    blocked: new Map(),
    remarks: new Set(),
  };
}

/** Returns the contents of a server's Persister. */
export function persistedStateOf(run: GoRun, node: NodeId): GoServer['saved'] {
  return run.servers.get(node)?.saved ?? { state: '', snapshot: '' };
}

/** Returns a test for whether the call of `GetState` that is now blocked on a server has returned. */
export function pendingGetStateOn({ blocked }: GoRun, node: NodeId): { hasReturned(): boolean } {
  const look = blocked.get(node);
  return { hasReturned: () => look === undefined || blocked.get(node) !== look };
}

/** The observation with which a Go program ends the run. An adapted lab adds it to its own observations. */
export interface GoFailed {
  readonly kind: 'go failed';
}

const FAILED: GoFailed['kind'] = 'go failed';

/** The facts of a violation that means "this is still the skeleton". */
export const NOT_IMPLEMENTED = { kind: 'crash', notImplemented: true } as const;

/** Returns the judge that reports what {@link endRun} is given. */
export function noCrash(run: GoRun): Judge {
  return { property: 'no crash', observe: ({ kind }) => (kind === FAILED ? run.failure : undefined) };
}

/** Ends the run from one of its machines. The result never resolves, so a caller can wait for it to stop. */
export function endRun(
  run: GoRun,
  context: Pick<BootContext<GoFailed>, 'observe'>,
  violation: Violation,
): Promise<never> {
  run.failure = violation;
  // MIT sets no limit on memory. The server stops, and `withFailureRule` finds the failure.
  if (violation.kind !== 'budget' || run.isLenient?.() !== true) context.observe({ kind: FAILED });
  return new Promise(() => undefined);
}

/** Adds frames or blocked goroutines to a violation. */
export function withStack(
  violation: Violation,
  lines: readonly string[],
): Violation & { readonly stack?: string } {
  return lines.length === 0 ? violation : { ...violation, stack: lines.join('\n') };
}

/** Records a missed deadline or cost limit as advice. Throws any other error again. */
export function advise(world: ScriptWorld, error: unknown): void {
  const violation = ViolationError.violationOf(error);
  if (violation?.kind !== 'liveness' && violation?.kind !== 'budget') throw error;
  world.note(violation.message);
  world.bound(`advice: ${violation.property}`, 1, {});
}

/** Records a run's remarks at the end of its script. They change neither its trace nor its points. */
export function recordRemarks(world: ScriptWorld, { remarks, shared }: GoRun): void {
  if (shared.globals.splitVariable() !== undefined) remarks.add('global state');
  for (const demand of remarks) world.bound(`remark: ${demand}`, 1, {});
}

/** Returns an object that behaves like the original, except for some members. */
export function withOverriddenMembers<T extends object>(original: T, own: Partial<T>): T {
  return Object.create(original, Object.getOwnPropertyDescriptors(own)) as T;
}

/** Stands for a function of a lab's contract that no test of a Go solution calls. */
export function unsupported(): never {
  throw new Error("only Lockstep's own tests can use this part of a Go solution");
}

type Identity = Pick<Lab, 'id' | 'title' | 'entry' | 'contract' | 'reference' | 'layers'>;

/** Returns what remains of a lab whose tests in Go are all different. */
export function identityOf({ id, title, entry, contract, reference, layers }: Lab): Identity {
  return { id, title, entry, contract, reference, layers };
}
