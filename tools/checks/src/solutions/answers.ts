/* Ties the answers that a handout calls wrong to stored mistakes, which the step's tests must catch. */
import { DESIGN_FOLD } from '@lockstep/handouts/design';
import { questionIn } from '@lockstep/handouts/question';
import { sectionsOf, type PartTests } from '@lockstep/handouts/steps';

/** Names a mistake of the same step, or of another step as `STEP/ID`. */
const MARKER = /<!-- mistake (\S+) -->/g;
const TEMPTING = /\btempting\b/i;
const HINT = '<summary>Hint: ';

/**
 * Lists the tempting answers that lack a stored mistake, and the questions that lack a hint.
 *
 * @param parts they give the unnumbered steps their ids.
 * @param stored the lab's mistakes, as `STEP/ID`.
 */
export function problemsOfAnswers(
  handout: string,
  parts: readonly PartTests[],
  stored: readonly string[],
): string[] {
  return sectionsOf(handout, parts).flatMap(({ title, text, steps }) => [
    ...problemsOfMarkers(text, '', stored).map((problem) => `The section "${title}" ${problem}`),
    ...steps.flatMap((step) =>
      [...problemsOfMarkers(step.text, step.id, stored), ...problemsOfQuestion(step.text)].map(
        (problem) => `Step ${step.id} ${problem}`,
      ),
    ),
  ]);
}

function problemsOfMarkers(text: string, step: string, stored: readonly string[]): string[] {
  const unknown = mistakesIn(text)
    .map((name) => (name.includes('/') ? name : `${step}/${name}`))
    .filter((name) => !stored.includes(name));
  // An answer may be a list or a table, so its marker can come anywhere before the next tempting answer.
  const [, ...answers] = text.split(TEMPTING);
  const unmarked = answers.filter((answer) => mistakesIn(answer).length === 0);
  return [
    ...unknown.map((name) => `names the mistake ${name}, which isn't in steps/mistakes.`),
    ...unmarked.map(
      (answer) => `needs a <!-- mistake ID --> after "tempting${answer.replace(/\s+/g, ' ').slice(0, 30)}".`,
    ),
  ];
}

function mistakesIn(text: string): string[] {
  return [...text.matchAll(MARKER)].map(([, name = '']) => name);
}

function problemsOfQuestion(text: string): string[] {
  const [beforeDesign = ''] = text.split(DESIGN_FOLD);
  if (questionIn(text) === undefined || beforeDesign.includes(HINT)) return [];
  return ['asks a question, but has no hint before its answer.'];
}
