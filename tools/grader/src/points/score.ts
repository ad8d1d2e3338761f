import type { RunDefect, TestInfo } from '@lockstep/test-harness/runner';
import type { Phrase } from '@lockstep/test-harness/trace';
import { creditFor, wilson95, type Credit, type Interval } from './credit.ts';
import { failedAspect, type Costs } from './shares.ts';
import { avoidedNote, isAvoidable, isVoid, missedSituations, type ScoredRun } from './situations.ts';

export { isVoid, type ScoredRun };

/** A failure as reports show it: the run's own, or one that only all runs together show. */
export interface ScoredFailure {
  /** `not-reached`: every run passed, but the runs never came to what the test is about. */
  readonly kind: 'safety' | 'liveness' | 'budget' | 'crash' | 'hang' | 'not-reached';
  readonly property: string;
  readonly message: string;
  readonly phrase?: Phrase;
  /** The run that shows it; absent when none was made or no single one does. */
  readonly seed?: string;
  readonly node?: string;
  readonly atMs?: number;
  readonly stack?: string;
  readonly notImplemented?: true;
}

/** One test's score over its seeds. */
export interface TestScore {
  readonly id: string;
  /**
   * `pass`: all points. `fail`: a run failed, or too few counted. `suite-fault`: the reference does not reach the
   * test's situations either, so the points count for nobody.
   */
  readonly status: 'pass' | 'fail' | 'suite-fault';
  /** Not rounded, so that the points of all tests add up. */
  readonly points: number;
  /** The test's part of the denominator. */
  readonly possible: number;
  readonly runs: number;
  readonly passed: number;
  readonly failed: number;
  /** Runs that passed without a situation that each must have: they count neither way. */
  readonly void: number;
  /** Runs that were not made because earlier ones took their process down: they count as failed. */
  readonly skipped: number;
  /** The 95 % interval of the share of all seeds that pass, from those that were run. */
  readonly interval: Interval;
  readonly failure?: ScoredFailure;
  /** For the teacher: what is odd about this score. */
  readonly note?: string;
}

/** Runs of one test, and what more is known about them. */
export interface Evidence {
  readonly test: Pick<TestInfo, 'id' | 'points' | 'situations' | 'avoidable' | 'general'>;
  /** The lab's cost bounds. */
  readonly costs?: Costs | undefined;
  /** Seeds that were asked for. */
  readonly asked: number;
  readonly credit: Credit;
  /** All runs so far, in the order of their seeds; with some that were charged, no more are drawn. */
  readonly runs: readonly ScoredRun[];
  /** The reference on the same seeds, once it was asked for. */
  readonly reference?: readonly ScoredRun[] | undefined;
}

/** The next step for a test: run more seeds, run the reference on them, or take the score. */
export type Assessment =
  | { readonly next: 'more'; readonly count: number }
  | { readonly next: 'reference'; readonly seeds: readonly string[] }
  | { readonly next: 'done'; readonly score: TestScore };

/** More seeds are drawn until there are so many times as many as asked for. */
const MOST_TIMES = 4;

/**
 * Scores one test, by the policy of partial credit.
 *
 * A situation marked `always` that a passing run lacks makes the run void, and another seed is drawn
 * for it. A situation wanted in k of n seeds that fewer than k runs had makes more seeds be drawn, up
 * to 4 n; where a run has failed, it is not waited for, as a run that fails ends early. What is then
 * still missing is held against the submission only if the reference, on the same seeds, has it, and
 * never if the situation is avoidable. `dividePoints` then divides the points of general tests.
 */
export function assess(evidence: Evidence): Assessment {
  const { test, runs, credit, costs = [] } = evidence;
  const failing = failureToShow(evidence);
  const isAllLost = test.general !== true || runs.some((run) => failedAspect(run, costs) === 'safety');
  const isDecided = (credit === 'all-seeds' && isAllLost) || runs.some(({ notRun }) => notRun === true);
  if (failing !== undefined && isDecided) return done(evidence, failedJudgement(failing));
  const more = seedsWanted(evidence, failing === undefined);
  if (more > 0) return { next: 'more', count: more };
  const missing = missingSituations(evidence, evidence.runs).filter(
    ({ rule }) => failing === undefined || rule === 'always',
  );
  if (failing === undefined && missing.length > 0 && !lacksRequired(evidence)) {
    const note = avoidedNote(missing.map(({ name }) => name));
    return done(evidence, { status: 'pass', note, countsAvoided: true });
  }
  if (missing.length > 0 && evidence.reference === undefined) {
    return { next: 'reference', seeds: evidence.runs.map(({ seed }) => seed) };
  }
  const judgement =
    missing.length === 0 ? undefined : judgeMissing(evidence, missing, evidence.reference ?? []);
  if (failing !== undefined) {
    const isOwnFault = judgement?.status === 'fail';
    return done(evidence, failedJudgement(failing), isOwnFault ? evidence.asked : 0);
  }
  return done(evidence, judgement ?? { status: 'pass' }, evidence.asked);
}

/** The first failing run; of a general test, the first of those that cost most. */
function failureToShow({ test, runs, costs = [] }: Evidence): ScoredRun | undefined {
  const failed = runs.filter(({ verdict }) => verdict.status === 'fail');
  const made = failed.filter(({ notRun }) => notRun !== true);
  const first = (aspect: string): ScoredRun | undefined =>
    test.general === true ? made.find((run) => failedAspect(run, costs) === aspect) : undefined;
  return first('safety') ?? first('progress') ?? made[0] ?? failed[0];
}

/** True if the runs lack a situation that no correct design avoids. */
function lacksRequired(evidence: Evidence): boolean {
  return missingSituations(evidence, evidence.runs).some(({ name }) => !isAvoidable(evidence.test, name));
}

interface Missing {
  readonly name: string;
  readonly rule: 'always' | 'some';
  /** In how many counted runs it came about, and in how many it should have. */
  readonly reached: number;
  readonly wanted: number;
}

/** True if a passing run should be replaced by another seed. Avoidable situations count too: they may hide a bug. */
function missesSituation(test: Evidence['test'], run: ScoredRun): boolean {
  return missedSituations(test, run).length > 0;
}

/**
 * Scores a test that has itself thrown an error.
 *
 * @param thrown in how many runs: they have no row, and count as failed.
 * @param isOwnFault whether it does so with the reference, too.
 */
export function scoreBroken(
  evidence: Evidence,
  { message, place }: Pick<RunDefect, 'message' | 'place'>,
  thrown: number,
  isOwnFault: boolean,
): TestScore {
  const what = `${message}${place === undefined ? '' : ` (${place})`}`;
  const judgement: Judgement = isOwnFault
    ? {
        status: 'suite-fault',
        note: `The suite is at fault: with the reference, too, the test throws ${what}.`,
      }
    : {
        status: 'fail',
        failure: {
          kind: 'crash',
          property: 'the test comes to its end',
          message: `the test threw an error, which it does not with the reference: ${what}`,
        },
      };
  return done(evidence, judgement, Math.max(evidence.asked, evidence.runs.length + thrown)).score;
}

function seedsWanted({ test, asked, runs }: Evidence, waitsForSome: boolean): number {
  const counted = runs.filter((run) => !missesSituation(test, run));
  const forVoid = Math.min(asked - counted.length, asked * MOST_TIMES - runs.length);
  let wanted = Math.max(0, forVoid);
  if (!waitsForSome) return wanted;
  for (const [name, rule] of Object.entries(test.situations)) {
    if (rule === 'always' || countReached(counted, name) >= rule.atLeast) continue;
    wanted = Math.max(wanted, Math.min(rule.of, rule.of * MOST_TIMES - runs.length));
  }
  return wanted;
}

function missingSituations({ test, asked }: Evidence, runs: readonly ScoredRun[]): Missing[] {
  const counted = runs.filter((run) => !missesSituation(test, run));
  return Object.entries(test.situations).flatMap(([name, rule]) => {
    const wanted = rule === 'always' ? asked : rule.atLeast;
    const reached = countReached(rule === 'always' ? runs : counted, name);
    return reached >= wanted ? [] : [{ name, rule: rule === 'always' ? rule : 'some', reached, wanted }];
  });
}

function countReached(runs: readonly ScoredRun[], name: string): number {
  return runs.filter(({ reached }) => reached.includes(name)).length;
}

type Judgement = Pick<TestScore, 'status' | 'failure' | 'note'> & {
  /** Nothing that was run counts: no run came to what the test is about. */
  readonly isWorthless?: boolean;
  /** Runs that missed only avoidable situations count as passed. */
  readonly countsAvoided?: boolean;
};

function judgeMissing(
  evidence: Evidence,
  missing: readonly Missing[],
  reference: readonly ScoredRun[],
): Judgement {
  const unreachable = new Set(missingSituations(evidence, reference).map(({ name }) => name));
  const reachable = missing.filter(({ name }) => !unreachable.has(name));
  const own = reachable.find(({ name }) => !isAvoidable(evidence.test, name)) ?? reachable[0];
  const total = evidence.runs.length;
  if (own === undefined) {
    const names = missing.map(({ name }) => `"${name}"`).join(', ');
    const note = `The suite is at fault: on these ${total} seeds the reference, too, reaches ${names} too seldom.`;
    return { status: 'suite-fault', note };
  }
  const [mine, theirs] = [own.reached, countReached(reference, own.name)];
  return {
    status: 'fail',
    isWorthless: own.rule === 'some',
    failure: {
      kind: 'not-reached',
      property: own.name,
      message:
        mine === 0
          ? `never reached "${own.name}" in ${total} runs; the reference does in ${theirs} of the same`
          : `reached "${own.name}" in ${mine} of ${total} runs only; the reference does in ${theirs} of the same`,
    },
  };
}

function failedJudgement({ seed, verdict, notRun }: ScoredRun): Judgement {
  if (verdict.status === 'pass') return { status: 'pass' };
  const { kind, property, message, phrase, node, atMs, stack, notImplemented } = verdict;
  if (notRun === true) return { status: 'fail', failure: { kind, property, message } };
  const failure: ScoredFailure = {
    kind,
    property,
    message,
    seed,
    atMs,
    ...(phrase === undefined ? {} : { phrase }),
    ...(node === undefined ? {} : { node }),
    ...(stack === undefined ? {} : { stack }),
    ...(notImplemented === undefined ? {} : { notImplemented }),
  };
  return { status: 'fail', failure };
}

/** @param atLeast seeds that the share is of, if fewer counted: that the others were void is the code's own fault. */
function done(
  evidence: Evidence,
  { isWorthless, countsAvoided, ...judgement }: Judgement,
  atLeast = 0,
): Extract<Assessment, { next: 'done' }> {
  const { test, credit } = evidence;
  const made = evidence.runs.filter(({ notRun }) => notRun !== true);
  const skipped = evidence.runs.length - made.length;
  const failed = made.filter(({ verdict }) => verdict.status === 'fail').length;
  const voided = made.filter((run) => (countsAvoided === true ? isVoid : missesSituation)(test, run)).length;
  const passed = made.length - failed - voided;
  const total = Math.max(passed + failed + skipped, atLeast);
  const part = judgement.status === 'pass' ? 1 : isWorthless === true ? 0 : creditFor(credit, passed, total);
  const isFault = judgement.status === 'suite-fault';
  const score: TestScore = {
    id: test.id,
    points: isFault ? 0 : test.points * part,
    possible: isFault ? 0 : test.points,
    runs: made.length,
    passed,
    failed,
    void: voided,
    skipped,
    interval: wilson95(passed, total),
    ...judgement,
  };
  return { next: 'done', score };
}
