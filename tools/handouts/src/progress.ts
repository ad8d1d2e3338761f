/*
 * Computes a student's progress in a lab from the stored runs. Nothing else decides a tick or a point.
 *
 * 1. A test *has passed* once it has passed with enough seeds on any version of the code. That earns its points.
 * 2. A step *has passed* once one version has passed its tests, and hasn't failed the steps that it builds on.
 * 3. Such a step is *done* while none of those tests is known to fail. What is known of a test comes from the current
 *    code if it ran on that, and otherwise from the code that it last ran on.
 */
import type { CourseTerms } from '@lockstep/runner';
import { sum } from '@lockstep/runs/points/credit';
import { deductionsInCourse, type Deduction } from '@lockstep/runs/points/deductions';
import { includesStep } from './steps.ts';
import {
  counts,
  evidenceOf,
  factKey,
  keyOf,
  lastTested,
  type Evidence,
  type Finding,
  type StoredRun,
  type CodeVersion,
  type PassedIds,
} from './stored-runs.ts';

export { COUNTING_SEEDS, counts, keyOf, runOfTicks, runsThatMatter, runsToRenew } from './stored-runs.ts';
export type { StoredRun, CodeVersion, PassedIds } from './stored-runs.ts';

/** A step, as far as progress depends on it. */
export interface PlannedStep {
  /** The step's number in the handout, such as `7`. The first steps are `0.1` and `0.2`. */
  readonly id: string;
  readonly part: string;
  /** Empty if the step only prepares the next one. */
  readonly tests: readonly string[];
  /** True if a later step passes only while this step's tests still do. */
  readonly isRequired?: boolean | undefined;
  /** True if a learner may skip it. Once a later step has passed, it waits until the end, even if it fails. */
  readonly isOptional?: boolean | undefined;
}

/** A part, with the exact points of its tests. */
export interface PlannedPart {
  readonly id: string;
  readonly tests: readonly { readonly id: string; readonly points: number }[];
}

/** A step that a later one builds on. */
export type NeededStep = Pick<PlannedStep, 'id' | 'tests'>;

/** What there is to do in a lab. */
export interface Plan {
  /** In the handout's order. */
  readonly steps: readonly PlannedStep[];
  readonly parts: readonly PlannedPart[];
  readonly course?: CourseTerms | undefined;
  /** Set if the work began with our solution to these steps. They are all that its own steps build on. */
  readonly given?: readonly NeededStep[] | undefined;
}

/** What is known of a test. */
export interface TestProgress<Run extends StoredRun = StoredRun> extends Finding<Run> {
  /** True if these runs are about the current code. */
  readonly isCurrent: boolean;
}

/** An earlier step's failure, which keeps a step from being done. */
export interface BlockingFailure {
  readonly earlier: string;
  /** The first of that step's tests that fails. */
  readonly test: string;
}

/**
 * - `open`: it has never passed, and nothing is known to fail.
 * - `failing`, `void`: one of its own tests is.
 * - `held`: its own tests have passed, but a step that it builds on fails.
 * - `unchecked`: its own tests have passed, but the steps that it builds on haven't run on that code.
 * - `passed`: it's done, and has passed on the current code.
 * - `passed-earlier`: it's done, but has passed only on other code.
 */
export type StepState = 'open' | 'failing' | 'void' | 'held' | 'unchecked' | 'passed' | 'passed-earlier';

/** Where a step stands. */
export interface StepProgress {
  readonly state: StepState;
  /** One for each earlier step that fails, if the state is `held`. */
  readonly setbacks: readonly BlockingFailure[];
}

/** Points, without any rounding. */
export interface Score {
  /** After deductions. */
  readonly points: number;
  readonly maxPoints: number;
}

/** A student's progress in a lab. */
export interface Progress<Run extends StoredRun = StoredRun> extends Score {
  /** By id, for each test that has run. */
  readonly tests: ReadonlyMap<string, TestProgress<Run>>;
  /** By id, for each step. */
  readonly steps: ReadonlyMap<string, StepProgress>;
  /** By id, for each part. */
  readonly parts: ReadonlyMap<string, Score>;
  /** All that has ever passed. A later failure takes nothing away from this. */
  readonly passed: PassedIds;
  /** The steps and parts to show with a tick: they have passed, and aren't known to fail since. */
  readonly done: Omit<PassedIds, 'tests'>;
  /** The steps that the learner has moved past, and that have never passed. They wait until the end. */
  readonly skipped: readonly string[];
  readonly deductions: readonly Deduction[];
  /** True if some of the points are for a test that is known to fail since. */
  readonly hasOutdatedPoints: boolean;
  /** The step to continue with: the first that fails or follows all passed ones, and at last those left out. */
  readonly next: string | undefined;
}

type Facts = ReadonlySet<string>;
type Tests = Progress['tests'];

/**
 * Returns the progress that these runs show.
 *
 * @param runs oldest first.
 * @param current the code as it is now.
 */
export function progressOf<Run extends StoredRun>(
  plan: Plan,
  runs: readonly Run[],
  current: CodeVersion,
): Progress<Run> {
  const evidence = evidenceOf(runs);
  const now = evidence.get(keyOf(current));
  const tests = new Map<string, TestProgress<Run>>();
  for (const [test, key] of lastTested(runs)) {
    const finding = now?.findings.get(test) ?? evidence.get(key)?.findings.get(test);
    if (finding !== undefined) tests.set(test, { ...finding, isCurrent: now?.findings.has(test) === true });
  }
  const passed = everPassed(plan, [...evidence.values()], runs);
  const steps = new Map(plan.steps.map((step) => [step.id, stepProgress(plan, step, tests, passed, now)]));
  const done = doneOf(plan, steps, tests, passed);
  const hasOutdatedPoints = plan.parts
    .flatMap((part) => part.tests)
    .some(
      ({ id, points }) => points > 0 && passed.tests.includes(id) && tests.get(id)?.verdict.status === 'fail',
    );
  const skipped = runs.flatMap((run) => run.skipped ?? []).filter((id) => !passed.steps.includes(id));
  const next = nextOf(plan, steps, { passed, done, skipped });
  return { ...scoresOf(plan, tests, passed), tests, steps, passed, done, skipped, hasOutdatedPoints, next };
}

/** Lists the earlier steps that a step builds on, each with the tests that the course grades. */
export function stepsNeededBy(
  { steps, course, given }: Omit<Plan, 'parts'>,
  id: string,
): readonly NeededStep[] {
  const isGraded = (test: string): boolean => course?.ungraded?.includes(test) !== true;
  return (
    given ??
    stepsBefore(steps, id)
      .filter(({ isRequired }) => isRequired === true)
      .map((step) => ({ id: step.id, tests: step.tests.filter(isGraded) }))
  );
}

/** Lists the tests that a step runs. A step without tests of its own must not break those of the steps before it. */
export function testsOfStep({ steps }: Pick<Plan, 'steps'>, { id, tests }: NeededStep): readonly string[] {
  return tests.length > 0 ? tests : stepsBefore(steps, id).flatMap((step) => step.tests);
}

/** Lists the tests that must still run on the current code, before these steps can pass on it. */
export function testsToCheck(
  plan: Plan,
  { tests }: Pick<Progress, 'tests'>,
  ids: readonly string[],
): string[] {
  const needed = ids.flatMap((id) => stepsNeededBy(plan, id)).flatMap((step) => step.tests);
  return [...new Set(needed)].filter((test) => tests.get(test)?.isCurrent !== true);
}

function stepsBefore(steps: Plan['steps'], id: string): readonly PlannedStep[] {
  const at = steps.findIndex((step) => step.id === id);
  return steps.slice(0, Math.max(0, at));
}

function passesOwnTests(plan: Plan, step: PlannedStep, facts: Facts): boolean {
  const tests = testsOfStep(plan, step);
  // Otherwise a step without tests would pass together with the step before it.
  const forStep = step.tests.length === 0 ? step.id : '';
  return tests.length > 0 && tests.every((test) => facts.has(factKey('passed', test, forStep)));
}

function passesOn(plan: Plan, step: PlannedStep, facts: Facts): boolean {
  const isChecked = ({ tests }: NeededStep): boolean =>
    tests.every((id) => facts.has(factKey('checked', id)));
  // A learner may skip a step, but not break one that came with the code.
  const isSkipped = ({ tests }: NeededStep): boolean =>
    plan.given === undefined && tests.some((id) => facts.has(factKey('unbegun', id)));
  return (
    passesOwnTests(plan, step, facts) &&
    stepsNeededBy(plan, step.id).every((earlier) => isChecked(earlier) || isSkipped(earlier))
  );
}

function everPassed(plan: Plan, versions: readonly Evidence[], runs: readonly StoredRun[]): PassedIds {
  const ticked = (kind: keyof PassedIds): string[] => runs.flatMap(({ ticks }) => ticks?.[kind] ?? []);
  const known = { tests: ticked('tests'), steps: ticked('steps'), parts: ticked('parts') };
  const passTogether = (tests: PlannedPart['tests']): boolean =>
    tests.length > 0 &&
    versions.some(({ facts }) => tests.every(({ id }) => facts.has(factKey('passed', id))));
  const hasPassed = (step: PlannedStep | undefined): boolean =>
    step !== undefined &&
    (includesStep(known.steps, step.id) ||
      known.parts.includes(step.part) ||
      versions.some(({ facts }) => passesOn(plan, step, facts)));
  // A step without tests has also passed once the step that it prepares has.
  const steps = plan.steps.filter(
    (step, i) => hasPassed(step) || (step.tests.length === 0 && hasPassed(plan.steps[i + 1])),
  );
  const left = plan.steps.filter((step) => step.tests.length > 0 && !steps.includes(step));
  const parts = plan.parts.filter(
    ({ id, tests }) =>
      known.parts.includes(id) || (passTogether(tests) && !left.some(({ part }) => part === id)),
  );
  const tests = plan.parts.flatMap((part) =>
    part.tests.filter(
      (test) => parts.includes(part) || known.tests.includes(test.id) || passTogether([test]),
    ),
  );
  return { tests: idsOf(tests), steps: idsOf(steps), parts: idsOf(parts) };
}

function stepProgress(
  plan: Plan,
  step: PlannedStep,
  tests: Tests,
  passed: PassedIds,
  now: Evidence | undefined,
): StepProgress {
  const verdicts = step.tests.map((id) => tests.get(id)?.verdict);
  if (verdicts.some((run) => run?.status === 'fail')) return { state: 'failing', setbacks: [] };
  if (verdicts.some((run) => run?.status === 'void')) return { state: 'void', setbacks: [] };
  const hasPassed = passed.steps.includes(step.id);
  if (!hasPassed && !(verdicts.length > 0 && verdicts.every(counts))) return { state: 'open', setbacks: [] };
  const setbacks = setbacksOf(plan, step, tests, passed);
  if (setbacks.length > 0) return { state: 'held', setbacks };
  if (!hasPassed) return { state: 'unchecked', setbacks };
  const isCurrent = now !== undefined && passesOn(plan, step, now.facts);
  return { state: isCurrent ? 'passed' : 'passed-earlier', setbacks };
}

function setbacksOf(plan: Plan, step: PlannedStep, tests: Tests, passed: PassedIds): BlockingFailure[] {
  return stepsNeededBy(plan, step.id).flatMap(({ id: earlier, tests: own }) => {
    const failed = own
      .flatMap((id) => tests.get(id)?.verdict ?? [])
      .filter(({ status }) => status === 'fail');
    const wasWritten = plan.given !== undefined || passed.steps.includes(earlier);
    const isSkipped = !wasWritten && failed.some(({ isUnbegun }) => isUnbegun === true);
    return failed[0] === undefined || isSkipped ? [] : { earlier, test: failed[0].test };
  });
}

function doneOf(plan: Plan, states: Progress['steps'], tests: Tests, passed: PassedIds): Progress['done'] {
  const isDone = ({ id }: PlannedStep): boolean =>
    ['passed', 'passed-earlier'].includes(states.get(id)?.state ?? '');
  const undone = plan.steps.filter((step) => passed.steps.includes(step.id) && !isDone(step));
  const parts = plan.parts.filter(
    ({ id, tests: own }) =>
      passed.parts.includes(id) &&
      !undone.some(({ part }) => part === id) &&
      !own.some((test) => tests.get(test.id)?.verdict.status === 'fail'),
  );
  return { steps: idsOf(plan.steps.filter(isDone)), parts: idsOf(parts) };
}

function nextOf(
  { steps, parts }: Plan,
  states: Progress['steps'],
  { passed, done, skipped }: Pick<Progress, 'passed' | 'done' | 'skipped'>,
): string | undefined {
  const reached = steps.findLastIndex(({ id }) => passed.steps.includes(id));
  const [opening, ...later] = parts;
  const isPastFirstSteps =
    opening?.tests.every(({ points }) => points === 0) === true &&
    later.length > 0 &&
    later.every(({ id }) => done.parts.includes(id));
  // A run of the whole lab leaves out the first steps, and a learner who has finished has no need of them.
  const isNeedless = ({ id, part }: PlannedStep): boolean =>
    isPastFirstSteps && part === opening.id && states.get(id)?.state === 'open';
  const left = steps.filter((step) => !done.steps.includes(step.id) && !isNeedless(step));
  const isLeftOut = ({ id, isOptional }: PlannedStep): boolean =>
    states.get(id)?.state === 'open' || (isOptional === true && !passed.steps.includes(id));
  const due = left.filter(({ id }) => !skipped.includes(id));
  return (due.find((step) => steps.indexOf(step) > reached || !isLeftOut(step)) ?? left[0])?.id;
}

function scoresOf(
  plan: Plan,
  tests: Tests,
  passed: PassedIds,
): Pick<Progress, keyof Score | 'parts' | 'deductions'> {
  const earnedBy = ({ id, points }: PlannedPart['tests'][number]): number =>
    passed.tests.includes(id) ? points : 0;
  // The points of a test that hasn't passed yet are already missing from the score. So, as in the grader, a violation
  // costs more only in a part that has nearly all of its points.
  const deductions = deductionsInCourse(
    plan.course,
    plan.parts
      .flatMap((part) => part.tests)
      .map((test) => {
        const { violation } = tests.get(test.id)?.verdict ?? {};
        return { id: test.id, possible: test.points, points: earnedBy(test), violation };
      }),
  );
  const scoreOf = ({ id, tests: own }: PlannedPart): Score => {
    const lost = sum(deductions.filter(({ part }) => part === id).map(({ points }) => points));
    return {
      points: Math.max(0, sum(own.map(earnedBy)) - lost),
      maxPoints: sum(own.map(({ points }) => points)),
    };
  };
  const parts = new Map(plan.parts.map((part) => [part.id, scoreOf(part)]));
  const total = (field: keyof Score): number => sum([...parts.values()].map((score) => score[field]));
  return { parts, deductions, points: total('points'), maxPoints: total('maxPoints') };
}

function idsOf(items: readonly { readonly id: string }[]): string[] {
  return items.map(({ id }) => id);
}
