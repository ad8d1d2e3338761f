/* What a list of stored runs says about each version of the code. Nothing here knows a lab's steps. */
import type { UnsafeRun } from '@lockstep/runs/points/deductions';
import { solutionOf } from './files.ts';

/** A test counts toward a step once it passes this many seeds, as many as `lockstep test` runs. */
export const COUNTING_SEEDS = 5;

/** A version of the code. */
export interface CodeVersion {
  /** The fingerprint of the files. */
  readonly code: string;
  /** The fingerprint of the student's own lower layers, if the tests run on them. */
  readonly layers?: string | undefined;
}

/** The ids of tests, steps and parts that have passed. */
export type PassedIds = Readonly<Record<'tests' | 'steps' | 'parts', readonly string[]>>;

/** One test's result on one version of the code. Its writer may add fields, such as the words of a failure. */
export interface StoredRun extends CodeVersion {
  readonly test: string;
  /** When it ended, in ms since 1970. */
  readonly at: number;
  /**
   * `void`: nothing broke, but too many seeds missed the situation that the test is about. `unfinished`: it was
   * stopped before any seed failed, so it says nothing.
   */
  readonly status: 'pass' | 'fail' | 'void' | 'unfinished';
  /** How many seeds were asked for. Several seeds count from 1. */
  readonly seeds: number;
  /** The first seed that failed, or else the first seed. */
  readonly seed: string;
  readonly violation?: UnsafeRun | undefined;
  /** True if it failed in code that isn't written yet. */
  readonly isUnbegun?: boolean | undefined;
  /** The step that it ran for, if that step has no tests of its own. */
  readonly forStep?: string | undefined;
  /** Set if this record stands for runs of which only the ticks are known. Its `test` and `code` are then empty. */
  readonly ticks?: PassedIds | undefined;
  /** With `ticks`: the steps that the learner has moved past without a pass. */
  readonly skipped?: readonly string[] | undefined;
}

/** What the runs of one test on one version of the code say. */
export interface Finding<Run extends StoredRun = StoredRun> {
  readonly latest: Run;
  /** The run that decides. A pass with other seeds doesn't undo a failure, and fewer seeds don't undo a pass. */
  readonly verdict: Run;
}

/** The runs of one version of the code. */
export interface Evidence<Run extends StoredRun = StoredRun> {
  /** By test id. */
  readonly findings: Map<string, Finding<Run>>;
  /** All that this code has achieved; see {@link factKey}. Later runs only add to it. */
  readonly facts: Set<string>;
}

/**
 * Names something that a test has shown.
 *
 * - `passed`: it passed with enough seeds, optionally while it ran for a step without tests.
 * - `checked`: it ran with at least one seed, and nothing broke.
 * - `unbegun`: it failed in code that isn't written yet.
 */
export function factKey(kind: 'passed' | 'checked' | 'unbegun', test: string, forStep = ''): string {
  return `${kind} ${test} ${forStep}`;
}

/** Tells solutions apart, with their layers. The student's own tests aren't part of a solution. */
export function keyOf({ code, layers = '' }: CodeVersion): string {
  return `${solutionOf(code)}/${layers}`;
}

/** True if a run has passed with enough seeds to earn points. */
export function counts(run: Pick<StoredRun, 'status' | 'seeds'> | undefined): boolean {
  return run?.status === 'pass' && run.seeds >= COUNTING_SEEDS;
}

/** Returns the record that stands for the unknown runs behind these ticks. */
export function runOfTicks(ticks: PassedIds, at: number): StoredRun {
  return { test: '', code: '', at, status: 'pass', seeds: 0, seed: '', ticks };
}

/** Groups the runs, which are oldest first, by the {@link keyOf} their code. */
export function evidenceOf<Run extends StoredRun>(runs: readonly Run[]): Map<string, Evidence<Run>> {
  const all = new Map<string, Evidence<Run>>();
  for (const run of runs.filter(hasVerdict)) {
    const evidence = all.getOrInsertComputed(keyOf(run), () => ({ findings: new Map(), facts: new Set() }));
    const before = evidence.findings.get(run.test)?.verdict;
    const verdict = before === undefined || overrules(run, before) ? run : before;
    evidence.findings.set(run.test, { latest: run, verdict });
    if (verdict === run) for (const fact of factsOf(run)) evidence.facts.add(fact);
  }
  return all;
}

/** Returns, for each test, the {@link keyOf} the code that it last ran on. */
export function lastTested(runs: readonly StoredRun[]): Map<string, string> {
  return new Map(runs.filter(hasVerdict).map((run) => [run.test, keyOf(run)]));
}

/**
 * Returns the runs to store again because the student has gone back to their code. Otherwise the next edit would bring
 * back the results of the code that was abandoned, since that ran last.
 */
export function runsToRenew<Run extends StoredRun>(
  runs: readonly Run[],
  current: CodeVersion,
  now: number,
): Run[] {
  const last = lastTested(runs);
  const at = Math.max(now, (runs.at(-1)?.at ?? 0) + 1);
  const findings = [...(evidenceOf(runs).get(keyOf(current))?.findings ?? [])];
  return findings.flatMap(([test, { verdict }]) =>
    last.get(test) === keyOf(current) ? [] : { ...verdict, at },
  );
}

/**
 * Drops the runs of each version that decides nothing: no test ran on it last, and another version has achieved all
 * that it has. So what is left doesn't grow with the number of versions.
 *
 * The progress stays the same, also after later runs, if the caller puts back the runs of a version that becomes the
 * current one or is tested again.
 */
export function runsThatMatter<Run extends StoredRun>(runs: readonly Run[]): Run[] {
  const evidence = evidenceOf(runs);
  const kept = new Set(lastTested(runs).values());
  // A version can only be outdone by one with at least as many facts, so those come first.
  const richestFirst = [...evidence].reverse().sort(([, a], [, b]) => b.facts.size - a.facts.size);
  for (const [key, { facts }] of richestFirst) {
    const own = [...facts];
    const isOutdone = kept
      .values()
      .some((other) => own.every((fact) => evidence.get(other)?.facts.has(fact)));
    if (!isOutdone) kept.add(key);
  }
  return runs.filter((run) => run.ticks !== undefined || (hasVerdict(run) && kept.has(keyOf(run))));
}

function hasVerdict({ status, ticks }: StoredRun): boolean {
  return status !== 'unfinished' && ticks === undefined;
}

/** True if a run says more than an earlier run of the same test on the same code. */
function overrules(run: StoredRun, earlier: StoredRun): boolean {
  if (earlier.status !== 'fail')
    return run.status === 'fail' || run.seeds >= Math.min(earlier.seeds, COUNTING_SEEDS);
  const isWorse = run.violation !== undefined && earlier.violation === undefined;
  return isWorse || hasTried(run, earlier.violation?.seed ?? earlier.seed);
}

function hasTried({ seed, seeds }: StoredRun, wanted: string): boolean {
  return seeds === 1 ? seed === wanted : /^[1-9]\d*$/.test(wanted) && Number(wanted) <= seeds;
}

function factsOf(run: StoredRun): string[] {
  const { test, status, isUnbegun, forStep } = run;
  if (status === 'fail') return isUnbegun === true ? [factKey('unbegun', test)] : [];
  const passed = counts(run) ? [factKey('passed', test), factKey('passed', test, forStep)] : [];
  return [factKey('checked', test), ...passed];
}
