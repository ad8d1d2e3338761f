/* The path after the short course: every step that asks a question, by lab. */
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { QUESTIONS } from '@lockstep/handouts/course';
import { questionId, stopId, type LabSummary, type Question } from '../formats.ts';
import { useSite } from './context.ts';
import { offeredLabs } from './home/lab-order.ts';
import { isStepDone, useProgressOf } from './progress.ts';
import { hasPassed } from './stops.tsx';
import { WORKSPACES } from './work.ts';

/** The labs whose handouts ask questions. */
export function useLabsWithQuestions(): LabSummary[] {
  return offeredLabs(useSite().labs).filter(({ questions = [] }) => questions.length > 0);
}

/** The address of a question. Without our solution to the earlier steps, it can be answered only in the lab. */
export function hrefOfQuestion(lab: string, { step, canStart }: Question): string {
  return canStart ? `#/${QUESTIONS}/${lab}/${step}/step-${step}` : `#/lab/${lab}/step-${step}`;
}

/** A section that leads to the list, unless no handout asks a question. */
export function QuestionsLink(): VNode | null {
  return useLabsWithQuestions().length === 0 ? null : (
    <section>
      <h2>{say('A path through the ideas')}</h2>
      <p class="soft">
        {say("Most of a lab's thinking is in the steps that ask a question.")}{' '}
        <a href={`#/${QUESTIONS}`}>{say('See all questions')}&nbsp;→</a>
      </p>
    </section>
  );
}

/** The page that lists the questions. */
export function Questions(): VNode {
  const labs = useLabsWithQuestions();
  const hasOurCode = labs.some(({ questions }) => questions?.some(({ canStart }) => canStart));
  return (
    <main class="home questions">
      <h1>{say('A path through the ideas')}</h1>
      <p>
        {say(
          'Each of these steps shows a run that goes wrong, and asks you how to fix it. ' +
            'The step explains the names and numbers in its question.',
        )}
      </p>
      {hasOurCode && (
        <p>
          {say(
            'Each question starts from our solution to the steps before it, and leaves your lab as it is. That ' +
              "reveals the answers to a lab's earlier questions, so take them in order.",
          )}
        </p>
      )}
      {labs.map((lab) => (
        <section>
          <h2>{lab.title}</h2>
          <div class="tiles">
            {lab.questions?.map((question) => (
              <Entry lab={lab} question={question} />
            ))}
          </div>
        </section>
      ))}
    </main>
  );
}

function Entry({ lab, question }: { readonly lab: LabSummary; readonly question: Question }): VNode {
  const { step, title, html, canStart } = question;
  const stop = useSite().stops?.find((one) => one.lab === lab.id && one.step === step);
  const workspace = questionId(lab.id, step);
  useProgressOf([lab.id, workspace, stopId(lab.id)]);
  const isDone =
    isStepDone(lab, step) ||
    isStepDone(lab, step, workspace) ||
    (stop !== undefined && hasPassed(stop, [lab]));
  const start =
    WORKSPACES.head(workspace) !== undefined ? say('Continue your answer') : say('Start from our code');
  return (
    <a class="tile" href={hrefOfQuestion(lab.id, question)}>
      <h3>
        {step}. {title}
        {isDone && (
          <span class="badge ticked" role="img" aria-label={say('Finished')}>
            ✓
          </span>
        )}
      </h3>
      {/* The site's own build made this HTML from the handout. */}
      <div dangerouslySetInnerHTML={{ __html: html }} />
      <span class="start">{canStart ? start : say('Open the step in your lab')}&nbsp;→</span>
    </a>
  );
}
