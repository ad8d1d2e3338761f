/* Stores a workspace's runs, and reads its progress from them. */
import { useLayoutEffect, useMemo } from 'preact/hooks';
import {
  counts,
  progressOf,
  runsToRenew,
  testsToCheck,
  type Progress,
  type StoredRun,
  type CodeVersion,
} from '@lockstep/handouts/progress';
import type { LabContent } from '../../formats.ts';
import { useSite } from '../context.ts';
import { useTesting, type Testing, type TestRun } from '../testing.ts';
import { useStored, WORKSPACES } from '../work.ts';
import { planOf, testsNamed } from './outline.ts';
import { resultsOf, type Result } from './scores.ts';

/** The runs of one workspace. */
export interface WorkspaceRuns {
  readonly progress: Progress<Result>;
  /** The run of the earlier steps. */
  readonly checking: Testing;
  /** Returns the progress as it would be with this code in the editor, including runs that aren't rendered yet. */
  progressOn(version: CodeVersion): Progress<Result>;
  /**
   * Stores a run. If it has passed the tests of a step, runs the steps before that one with one seed, and stores those.
   * Resolves with `false` if a newer run has replaced that check.
   */
  enter(run: TestRun, version: CodeVersion, forStep: StoredRun['forStep']): Promise<boolean>;
}

/** Returns a workspace's runs, which include those of all tabs. */
export function useWorkspaceRuns(
  workspace: string,
  content: LabContent,
  current: CodeVersion,
): WorkspaceRuns {
  const checking = useTesting(useSite().labs);
  const plan = useMemo(() => planOf(content), [content]);
  // The store keeps the fields that `resultsOf` has added.
  const stored = (): readonly Result[] => WORKSPACES.runs(workspace) as readonly Result[];
  const [runs] = useStored(() => [stored()] as const);
  const progress = useMemo(() => progressOf(plan, runs, current), [plan, runs, current.code, current.layers]);
  useLayoutEffect(() => {
    const head = WORKSPACES.head(workspace);
    if (head?.code !== current.code) return;
    const renewed = runsToRenew(stored(), current, Date.now());
    if (renewed.length > 0) WORKSPACES.addRuns(workspace, head.files, renewed, []);
  }, [progress]);
  const progressOn: WorkspaceRuns['progressOn'] = (version) => progressOf(plan, stored(), version);
  const store = (run: TestRun, version: CodeVersion, forStep?: string): void => {
    const results = resultsOf(run, { ...version, at: Date.now(), forStep });
    const finished = results.filter(({ status }) => status !== 'unfinished');
    if (finished.length === 0) return;
    const { steps } = progressOf(plan, [...stored(), ...finished], version);
    const passed = [...steps].flatMap(([id, { state }]) => (state === 'passed' ? id : []));
    WORKSPACES.addRuns(workspace, run.subject.files ?? {}, finished, passed);
  };
  const enter: WorkspaceRuns['enter'] = async (run, version, forStep) => {
    store(run, version, forStep);
    const now = progressOn(version);
    const passes = (test: string): boolean =>
      now.tests.get(test)?.isCurrent === true && counts(now.tests.get(test)?.verdict);
    const ready = plan.steps
      .filter(({ tests }) => tests.some((test) => run.outcomes.has(test)) && tests.every(passes))
      .map(({ id }) => id);
    const tests = testsNamed(content, testsToCheck(plan, now, ready));
    // After Stop, the student doesn't want to wait for more tests.
    if (tests.length === 0 || run.error !== undefined) return true;
    const check = await checking.start(run.subject, [{ id: '', title: '', tests }], 1, { seed: '1' });
    if (check !== undefined) store(check, version);
    return check !== undefined;
  };
  return { progress, checking, progressOn, enter };
}
