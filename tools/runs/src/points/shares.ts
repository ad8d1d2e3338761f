import { msg, type Text } from '@lockstep/sentences';
import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { creditFor, type Credit } from './credit.ts';
import { isVoid, type ScoredRun } from './situations.ts';

/*
 * A general test checks safety, progress and cost in every run, so one small mistake could cost all of its points.
 * This file divides the points among those three. It also ensures that a student who exceeds a cost bound loses
 * points for it in only one test.
 */

/** How a general test's points are divided. */
export const SHARES = { safety: 0.5, progress: 0.25, cost: 0.25 } as const;

/** One of the three things that a general test checks: safety, progress or cost. */
export type Aspect = keyof typeof SHARES;

/** See `Lab.costs`. */
export type Costs = NonNullable<LabInfo['costs']>;

/** The simulator's limits that stop a run that is busy but makes no progress. */
export const RUNAWAY: readonly string[] = ['bounded work', 'bounded traffic', 'bounded timers'];

/**
 * Returns the first share of the points that a run forfeits, or `undefined` if the run passed. The shares are safety,
 * progress and cost, in that order. A run that forfeits one share also forfeits the later ones. A crash, a hang or a
 * wrong answer loses all three.
 */
export function failedAspect({ verdict, notRun }: ScoredRun, costs: Costs): Aspect | undefined {
  if (verdict.status === 'pass') return undefined;
  if (notRun === true || verdict.notImplemented === true) return 'safety';
  if (verdict.kind === 'liveness') return 'progress';
  if (verdict.kind !== 'budget') return 'safety';
  if (RUNAWAY.includes(verdict.property)) return 'progress';
  return costOf(verdict.property, costs) === undefined ? 'safety' : 'cost';
}

/** A cost bound may have different names in different tests. We identify it by the first name in its list. */
function costOf(name: string, costs: Costs): string | undefined {
  return costs.find((names) => names.includes(name))?.[0];
}

/** A test with its runs, and its points before they are split into safety, progress and cost. */
export interface UndividedScore {
  readonly test: Pick<TestInfo, 'id' | 'points' | 'general' | 'situations' | 'avoidable'>;
  readonly runs: readonly ScoredRun[];
  /** The number of seeds that were asked for. */
  readonly asked: number;
  readonly points: number;
}

/** The partial points of a failed general test, with an explanation. */
export interface DividedScore {
  readonly points: number;
  readonly note: Text;
}

/**
 * Divides the points of the general tests in `scores`, which must be in the suite's order. Returns the tests that
 * gain points, keyed by id.
 *
 * A student loses points only once for each exceeded cost bound. If the dedicated test for that bound fails, the loss
 * goes there. Otherwise it goes to the first general test that fails on the bound.
 */
export function dividePoints(
  scores: readonly UndividedScore[],
  costs: Costs,
  credit: Credit,
): Map<string, DividedScore> {
  const chargedBy = new Map<string, string>();
  const divided = new Map<string, DividedScore>();
  const special = scores.filter(({ test }) => test.general !== true);
  for (const score of [...special, ...scores.filter(({ test }) => test.general === true)]) {
    const { test, runs, points } = score;
    if (points >= test.points) continue;
    const result = test.general === true ? divide(score, costs, credit, chargedBy) : undefined;
    if (result !== undefined && result.points > points) divided.set(test.id, result);
    for (const cost of runs.flatMap((run) => exceededCost(run, costs) ?? []))
      chargedBy.getOrInsert(cost, test.id);
  }
  return divided;
}

function exceededCost(run: ScoredRun, costs: Costs): string | undefined {
  const { verdict } = run;
  const isCost = verdict.status === 'fail' && failedAspect(run, costs) === 'cost';
  return isCost ? costOf(verdict.property, costs) : undefined;
}

function divide(
  { test, runs, asked }: UndividedScore,
  costs: Costs,
  credit: Credit,
  chargedBy: ReadonlyMap<string, string>,
): DividedScore | undefined {
  const counted = runs.filter((run) => !isVoid(test, run));
  const count = (aspect: Aspect | undefined): number =>
    counted.filter((run) => failedAspect(run, costs) === aspect).length;
  const passed = count(undefined);
  const live = passed + count('cost');
  // Safety earns points only if at least one run made progress, because code that does nothing is trivially safe.
  if (live === 0 || passed === counted.length) return undefined;
  const chargers = counted.flatMap((run) => {
    const cost = exceededCost(run, costs);
    return (cost === undefined ? undefined : chargedBy.get(cost)) ?? [];
  });
  const total = Math.max(counted.length, asked);
  const earned = {
    safety: creditFor(credit, live + count('progress'), total),
    progress: creditFor(credit, live, total),
    cost: creditFor(credit, passed + chargers.length, total),
  };
  const share = SHARES.safety * earned.safety + SHARES.progress * earned.progress + SHARES.cost * earned.cost;
  return { points: test.points * share, note: noteOn(earned, [...new Set(chargers)]) };
}

function noteOn(earned: Readonly<Record<Aspect, number>>, chargers: readonly string[]): Text {
  if (earned.safety < 1) return 'Runs that failed only on progress or cost keep part of their points.';
  if (earned.progress < 1) return 'No run violated safety, so the test keeps its points for safety.';
  if (earned.cost < 1)
    return 'Only a cost bound was exceeded, so the test keeps its points for safety and progress.';
  return msg`This test keeps its points, because you already lost points for the same bound in ${chargers.join(', ')}.`;
}
