/* A download has code, but no runs. So after it's opened, the page tries step after step until one doesn't pass. */
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { COUNTING_SEEDS, type CodeVersion } from '@lockstep/handouts/progress';
import type { LabContent, PageStep } from '../../formats.ts';
import { noteOfOpening } from '../progress.ts';
import type { CodeUnderTest } from '../runner.ts';
import { useStored, WORKSPACES } from '../work.ts';
import { useLabPage } from './bench.ts';
import { useWorkspaceRuns, type WorkspaceRuns } from './ledger.ts';
import { partsIn, STEP, stepPages } from './outline.ts';
import { isClean } from './scores.ts';

/** Finds the ticks of opened work, and says how that went. A search that a reload has interrupted goes on. */
export function TickSearch(): VNode | null {
  const { work, labTests, current, href } = useLabPage();
  const [opening] = useStored(() => [WORKSPACES.note(noteOfOpening(work.lab))]);
  const [hasEnded, setEnded] = useState(false);
  const end = (isComplete: boolean): void => {
    WORKSPACES.setNote(noteOfOpening(work.lab), undefined);
    setEnded(isComplete);
  };
  // The student's own run goes first.
  if (opening !== undefined)
    return labTests.run?.isRunning === true ? null : <Search key={opening} onEnd={end} />;
  if (!hasEnded) return null;
  const { done, steps, next } = labTests.progress;
  return (
    <p class="hint tick-search" role="status">
      {say('Steps done: {1} of {2}.', done.steps.length, steps.size)}{' '}
      {next !== undefined && next !== current?.step.id && (
        <>
          <a href={href(`step-${next}`)} onClick={() => setEnded(false)}>
            {say('Continue at step {1}', next)}
          </a>
          {' · '}
        </>
      )}
      <button type="button" class="link" onClick={() => setEnded(false)}>
        {say('Close')}
      </button>
    </p>
  );
}

/** Searches for as long as it's on the page. */
function Search({ onEnd }: { readonly onEnd: (isComplete: boolean) => void }): VNode {
  const { content, work, labTests } = useLabPage();
  const [code] = useState(() => ({ subject: labTests.subject(), tested: labTests.tested() }));
  const runs = useWorkspaceRuns(work.lab, content, labTests.tested());
  const [step, setStep] = useState<string>();
  useEffect(() => {
    const closing = new AbortController();
    const search = async (): Promise<void> => {
      for (const one of stepsToTry(content, runs, code.tested)) {
        setStep(one.id);
        const hasPassed = await tryStep(content, runs, code, one);
        if (closing.signal.aborted) return;
        if (!hasPassed && one.isOptional !== true) break;
      }
      onEnd(true);
    };
    void search();
    return () => closing.abort();
  }, []);
  return (
    <p class="hint tick-search" role="status">
      {say('Finding the steps that this code passes…')} {step !== undefined && say('Trying step {1}.', step)}{' '}
      <button type="button" class="link" onClick={() => onEnd(false)}>
        {say('Cancel')}
      </button>
    </p>
  );
}

/** A step without tests gets its tick from the step that it prepares. */
function stepsToTry(content: LabContent, runs: WorkspaceRuns, version: CodeVersion): PageStep[] {
  const { next, done } = runs.progressOn(version);
  const steps = stepPages(content).map(({ step }) => step);
  const ahead = next === undefined ? [] : steps.slice(steps.findIndex(({ id }) => id === next));
  return ahead.filter(({ id, tests }) => tests.length > 0 && !done.steps.includes(id));
}

async function tryStep(
  content: LabContent,
  runs: WorkspaceRuns,
  { subject, tested }: { readonly subject: CodeUnderTest; readonly tested: CodeVersion },
  step: PageStep,
): Promise<boolean> {
  const run = await runs.checking.start(subject, partsIn(content, STEP, step), COUNTING_SEEDS);
  // A failure isn't stored. The student may not have begun the step, and its report could answer the step's question.
  if (run === undefined || !isClean(run)) return false;
  await runs.enter(run, tested, undefined);
  return runs.progressOn(tested).done.steps.includes(step.id);
}
