/* Keeps a lab's results, and gives the points and ticks for them. */
import { useRef, useState } from 'preact/hooks';
import type { LabContent, LabSummary, PageStep } from '../../formats.ts';
import { useSite } from '../context.ts';
import { achievedIn, saveAchieved, type Achieved } from '../progress.ts';
import type { Subject } from '../runner.ts';
import { useTesting, type Testing, type TestRun } from '../testing.ts';
import { WORKSPACES, type Work } from '../work.ts';
import { findSetback, isChecked, uncheckedTests, type Setback } from './earlier-steps.ts';
import { useMemory, type Memory } from './memory.ts';
import { stepPages } from './outline.ts';
import {
  COUNTING_SEEDS,
  isClean,
  partsPassedOn,
  resultsOf,
  stepsPassedOn,
  testedOf,
  withResults,
  type Results,
} from './scores.ts';

/** The steps whose own tests have passed, but that have no tick yet. */
export interface Held {
  readonly steps: readonly string[];
  readonly setback?: Setback | undefined;
}

/** What the student has achieved, and what decides it. */
export interface Ledger {
  readonly achieved: Achieved;
  readonly results: Memory<Results>;
  readonly held: Memory<Held>;
  /** The run of the earlier steps. */
  readonly checking: Testing;
  /** The code that each test's result is about. */
  readonly subjects: Map<string, Subject>;
  /** Adds a run's results, checks the earlier steps, and gives the ticks. A newer run cancels that. */
  enter(run: TestRun, step: PageStep | undefined): Promise<Achieved | undefined>;
  /** Drops the failed results, and their deductions. */
  forgetFailures(): void;
}

const NOTHING = { parts: [], steps: [] };

/** Returns the ledger of the student's work on a lab. */
export function useLedger(saved: LabSummary, content: LabContent, work: Work): Ledger {
  const checking = useTesting(useSite().labs);
  const results = useMemory<Results>(`results/${work.lab}`, {});
  const held = useMemory<Held>(`held/${work.lab}`, { steps: [] });
  const { current: subjects } = useRef(new Map<string, Subject>());
  const earn = (confirmed: Pick<Achieved, 'parts' | 'steps'>): Achieved => {
    // Read it again, because another tab may have added to it.
    const now = withResults(achievedIn(saved), content, results.get(), confirmed, held.get().steps);
    saveAchieved(work.lab, now);
    return now;
  };
  const [achieved, setAchieved] = useState(() => earn(NOTHING));
  const keep = (run: TestRun, tests: readonly string[]): void => {
    const all = resultsOf(run);
    results.set(Object.fromEntries(tests.map((test) => [test, all[test]])));
    for (const test of tests) subjects.set(test, run.subject);
  };
  /** Runs the steps before these steps with one seed, and returns the steps that may have their tick. */
  const clear = async (run: TestRun, steps: readonly string[]): Promise<string[] | undefined> => {
    const tests = uncheckedTests(content, steps, run);
    const parts = [{ id: '', title: '', tests }];
    const check = tests.length === 0 ? run : await checking.start(run.subject, parts, 1, { seed: '1' });
    if (check === undefined) return undefined;
    const outcomes = new Map([...run.outcomes, ...check.outcomes]);
    const setbacks = steps.map((step) => findSetback(content, step, outcomes, achievedIn(saved)));
    const setback = setbacks.findLast((one) => one !== undefined);
    // One seed's pass replaces only a failure, not a pass with all seeds.
    const isNews = (test: string): boolean =>
      test === setback?.test.id || results.get()[test]?.status === 'fail';
    keep(check, [...check.outcomes.keys()].filter(isNews));
    held.set({ setback });
    return steps.filter((step, i) => setbacks[i] === undefined && isChecked(content, step, outcomes));
  };
  const enter: Ledger['enter'] = async (run, step) => {
    keep(run, [...run.outcomes.keys()]);
    const tested = testedOf(run.subject);
    const passedWith = (count: number): string[] => partsPassedOn(tested, content, results.get(), count);
    const steps = step !== undefined && isClean(run) ? [step.id] : [];
    WORKSPACES.addRuns(work.lab, run.subject.files ?? {}, [], steps);
    const before = achievedIn(saved);
    const due = withResults(before, content, results.get(), { parts: [], steps }).steps.filter(
      (id) => !before.steps.includes(id),
    );
    // The points don't wait for the earlier steps.
    held.set({ steps: due });
    setAchieved(earn(NOTHING));
    const ready = stepsPassedOn(tested, content, results.get(), [...due, ...steps]);
    const cleared = await clear(run, ready);
    if (cleared === undefined) return undefined;
    held.set({ steps: due.filter((id) => !cleared.includes(id)) });
    const parts = passedWith(COUNTING_SEEDS).filter((part) => !isHeld(content, part, held.get()));
    const now = earn({ parts, steps });
    setAchieved(now);
    return now;
  };
  const forgetFailures = (): void => {
    const failed = Object.entries(results.get()).filter(([, result]) => result?.status === 'fail');
    results.set(Object.fromEntries(failed.map(([test]) => [test, undefined])));
    setAchieved(earn(NOTHING));
  };
  return { achieved, results, held, checking, subjects, enter, forgetFailures };
}

/** True if one of a part's steps is waiting for an earlier step. */
export function isHeld(content: LabContent, part: string, { steps, setback }: Held): boolean {
  return stepPages(content).some(
    ({ step }) => step.part === part && (steps.includes(step.id) || step.id === setback?.step),
  );
}
