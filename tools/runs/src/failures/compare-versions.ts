/* Checks a fix on the failing run itself. Unlike counting seeds, that works however rare the failure is. */
import { ChildKeeper, type RequestedRun, type Row } from '@lockstep/test-harness/runner';
import type { Engine } from '../running/engine.ts';
import { jobBase, type LoadedImplementation } from '../running/implementation.ts';
import { findDivergence, keepsSchedule, timersOf } from './divergence.ts';

/** How many forks the old code must fail, and the new code must pass. */
export const FORKS = 10;

/** The result of {@link compareVersions}. */
export type VersionComparison =
  /** The versions diverge at this time. From there, the old code fails every fork, and the new code none. */
  | { readonly kind: 'fixed'; readonly atMs: number }
  /** With the old run's timers, the new code fails in the same way. It might never set those timers itself. */
  | { readonly kind: 'hidden' }
  /** The new code fails a fork. */
  | { readonly kind: 'fails'; readonly row: Row & Pick<RequestedRun, 'overrides'> }
  | { readonly kind: 'unknown' };

/** Runs one version with these changes to the failing run. An interrupted run has no row. */
type Run = (changes: Pick<RequestedRun, 'overrides' | 'listsActions'>) => Promise<Row | undefined>;

const UNKNOWN = { kind: 'unknown' } as const;

/** Finds out why a run that failed on the old code passes now. This works only for TypeScript. */
export async function compareVersions(
  engine: Engine,
  { old, now }: { readonly old: LoadedImplementation; readonly now: LoadedImplementation },
  failed: RequestedRun,
  signal: AbortSignal,
): Promise<VersionComparison> {
  if (now.lab.dialect !== undefined) return UNKNOWN;
  const keeper = new ChildKeeper();
  const runOn =
    (code: LoadedImplementation): Run =>
    async (changes) => {
      const overrides = { ...failed.overrides, ...changes.overrides };
      const job = { ...jobBase(code), runs: [{ ...failed, ...changes, overrides }] };
      const [row] = (await engine.runJob(job, () => undefined, { keeper, signal })).rows;
      return row === undefined || signal.aborted ? undefined : { ...row, overrides };
    };
  const isTuned = changesConstant(linesOf(old), linesOf(now));
  return compareRuns(runOn(old), runOn(now), isTuned).finally(() => keeper.close());
}

function linesOf({ bundle, layers }: LoadedImplementation): Set<string> {
  const bundles = [bundle, ...Object.values(layers).map((layer) => layer.bundle)];
  return new Set(bundles.flatMap(({ js }) => js.split(/\n\s*/)));
}

/** A new timeout or capacity avoids one run's failure, and may only move it. Changing 0 to 1 is seldom of that kind. */
function changesConstant(old: ReadonlySet<string>, now: ReadonlySet<string>): boolean {
  const shapeOf = (line: string): string => line.replace(/\b(?:\d[\d.e_]+|[2-9])\b/g, '');
  const [removed, added] = [old.difference(now), now.difference(old)];
  const removedShapes = new Set(removed.values().map(shapeOf));
  return added.values().some((line) => removedShapes.has(shapeOf(line)));
}

async function compareRuns(old: Run, now: Run, isTuned: boolean): Promise<VersionComparison> {
  const { verdict, counters, actions = [] } = (await old({ listsActions: true })) ?? {};
  // Any small change can bring a run just below a limit.
  if (verdict?.status !== 'fail' || verdict.kind === 'budget') return UNKNOWN;
  const isListedInFull = actions.filter(([kind]) => kind === 'event').length === counters?.events;
  if (!isListedInFull) return UNKNOWN;
  const failsAlike = (row?: Row): row is Row =>
    row?.verdict.status === 'fail' &&
    (row.verdict.property === verdict.property ||
      (row.verdict.kind === 'safety' && verdict.kind === 'safety'));
  // Progress depends on timers, so another timer may well fix a stall.
  if (verdict.kind !== 'liveness') {
    const timed = await now({ listsActions: true, overrides: timersOf(actions) });
    if (failsAlike(timed) && keepsSchedule(actions, timed.actions ?? [])) return { kind: 'hidden' };
  }
  if (isTuned) return UNKNOWN;
  const passed = await now({ listsActions: true });
  if (passed?.verdict.status !== 'pass') return UNKNOWN;
  const atUs = findDivergence(actions, passed.actions ?? []);
  if (atUs === undefined) return UNKNOWN;
  const forks = Array.from({ length: FORKS }, (_, i) => ({ overrides: { [`fork:${atUs}`]: i } }));
  for (const fork of forks) if (!failsAlike(await old(fork))) return UNKNOWN;
  for (const fork of forks) {
    const row = await now(fork);
    if (row?.verdict.status !== 'pass') return failsAlike(row) ? { kind: 'fails', row } : UNKNOWN;
  }
  return { kind: 'fixed', atMs: atUs / 1000 };
}
