import { say } from '@lockstep/viewer/page/words';
import { useRef, useState } from 'preact/hooks';
import { fingerprint, type Files } from '@lockstep/handouts/files';
import { COUNTING_SEEDS, keyOf, type Progress, type CodeVersion } from '@lockstep/handouts/progress';
import type { RequestedRun, LabContent, LabSummary, PageStep } from '../../formats.ts';
import { useSite } from '../context.ts';
import { layersNow, ownLayers } from '../progress.ts';
import type { RunCandidates } from '../run-pane.tsx';
import type { CodeUnderTest } from '../runner.ts';
import { useTesting, type TestRun } from '../testing.ts';
import { useStored, WORKSPACES, type Work } from '../work.ts';
import { useWorkspaceRuns } from './ledger.ts';
import { useMemory } from './memory.ts';
import { isOwnScope, partsIn, STEP, stepOfTest, stepPages, type Scope } from './outline.ts';
import { useOwnTests, type OwnTests } from './own-tests.ts';
import { isClean, resultsOf, type Result, type Results } from './scores.ts';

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
export interface FinishedRun extends Readonly<Progress['done']> {
  readonly run: TestRun;
}

/** A lab's tests: what to run, the latest results, and what they have earned. */
export interface LabTests {
  readonly choice: Choice;
  readonly run: TestRun | undefined;
  /** What to list for each test: the result of this page's last run, or else the one that decides. */
  readonly results: Results;
  readonly progress: Progress<Result>;
  readonly own: OwnTests;
  /** True if the page itself chose to run a whole part, because the last of its steps has passed. */
  readonly isConfirming: boolean;
  /** True while the steps before a passed step run. */
  readonly isChecking: boolean;
  /** True if a test has passed on the code as it is now. */
  passesNow(test: string): boolean;
  /** True if a test's latest result is about other code. */
  isStale(test: string): boolean;
  choose(change: Partial<Choice>): void;
  /** Resolves with `undefined` if a newer run replaced this one. */
  start(step: PageStep | undefined): Promise<FinishedRun | undefined>;
  stop(): void;
  /** Returns the code as it is now, with the chosen layers. */
  subject(): CodeUnderTest;
  /** Returns the fingerprints of that code. */
  tested(): CodeVersion;
  /** Returns the code that a test's result is about. If History has dropped that draft, it's the current code. */
  subjectOf(test: string): Promise<CodeUnderTest>;
  /** Returns a run of that code. */
  wanted(asked: RequestedRun): Promise<RunCandidates>;
}

type RunOnce = (code: CodeUnderTest, version: CodeVersion, step?: PageStep) => Promise<TestRun | undefined>;

const FIRST_CHOICE: Choice = { scope: STEP, seeds: COUNTING_SEEDS, seed: undefined, isOnOwn: false };

/** Runs a lab's tests on the student's work, and keeps the results. */
export function useLabTests(
  lab: LabSummary,
  content: LabContent,
  below: readonly LabContent[],
  work: Work,
): LabTests {
  const testing = useTesting(useSite().labs);
  const choice = useMemory(`choice/${work.lab}`, FIRST_CHOICE);
  const [isConfirming, setConfirming] = useState(false);
  const subject = (files = work.files()): CodeUnderTest => subjectWith(lab, files, below, choice.get());
  const testedNow = (): CodeVersion => testedIn(lab, work, choice.get());
  useStored(() => [versionKey(testedNow())]);
  const current = testedNow();
  const { progress, checking, progressOn, enter } = useWorkspaceRuns(work.lab, content, current);
  const own = useOwnTests(content, work.files(), subject);
  /** The code of this page's last run, and of all its runs. History has the files, but not their lower layers. */
  const lastTested = useRef(current);
  const { current: subjects } = useRef(new Map<string, CodeUnderTest>());
  const runOnce: RunOnce = async (code, version, step) => {
    const { scope, seeds, seed } = choice.get();
    const first = failingIn(progressOn(version));
    const parts = isOwnScope(scope) ? own.list(code, scope) : partsIn(content, scope, step);
    const run = await testing.start(code, parts, seeds, { seed: seed === '' ? '1' : seed, first });
    const forStep = scope === STEP && step?.tests.length === 0 ? step.id : undefined;
    return run !== undefined && (await enter(run, version, forStep)) ? run : undefined;
  };
  const start: LabTests['start'] = async (step) => {
    const [code, version] = [subject(), testedNow()];
    const { passed: before } = progressOn(version);
    lastTested.current = version;
    subjects.set(versionKey(version), code);
    setConfirming(false);
    checking.stop();
    let run = await runOnce(code, version, step);
    // A newer run may have begun during the check of the earlier steps.
    const due =
      run && lastTested.current === version ? partToConfirm(content, progressOn(version), run) : undefined;
    if (due !== undefined) {
      setConfirming(true);
      choice.set({ scope: due });
      run = await runOnce(code, version, step);
    }
    if (run === undefined || lastTested.current !== version) return undefined;
    return { run, ...doneSince(before, progressOn(version)) };
  };
  const isChecking = checking.run?.isRunning === true && testing.run?.isRunning !== true;
  const subjectOf: LabTests['subjectOf'] = async (test) => {
    // The caller may have waited for a run, so this render's results may be old.
    const isLive = testing.run?.isRunning === true && testing.run.outcomes.has(test);
    const version = isLive ? lastTested.current : progressOn(testedNow()).tests.get(test)?.verdict;
    if (version === undefined) return subject();
    return subjects.get(versionKey(version)) ?? subject(await WORKSPACES.filesOf(work.lab, version.code));
  };
  return {
    choice: choice.get(),
    run: isChecking ? checking.run : testing.run,
    ...resultsOn(content, current, progress, shownResults(progress, testing.run, lastTested.current)),
    progress,
    own,
    isConfirming,
    isChecking,
    choose: (change) => (choice.set(change), 'scope' in change && setConfirming(false)),
    start,
    stop: () => (testing.stop(), checking.stop()),
    subject,
    tested: testedNow,
    subjectOf,
    wanted: async (asked) => wantedOf(asked, await subjectOf(asked.test)),
  };
}

function testedIn(lab: LabSummary, work: Work, { isOnOwn }: Choice): CodeVersion {
  return { code: fingerprint(work.files()), layers: layersNow(lab, isOnOwn) };
}

/** Unlike `keyOf`, it changes with the student's own tests. */
function versionKey({ code, layers = '' }: CodeVersion): string {
  return `${code}/${layers}`;
}

function wantedOf(asked: RequestedRun, subject: CodeUnderTest): RunCandidates {
  return { subject, runs: [asked], name: say('your code') };
}

function failingIn({ tests }: Progress): string[] {
  return [...tests].flatMap(([id, { verdict }]) => (verdict.status === 'fail' ? id : []));
}

/** Lists the steps and parts that are done for the first time. */
function doneSince(before: Progress['passed'], { done }: Progress): Progress['done'] {
  return {
    steps: done.steps.filter((id) => !before.steps.includes(id)),
    parts: done.parts.filter((id) => !before.parts.includes(id)),
  };
}

/** Adds which of the results are about the current code. */
function resultsOn(
  { parts }: LabContent,
  current: CodeVersion,
  { tests }: Progress,
  results: Results,
): Pick<LabTests, 'results' | 'isStale' | 'passesNow'> {
  const isStale = (test: string): boolean => {
    const key = parts.some((part) => part.tests.some(({ id }) => id === test)) ? keyOf : versionKey;
    return results[test] !== undefined && key(results[test]) !== key(current);
  };
  return {
    results,
    isStale,
    passesNow: (test) => tests.get(test)?.isCurrent === true && tests.get(test)?.verdict.status === 'pass',
  };
}

/** See {@link LabTests.results}. A test that was stopped keeps a result that it already had on that code. */
function shownResults({ tests }: Progress<Result>, run: TestRun | undefined, version: CodeVersion): Results {
  const results: Record<string, Result> = {};
  for (const [test, { latest, verdict }] of tests) results[test] = run?.outcomes.has(test) ? latest : verdict;
  if (run === undefined) return results;
  for (const result of resultsOf(run, { ...version, at: 0 })) {
    const known = results[result.test];
    const isNews = result.status === 'unfinished' && (known === undefined || keyOf(known) !== keyOf(result));
    if (run.isRunning || isNews) results[result.test] = result;
  }
  return results;
}

/** Returns a part of this run whose steps have all passed, but never on the same code. */
function partToConfirm(content: LabContent, { passed, steps }: Progress, run: TestRun): string | undefined {
  const hasPassed = (test: string): boolean =>
    passed.tests.includes(test) || passed.steps.includes(stepOfTest(content, test)?.step.id ?? '');
  const waiting = stepPages(content).filter(({ step }) =>
    ['held', 'unchecked'].includes(steps.get(step.id)?.state ?? ''),
  );
  return content.parts.find(
    ({ id, tests }) =>
      isClean(run) &&
      !passed.parts.includes(id) &&
      !waiting.some(({ step }) => step.part === id) &&
      run.parts.some((part) => part.id === id && part.tests.length < tests.length) &&
      tests.every((test) => hasPassed(test.id)),
  )?.id;
}

/** Adds the student's own lower layers to the code. */
function subjectWith(
  lab: LabSummary,
  files: Files,
  below: readonly LabContent[],
  { isOnOwn }: Choice,
): CodeUnderTest {
  const own = ownLayers(lab, isOnOwn).map(({ id, workspace }) => {
    const starter = below[lab.layers.indexOf(id)]?.starter ?? {};
    return [id, WORKSPACES.head(workspace)?.files ?? starter] as const;
  });
  return { lab: lab.id, files, layers: own.length === 0 ? undefined : Object.fromEntries(own) };
}
