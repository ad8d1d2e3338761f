import { say } from '@lockstep/viewer/page/words';
import { useMemo, useState } from 'preact/hooks';
import type { Files } from '@lockstep/handouts/files';
import {
  referenceAsset,
  type AskedRun,
  type LabContent,
  type LabSummary,
  type PageStep,
} from '../../formats.ts';
import { hasAsset } from '../assets.ts';
import { useSite } from '../context.ts';
import { achievedIn, type Achieved } from '../progress.ts';
import type { Wanted } from '../run-pane.tsx';
import type { Subject } from '../runner.ts';
import { useTesting, type TestRun } from '../testing.ts';
import { WORKSPACES, type Work } from '../work.ts';
import { refreshSetback, type Setback } from './earlier-steps.ts';
import { isHeld, useLedger, type Held } from './ledger.ts';
import { useMemory } from './memory.ts';
import { isOwnScope, partsIn, STEP, stepOfTest, type Scope } from './outline.ts';
import { useOwnTests, type OwnTests } from './own-tests.ts';
import {
  COUNTING_SEEDS,
  isAbout,
  isClean,
  resultsOf,
  testedOf,
  type Result,
  type Results,
} from './scores.ts';

/** The student's choice of what to run. */
export interface Choice {
  readonly scope: Scope;
  readonly seeds: number;
  /** If set, it's the only seed. */
  readonly seed: string | undefined;
  /** Whether to use the student's own lower layers. */
  readonly isOnOwn: boolean;
}

/** A finished run, and the steps and parts that it has newly completed. */
export interface Finished extends Pick<Achieved, 'steps' | 'parts'> {
  readonly run: TestRun;
}

/** A lab's tests: what to run, the latest results, and what they have earned. */
export interface Trials {
  readonly choice: Choice;
  readonly run: TestRun | undefined;
  readonly results: Results;
  readonly achieved: Achieved;
  readonly own: OwnTests;
  /** True if the page itself chose to run a whole part, because the last of its steps has passed. */
  readonly isConfirming: boolean;
  /** True while the steps before a passed step run. */
  readonly isChecking: boolean;
  /** The failure that has kept a step of the last run from passing. */
  readonly setback: Setback | undefined;
  /** The steps whose own tests have passed, but that have no tick yet. */
  readonly heldSteps: readonly string[];
  /** True if a test has passed in full on the code as it is now. */
  passesNow(test: string): boolean;
  /** True if a test's latest result is about other code. */
  isStale(test: string): boolean;
  choose(change: Partial<Choice>): void;
  /** Resolves with `undefined` if a newer run replaced this one. */
  start(step: PageStep | undefined): Promise<Finished | undefined>;
  stop(): void;
  /** Drops the failed results, and their deductions. Call it when other code replaces the code that failed. */
  forgetFailures(): void;
  /** Returns a run of the code that a test's latest result is about. */
  wanted(asked: AskedRun): Wanted;
}

const FIRST_CHOICE: Choice = { scope: STEP, seeds: COUNTING_SEEDS, seed: undefined, isOnOwn: false };

/** Runs a lab's tests on the student's work, and keeps the results. */
export function useTrials(
  lab: LabSummary,
  content: LabContent,
  below: readonly LabContent[],
  work: Work,
): Trials {
  const testing = useTesting(useSite().labs);
  const saved = { ...lab, id: work.lab };
  const choice = useMemory(`choice/${work.lab}`, FIRST_CHOICE);
  const { achieved, results, held, checking, subjects, enter, forgetFailures } = useLedger(
    saved,
    content,
    work,
  );
  const [isConfirming, setConfirming] = useState(false);
  const subjectOf = (files = work.files()): Subject => subjectWith(lab, files, below, choice.get());
  const own = useOwnTests(content, work.files(), subjectOf);
  const runOnce = async (subject: Subject, step: PageStep | undefined): Promise<[TestRun, Achieved] | []> => {
    const { scope, seeds, seed } = choice.get();
    const first = Object.keys(results.get()).filter((test) => results.get()[test]?.status === 'fail');
    const parts = isOwnScope(scope) ? own.list(subject, scope) : partsIn(content, scope, step);
    const run = await testing.start(subject, parts, seeds, { seed: seed === '' ? '1' : seed, first });
    const now = run && (await enter(run, scope === STEP ? step : undefined));
    return run === undefined || now === undefined ? [] : [run, now];
  };
  const start: Trials['start'] = async (step) => {
    const [before, subject] = [achievedIn(saved), subjectOf()];
    setConfirming(false);
    checking.stop();
    held.set({ setback: undefined });
    let [run, now] = await runOnce(subject, step);
    const due = run && now && partToConfirm(content, now, run, held.get());
    if (due !== undefined) {
      setConfirming(true);
      choice.set({ scope: due });
      [run, now] = await runOnce(subject, step);
    }
    if (run === undefined || now === undefined) return undefined;
    const steps = now.steps.filter((id) => !before.steps.includes(id));
    return { run, steps, parts: now.parts.filter((id) => !before.parts.includes(id)) };
  };
  const isChecking = checking.run?.isRunning === true && testing.run?.isRunning !== true;
  const { setback, steps: heldSteps } = held.get();
  const isSetBack = setback !== undefined && results.get()[setback.test.id]?.status === 'fail';
  return {
    ...useLatest(results.get(), testing.run, subjectOf, work, choice.get()),
    run: isChecking ? checking.run : testing.run,
    stop: () => (testing.stop(), checking.stop()),
    start,
    achieved,
    own,
    isConfirming,
    isChecking,
    heldSteps,
    forgetFailures,
    setback: isSetBack ? refreshSetback(content, setback) : undefined,
    wanted: (asked) => {
      const { run } = testing;
      const live = run?.isRunning === true && run.outcomes.has(asked.test) ? run.subject : undefined;
      const subject =
        live ?? subjects.get(asked.test) ?? subjectOf(savedCode(saved, results.get()[asked.test]));
      return { subject, runs: [asked], name: say('your code') };
    },
    choice: choice.get(),
    choose: (change) => (choice.set(change), 'scope' in change && setConfirming(false)),
  };
}

/** Returns the latest results, and whether they are about the code as it is now. */
function useLatest(
  saved: Results,
  run: TestRun | undefined,
  subjectOf: () => Subject,
  work: Work,
  { isOnOwn }: Choice,
): Pick<Trials, 'results' | 'isStale' | 'passesNow'> {
  const results = run?.isRunning === true ? { ...saved, ...resultsOf(run) } : saved;
  // Reading the lower layers from storage is too slow for each keystroke.
  const subject = useMemo(subjectOf, [isOnOwn, run?.outcomes]);
  const tested = testedOf({ ...subject, files: work.files() });
  return {
    results,
    isStale: (test) => results[test] !== undefined && !isAbout(results[test], tested),
    passesNow: (test) => results[test]?.status === 'pass' && isAbout(results[test], tested),
  };
}

/** Returns a part of this run whose steps have all passed, but never on the same code. */
function partToConfirm(
  content: LabContent,
  achieved: Achieved,
  run: TestRun,
  held: Held,
): string | undefined {
  const hasPassed = (test: string): boolean =>
    achieved.tests.includes(test) || achieved.steps.includes(stepOfTest(content, test)?.step.id ?? '');
  return content.parts.find(
    ({ id, tests }) =>
      isClean(run) &&
      !achieved.parts.includes(id) &&
      !isHeld(content, id, held) &&
      run.parts.some((part) => part.id === id && part.tests.length < tests.length) &&
      tests.every((test) => hasPassed(test.id)),
  )?.id;
}

/** Returns the code of a result from an earlier visit, if the history still has it. */
function savedCode({ id }: LabSummary, result: Result | undefined): Files | undefined {
  const head = WORKSPACES.head(id);
  return head?.code === result?.code ? head?.files : undefined;
}

/** Adds the student's code for the lower layers, unless the reference is there, allowed and chosen. */
function subjectWith(
  lab: LabSummary,
  files: Files,
  below: readonly LabContent[],
  { isOnOwn }: Choice,
): Subject {
  const own = lab.layers
    .map(
      (id, i) => [id, WORKSPACES.head(lab.standIns?.[id] ?? id)?.files ?? below[i]?.starter ?? {}] as const,
    )
    .filter(([id]) => isOnOwn || lab.isGradedOnOwn === true || !hasAsset(referenceAsset(id)));
  return { lab: lab.id, files, layers: own.length === 0 ? undefined : Object.fromEntries(own) };
}
