/* A stop and a question are each one step of a lab, on our code and in a workspace of their own. */
import { say } from '@lockstep/viewer/page/words';
import { QUESTIONS, SHORT_COURSE } from '@lockstep/handouts/course';
import type { Files } from '@lockstep/handouts/files';
import { questionId, stopId, type HandoutPage, type LabContent } from '../../formats.ts';
import { destinationOf, stepPages, stepsNeededBy, type StepPage } from './outline.ts';

/** The id of the workspace that a page works in. */
export function workspaceOf(lab: string, { stop, isQuestion }: LabContent): string {
  if (stop === undefined) return lab;
  return isQuestion ? questionId(lab, stop.step) : stopId(lab);
}

/** The address that all pages of a workspace start with. */
export function routeOf(lab: string, { stop, isQuestion }: LabContent): string {
  if (stop === undefined) return `#/lab/${lab}`;
  return isQuestion ? `#/${QUESTIONS}/${lab}/${stop.step}` : `#/${SHORT_COURSE}/${lab}`;
}

/** Cuts a lab down to one step without points, which begins with the code in `starter`. */
export function oneStepOf(whole: LabContent, page: StepPage, title: string, starter: Files): LabContent {
  const { step } = page;
  const tests = whole.parts.flatMap((part) => part.tests).filter(({ id }) => step.tests.includes(id));
  return {
    ...whole,
    starter,
    given: stepsNeededBy(whole, step.id),
    pages: [{ ...page, step: { ...step, points: 0 } }],
    parts: [{ id: step.part, title, tests: tests.map((test) => ({ ...test, points: 0 })) }],
  };
}

/** Returns the content of a question: its step, followed by the handout's pages that aren't steps. */
export function questionContent(lab: string, whole: LabContent, step: string, starter: Files): LabContent {
  const page = stepPages(whole).find((one) => one.step.id === step);
  if (page === undefined) throw new Error(say("This site doesn't have {1}.", `${lab}/${step}`));
  const note = say('This question starts from our solution to the earlier steps. Your lab stays as it is.');
  // The text after a milestone is about the whole lab.
  const asked = { ...page, step: { ...page.step, preface: `<p>${note}</p>`, whenDone: undefined } };
  const alone = oneStepOf(whole, asked, page.title, starter);
  const content: LabContent = {
    ...alone,
    stop: { lab, step, title: page.title },
    isQuestion: true,
    pages: [...alone.pages, ...whole.pages.filter((one) => one.step === undefined)],
  };
  return { ...content, pages: content.pages.map((one) => withLinksInside(one, lab, content)) };
}

/** A link to the lab would swap the code in the editor, so links to the pages that the question has stay in it. */
function withLinksInside(page: HandoutPage, lab: string, content: LabContent): HandoutPage {
  const html = page.html.replace(RegExp(`href="#/lab/${lab}/([^"]+)"`, 'g'), (link, anchor: string) =>
    destinationOf(content, decodeURIComponent(anchor)) ? `href="${routeOf(lab, content)}/${anchor}"` : link,
  );
  return { ...page, html };
}
