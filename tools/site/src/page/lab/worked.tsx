/* The worked solution: a step's diff, and the way to continue from our code. */
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { isSame, withOwnTests, type Files } from '@lockstep/handouts/files';
import { helpAsset } from '../../formats.ts';
import { workedSteps, type WorkedSolution, type WorkedStep } from '@lockstep/handouts/worked-solution';
import { loadJson } from '../assets.ts';
import { Changes } from '../changes.tsx';
import { useLoaded } from '../context.ts';
import { Waiting } from '../run-pane.tsx';
import { useLabPage } from './bench.ts';
import { isSolved, stepBefore, type StepPage } from './outline.ts';

/** Loads the code before and after each step that the site has our solution to. */
export async function loadWorkedSteps(lab: string): Promise<WorkedStep[]> {
  return workedSteps(await loadJson<WorkedSolution>(helpAsset('steps', lab)));
}

/** The page with a step's solution. With `isStart`, it offers the code that the step begins with. */
export function WorkedSolutionPage({
  page,
  isStart,
}: {
  readonly page: StepPage;
  readonly isStart: boolean;
}): VNode {
  const { lab, content, work, href } = useLabPage();
  const source = isStart ? stepBefore(content, page) : page;
  const isThere = isSolved(content, source);
  const { value: steps = [], error } = useLoaded(async () => (isThere ? loadWorkedSteps(lab.id) : []), []);
  const worked = steps.find(({ id }) => id === source?.step.id);
  const adopt = (files: Files): void => {
    work.save(withOwnTests(files, work.files()), 'ours');
    location.hash = href(page.id);
  };
  const Body = isStart ? Start : Solution;
  return (
    <>
      <p class="eyebrow">{page.title}</p>
      <h1>{isStart ? say('Start at step {1}', page.step.id) : say('Solution to step {1}', page.step.id)}</h1>
      {!isThere && (
        <p>
          {say("This site doesn't have that code. In a course, your teacher decides when to release it.")}
        </p>
      )}
      {isThere && worked === undefined && <Waiting error={error} />}
      {worked !== undefined && <Body worked={worked} onAdopt={() => adopt(worked.after)} />}
    </>
  );
}

interface Props {
  readonly worked: WorkedStep;
  readonly onAdopt: () => void;
}

function Solution({ worked, onAdopt }: Props): VNode {
  const [isShown, setShown] = useState(false);
  const { before, after } = worked;
  if (!isShown)
    return (
      <div class="warning">
        <p>
          {say(
            "You can't unsee a solution. You'll learn more if you first try the hints, or come back tomorrow. " +
              'If you take this course for a grade, check its rules first.',
          )}
        </p>
        <button type="button" class="button" onClick={() => setShown(true)}>
          {say('Show the solution anyway')}
        </button>
      </div>
    );
  return (
    <>
      <p>
        {isSame(before, after)
          ? say('Our solution needs no change in this step. Look for a bug in an earlier step.')
          : say('This is what the step changes in our code. Yours can differ and still be right.')}
      </p>
      <Changes from={before} to={after} />
      <Start worked={worked} onAdopt={onAdopt} isMain={false} />
    </>
  );
}

function Start({ worked, onAdopt, isMain = true }: Props & { readonly isMain?: boolean }): VNode {
  return (
    <div class="warning">
      <p>
        {say(
          'You can put our solution up to step {1} into the editor. Your own tests stay there. Your code stays in ' +
            "History, where you can restore it at any time. Check your course's rules before you hand in our code.",
          worked.id,
        )}
      </p>
      <button type="button" class={isMain ? 'button filled' : 'button'} onClick={onAdopt}>
        {say('Continue from our code')}
      </button>
    </div>
  );
}
