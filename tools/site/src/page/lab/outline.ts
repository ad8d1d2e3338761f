/* Questions about a lab's pages and steps. */
import type { HandoutPage, LabContent, PageStep, Part, TestSummary } from '../../formats.ts';

/** A page that is a step. */
export type StepPage = HandoutPage & { readonly step: PageStep };

/** The pages that the site adds to every handout. */
export const HELP_PAGES = ['api', 'mistakes', 'solution'] as const;

/** Where an address leads. */
export interface Destination {
  /** The id of a handout's page, one of {@link HELP_PAGES}, or `done-` and a part's id. */
  readonly page: string;
  /** A selector for the element to scroll to. */
  readonly target?: string;
}

/** The pages that are steps. */
export function stepPages({ pages }: LabContent): StepPage[] {
  return pages.filter((page): page is StepPage => page.step !== undefined);
}

/** Resolves the last piece of an address: a page's id, a heading's anchor, `start`, or `hints-` and a step's id. */
export function destinationOf(content: LabContent, anchor: string | undefined): Destination | undefined {
  if (anchor === undefined) return undefined;
  const { pages, parts } = content;
  const ids = [...pages.map(({ id }) => id), ...HELP_PAGES, ...parts.map(({ id }) => `done-${id}`)];
  if (ids.includes(anchor)) return { page: anchor };
  const hinted = pages.find(({ step }) => step !== undefined && anchor === `hints-${step.id}`);
  if (hinted !== undefined) return { page: hinted.id, target: '.text details, .stuck' };
  const page =
    anchor === 'start' ? stepPages(content)[0] : pages.find(({ anchors }) => anchors.includes(anchor));
  return page === undefined ? undefined : { page: page.id, target: `[id="h-${anchor}"]` };
}

/** The tests that a step runs. A step without tests of its own must not break those of the steps before it. */
export function testsOfStep(content: LabContent, { id, tests }: PageStep): TestSummary[] {
  const steps = stepPages(content).map(({ step }) => step);
  const earlier = steps.slice(
    0,
    steps.findIndex((step) => step.id === id),
  );
  const all = content.parts.flatMap((part) => part.tests);
  return (tests.length > 0 ? tests : earlier.flatMap((step) => step.tests)).flatMap(
    (test) => all.find((one) => one.id === test) ?? [],
  );
}

/** The step that a test belongs to. */
export function stepOfTest(content: LabContent, test: string): StepPage | undefined {
  return stepPages(content).find(({ step }) => step.tests.includes(test));
}

/** What to run: the current step, all graded parts, or the id of a part or of a test. */
export type Scope = string;
/** The {@link Scope} of the current step. */
export const STEP: Scope = 'step';
/** The {@link Scope} of all graded parts. */
export const ALL: Scope = '*';

/** Returns the parts in a scope, each with only those tests, in the order of the steps. */
export function partsIn(content: LabContent, scope: Scope, step: PageStep | undefined): Part[] {
  const ofStep = step === undefined ? [] : testsOfStep(content, step);
  const order = stepPages(content).flatMap((page) => page.step.tests);
  const isIn = (part: Part, test: TestSummary): boolean =>
    scope === STEP
      ? ofStep.includes(test)
      : scope === ALL
        ? part.id !== '0'
        : [part.id, test.id].includes(scope);
  return content.parts
    .map((part) => ({
      ...part,
      tests: part.tests
        .filter((test) => isIn(part, test))
        .sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id)),
    }))
    .filter(({ tests }) => tests.length > 0);
}

/** The page to continue on: the first unfinished step, or the pages to read just before it. */
export function pageToContinue({ pages }: LabContent, done: readonly string[]): HandoutPage | undefined {
  const next = pages.findIndex(({ step }) => step !== undefined && !done.includes(step.id));
  return next < 0
    ? undefined
    : pages[pages.slice(0, next).findLastIndex(({ step }) => step !== undefined) + 1];
}
