import { msg } from '@lockstep/sentences';
import { visibleText } from '@lockstep/test-harness/trace';
import type { VNode } from 'preact';
import type { SubmissionResult } from '../../formats/results.ts';
import { renderDocument } from './document.tsx';
import { peopleOf, translate, renderInLanguage, type PageLocalizer } from './language.ts';

/** A question about a statement of a student's code. */
export interface Question {
  readonly lab: string;
  readonly file: string;
  /** The whole file. */
  readonly text: string;
  /** The statement's first and last line. */
  readonly from: number;
  readonly to: number;
  /** What went wrong without the statement, in the page's language. */
  readonly answer: string;
  readonly test: string;
  /** The path of the failing run's page, relative to the teacher's copy. */
  readonly page: string;
  /** What that test does, and how many tests pass without the statement. */
  readonly evidence?: { readonly about: string; readonly passed: number; readonly tried: number };
}

/** The questions for one submission. */
export interface Sheet {
  readonly row: SubmissionResult;
  readonly questions: readonly Question[];
}

/** How much of the code around a statement is shown. */
const CONTEXT = { before: 10, after: 6, characters: 240 };

/** Renders a student's sheet, which has no answers. */
export function renderSheet({ row, questions }: Sheet, localizer?: PageLocalizer): string {
  return renderInLanguage(localizer, () =>
    renderDocument(
      translate('Questions about your code'),
      <main>
        <h1>{translate('Questions about your code')}</h1>
        <p class="soft">{peopleOf(row) ?? visibleText(row.name)}</p>
        {questions.map((question, i) => (
          <Asked question={question} number={i + 1} />
        ))}
      </main>,
    ),
  );
}

/** Renders the teacher's copy of all sheets. */
export function renderAnswers(sheets: readonly Sheet[], localizer?: PageLocalizer): string {
  return renderInLanguage(localizer, () =>
    renderDocument(
      translate('Oral check: questions and answers'),
      <main>
        <h1>{translate('Oral check: questions and answers')}</h1>
        <p class="soft">
          {translate(
            'Each answer is what happened in one run without those lines. Other consequences may be right too.',
          )}
        </p>
        {sheets.map(({ row, questions }) => (
          <section class="submission">
            <h2>{peopleOf(row) ?? visibleText(row.name)}</h2>
            {questions.map((question, i) => (
              <>
                <Asked question={question} number={i + 1} />
                <div class="failure">
                  {question.evidence && <p>{visibleText(question.evidence.about)}</p>}
                  <p>{visibleText(question.answer)}</p>
                  <p class="soft">
                    <a href={encodeURI(question.page)}>
                      {translate(msg`The failing run of ${question.test}`)}
                    </a>
                    {question.evidence &&
                      ` · ${translate(msg`${question.evidence.passed} of ${question.evidence.tried} sampled tests still
                        pass`)}`}
                  </p>
                </div>
              </>
            ))}
          </section>
        ))}
      </main>,
    ),
  );
}

function Asked({ question, number }: { readonly question: Question; readonly number: number }): VNode {
  const { lab, file, text, from, to } = question;
  const first = Math.max(1, from - CONTEXT.before);
  const lines = text.split(/\r?\n/).slice(first - 1, to + CONTEXT.after);
  return (
    <div class="question">
      <h3>
        {number}.{' '}
        {from === to
          ? translate(msg`Most tests pass without line ${from}. Which sequence of events would go wrong?`)
          : translate(
              msg`Most tests pass without lines ${from} to ${to}. Which sequence of events would go wrong?`,
            )}
      </h3>
      <p class="soft">
        {lab}: {visibleText(file)}
      </p>
      <pre>
        {lines.map((line, i) => {
          if (line.trim() === '') return null;
          const code = visibleText(line.replaceAll('\t', '  ').slice(0, CONTEXT.characters));
          const numbered = <code>{`${String(first + i).padStart(4)}  ${code}`}</code>;
          return first + i >= from && first + i <= to ? <mark>{numbered}</mark> : <span>{numbered}</span>;
        })}
      </pre>
    </div>
  );
}
