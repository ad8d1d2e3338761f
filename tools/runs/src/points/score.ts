import { msg, type Text } from '@lockstep/sentences';
import type { RunDefect, TestInfo } from '@lockstep/test-harness/runner';
import { cutPhrase, type Phrase, type Sentence } from '@lockstep/test-harness/trace';
import { triggersCeiling } from './ceiling.ts';
import { creditFor, wilson95, type Credit, type Interval } from './credit.ts';
import { failedAspect, type Costs } from './shares.ts';
import {
  avoidedNote,
  countsFor,
  isAvoidable,
  isVoid,
  missedSituations,
  MAX_SEED_MULTIPLE,
  seedsLeft,
  type ScoredRun,
} from './situations.ts';

/** A failure as reports show it. It comes from a single run, or from all of a test's runs together. */
export interface ScoredFailure {
  /** `not-reached` means that every run passed, but the runs missed the situation that the test is meant to check. */
  readonly kind: 'safety' | 'liveness' | 'budget' | 'crash' | 'hang' | 'not-reached';
  readonly property: string;
  readonly message: string;
  readonly phrase?: Phrase;
  /** Absent if the run was skipped or no single run shows the failure. */
  readonly seed?: string;
  readonly node?: string;
  readonly atMs?: number;
  readonly stack?: string;
  readonly notImplemented?: true;
  readonly doubt?: { readonly message: string; readonly phrase?: Phrase };
}

/** One test's score over its seeds. */
export interface TestScore {
  readonly id: string;
  /**
   * `pass`: the test earns all its points.
   * `fail`: a run failed, or too few runs counted.
   * `suite-fault`: the reference misses the test's situations too, so the test doesn't count for anyone.
   */
  readonly status: 'pass' | 'fail' | 'suite-fault';
  /** Not rounded, so that the points of all tests add up. */
  readonly points: number;
  /** The test's contribution to the possible total. */
  readonly possible: number;
  readonly runs: number;
  readonly passed: number;
  readonly failed: number;
  /** Runs that passed but missed a required situation. They count as neither passed nor failed. */
  readonly void: number;
  /** Runs that were skipped because earlier runs crashed their process. They count as failed. */
  readonly skipped: number;
  /** The 95 % interval of the pass rate over all seeds, estimated from these runs. */
  readonly interval: Interval;
  readonly failure?: ScoredFailure;
  /** Tells the teacher what is unusual about this score. */
  readonly note?: Text;
}

/** A test's runs and the settings needed to score them. */
export interface Evidence {
  readonly test: Pick<TestInfo, 'id' | 'points' | 'situations' | 'avoidable' | 'general' | 'safety'>;
  /** The lab's cost bounds. */
  readonly costs?: Costs | undefined;
  /** A safety violation caps the lab or its part, so it's the failure to show. */
  readonly hasCeiling?: boolean;
  /** A violation would cost more than this test's points, so another kind of failure doesn't skip any seed. */
  readonly seeksViolation?: boolean;
  /** The requested number of seeds. */
  readonly asked: number;
  readonly credit: Credit;
  /** All runs so far, in seed order. We draw no more seeds once a run has been skipped and counted as failed. */
  readonly runs: readonly ScoredRun[];
  /** The reference's runs on the same seeds, once {@link assess} has asked for them. */
  readonly reference?: readonly ScoredRun[] | undefined;
}

/** The next step for a test: run more seeds, run the reference on them, or take the score. */
export type Assessment =
  | { readonly next: 'more'; readonly count: number }
  | { readonly next: 'reference'; readonly seeds: readonly string[] }
  | { readonly next: 'done'; readonly score: TestScore };

/**
 * Scores one test under the partial-credit policy, or returns the runs that it still needs.
 *
 * A passing run that misses an `always` situation is void, and we replace it with another seed. Other situations must
 * be reached in k of n seeds. If too few runs reach one, we draw more seeds, up to 4n. We draw no more seeds once a
 * run has failed, because a failing run may end before it reaches the situation.
 *
 * If the runs still miss the situation, the submission loses points only if the reference reaches it with the same
 * seeds. Missing an avoidable situation never costs points. Afterwards, `dividePoints` splits the points of general
 * tests.
 */
export function assess(evidence: Evidence): Assessment {
  const { test, runs, credit, costs = [] } = evidence;
  const failing = cappingRun(evidence) ?? failureToShow(evidence);
  const isAllLost = test.general !== true || runs.some((run) => failedAspect(run, costs) === 'safety');
  const isOpen = evidence.seeksViolation === true && runs.length < evidence.asked && !cappingRun(evidence);
  const isDecided =
    (credit === 'all-seeds' && isAllLost && !isOpen) || runs.some(({ notRun }) => notRun === true);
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

function cappingRun({ test, runs, hasCeiling }: Evidence): ScoredRun | undefined {
  return runs.find(
    ({ verdict, notRun }) => hasCeiling === true && notRun !== true && triggersCeiling(verdict, test),
  );
}

/** Returns the first failing run. For a general test, it prefers the failures that cost the most points. */
function failureToShow({ test, runs, costs = [] }: Evidence): ScoredRun | undefined {
  const failed = runs.filter(({ verdict }) => verdict.status === 'fail');
  const made = failed.filter(({ notRun }) => notRun !== true);
  const first = (aspect: string): ScoredRun | undefined =>
    test.general === true ? made.find((run) => failedAspect(run, costs) === aspect) : undefined;
  return first('safety') ?? first('progress') ?? made[0] ?? failed[0];
}

/** True if the runs missed a situation that every correct design reaches. */
function lacksRequired(evidence: Evidence): boolean {
  return missingSituations(evidence, evidence.runs).some(({ name }) => !isAvoidable(evidence.test, name));
}

interface Missing {
  readonly name: string;
  readonly rule: 'always' | 'some';
  /** How many valid runs reached the situation, and how many were required to. */
  readonly reached: number;
  readonly wanted: number;
}

/**
 * True if a passing run should be replaced by another seed. This includes avoidable situations, because a run that
 * misses one may hide a bug.
 */
function missesSituation(test: Evidence['test'], run: ScoredRun): boolean {
  return missedSituations(test, run).length > 0;
}

/**
 * Scores a test that threw an error itself.
 *
 * @param thrown the number of runs that threw. They have no row and count as failed.
 * @param isOwnFault true if the test also throws on the reference.
 */
export function scoreBroken(
  evidence: Evidence,
  { message, place }: Pick<RunDefect, 'message' | 'place'>,
  thrown: number,
  isOwnFault: boolean,
): TestScore {
  const what = `${message}${place === undefined ? '' : ` (${place})`}`;
  const capping = cappingRun(evidence);
  const judgement: Judgement = isOwnFault
    ? {
        status: 'suite-fault',
        note: msg`The suite is at fault: the test also throws on the reference: ${what}.`,
      }
    : {
        status: 'fail',
        failure: (capping && failedJudgement(capping).failure) ?? {
          kind: 'crash',
          property: 'the test comes to its end',
          ...withMessage(msg`the test threw an error on this code, but not on the reference: ${what}`),
        },
      };
  return done(evidence, judgement, Math.max(evidence.asked, evidence.runs.length + thrown)).score;
}

function seedsWanted({ test, asked, runs }: Evidence, waitsForSome: boolean): number {
  const counted = runs.filter((run) => !missesSituation(test, run));
  let wanted = seedsLeft(asked, runs.length, runs.length - counted.length);
  if (!waitsForSome) return wanted;
  for (const [name, rule] of Object.entries(test.situations)) {
    if (rule === 'always' || countReached(counted, name) >= rule.atLeast) continue;
    wanted = Math.max(wanted, Math.min(rule.of, rule.of * MAX_SEED_MULTIPLE - runs.length));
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
  return runs.filter((run) => countsFor(run, name)).length;
}

type Judgement = Pick<TestScore, 'status' | 'failure' | 'note'> & {
  /** No run reached the test's situation, so the test earns no points. */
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
    const note = msg`The suite is at fault: on these ${total} seeds, even the reference reaches ${names} too rarely.`;
    return { status: 'suite-fault', note };
  }
  const [mine, theirs] = [own.reached, countReached(reference, own.name)];
  return {
    status: 'fail',
    isWorthless: own.rule === 'some',
    failure: {
      kind: 'not-reached',
      property: own.name,
      ...withMessage(
        mine === 0
          ? msg`never reached "${own.name}" in ${total} runs; the reference reaches it in ${theirs} of them`
          : msg`reached "${own.name}" in only ${mine} of ${total} runs; the reference reaches it in ${theirs}
              of them`,
      ),
    },
  };
}

function withMessage(sentence: Sentence): Pick<ScoredFailure, 'message' | 'phrase'> {
  return { message: String(sentence), phrase: cutPhrase(sentence) };
}

function failedJudgement({ seed, verdict, notRun }: ScoredRun): Judgement {
  if (verdict.status === 'pass') return { status: 'pass' };
  const { kind, property, message, phrase, node, atMs, stack, notImplemented, doubt } = verdict;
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
    ...(doubt === undefined ? {} : { doubt }),
  };
  return { status: 'fail', failure };
}

/**
 * @param atLeast the minimum denominator of the pass rate. This makes void runs count as failures if the submission
 *   caused them.
 */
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

/** The note on an awarded test that didn't pass. */
export const AWARDED = "Everyone gets this test's points.";
