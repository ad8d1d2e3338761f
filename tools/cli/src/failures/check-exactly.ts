import { msg } from '@lockstep/sentences';
import {
  compareVersions,
  engine,
  FORKS,
  keyOf,
  type LoadedImplementation,
  type VersionComparison,
} from '@lockstep/runs';
import type { RequestedRun } from '@lockstep/test-harness/runner';
import type { KnownFailure } from '../code/known-failures.ts';
import { withRecordedCode } from '../code/recorded-code.ts';
import { localize, type Io } from '../terminal/io.ts';

/** A bug with more known failures isn't rare, so new seeds settle it sooner. */
const MAX_RUNS = 3;

/** Compares the old code and the new on each failing run. The answer is `fixed` only if it is for every run. */
export async function checkExactly(
  now: LoadedImplementation,
  known: readonly KnownFailure[],
  signal: AbortSignal,
): Promise<VersionComparison> {
  const runs = new Map(known.map((one) => [keyOf(one), one]));
  let answer: VersionComparison = { kind: 'unknown' };
  for (const one of runs.values()) {
    const old = await withRecordedCode(now, one);
    if (old === undefined || runs.size > MAX_RUNS) return { kind: 'unknown' };
    const { test, seed, overrides, plan }: RequestedRun & KnownFailure = one;
    answer = await compareVersions(engine, { old, now }, { test, seed, overrides, plan }, signal);
    if (answer.kind !== 'fixed') break;
  }
  return answer;
}

/** Gives the evidence that a failure is fixed. */
export function describeForks(io: Io, atMs: number): string {
  return localize(
    io,
    msg`This failure is fixed. Both versions run alike until ${Math.floor(atMs)} ms. From there, the old code
        failed with all ${FORKS} timings that we tried, and yours with none.`,
  );
}

/** Says that an edit has only changed the timers. */
export function describeHidden(io: Io): string {
  return localize(
    io,
    msg`Your code still fails if its timers fire as they did in the old run. Unless a timer was the bug, as
      with a lease, your edit only hides it.`,
  );
}
