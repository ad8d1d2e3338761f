/* The path after the short course: every step that asks a question, by lab. */
import { say } from '@lockstep/viewer/page/words';
import type { VNode } from 'preact';
import { QUESTIONS } from '@lockstep/handouts/course';
import type { LabSummary, Question } from '../formats.ts';
import { useSite } from './context.ts';
import { achievedIn, lastPlaceIn, progressOf } from './progress.ts';
import { hasPassed } from './stops.tsx';

/** The labs whose handouts ask questions. */
export function useLabsWithQuestions(): LabSummary[] {
  return useSite().labs.filter(({ questions = [] }) => questions.length > 0);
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
            'You can skip the steps in between, and start from our solution to them. That reveals the answers to ' +
              "a lab's earlier questions, so take them in order.",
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
  const isDone = achievedIn(lab).steps.includes(step) || (stop !== undefined && hasPassed(stop));
  // Our code would replace the answer that the learner is working on.
  const isUnderway = !isDone && progressOf(lab).isStarted && lastPlaceIn(lab.id)?.page === `step-${step}`;
  const isStart = canStart && !isUnderway;
  return (
    <a class="tile" href={`#/lab/${lab.id}/${isStart ? 'start' : 'step'}-${step}`}>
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
      <span class="start">{isStart ? say('Start from our code') : say('Open the step')}&nbsp;→</span>
    </a>
  );
}
