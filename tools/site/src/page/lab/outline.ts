/* Questions about a lab's pages and steps. */
import {
  LIMITS_ANCHOR,
  OWN_TESTS,
  type EarlierStep,
  type HandoutPage,
  type LabContent,
  type PageStep,
  type Part,
  type TestSummary,
} from '../../formats.ts';
import * as progress from '@lockstep/handouts/progress';
import { findStep } from '@lockstep/handouts/steps';

/** A page that is a step. */
export type StepPage = HandoutPage & { readonly step: PageStep };

/** The pages that the site adds to every handout. */
export const HELP_PAGES = ['api', 'mistakes', 'solution'] as const;

/** Where an address leads. */
export interface Destination {
  /** The id of a handout's page, one of {@link HELP_PAGES}, `done-A`, `solution-7` or `start-7`. */
  readonly page: string;
  /** A selector for the element to scroll to. */
  readonly target?: string;
}

/** The pages that are steps. */
export function stepPages({ pages }: LabContent): StepPage[] {
  return pages.filter((page): page is StepPage => page.step !== undefined);
}

/** Finds the step that an address such as `step-7`, `hints-7`, `solution-7` or `start-7` is about. */
export function stepAt(
  content: LabContent,
  anchor: string,
): { readonly kind: string; readonly page: StepPage } | undefined {
  const [, kind, id] = /^(step|hints|solution|start)-(.+)/.exec(anchor) ?? [];
  const page = findStep(stepPages(content), `step-${id}`);
  return kind === undefined || page === undefined ? undefined : { kind, page };
}

/** The steps that end with a page of their own, such as the first evening's last. */
export function milestones(content: LabContent): PageStep[] {
  return stepPages(content).flatMap(({ step }) => (step.whenDone === undefined ? [] : step));
}

/** The page that follows these newly finished steps and parts. A lab with a milestone has none for its first steps. */
export function endingAfter(
  content: LabContent,
  { steps, parts }: Record<'steps' | 'parts', readonly string[]>,
): string | undefined {
  const ids = milestones(content).map(({ id }) => id);
  const last =
    parts.findLast((id) => id !== '0' || ids.length === 0) ?? ids.findLast((id) => steps.includes(id));
  return last && `done-${last}`;
}

/** The step before another. */
export function stepBefore(content: LabContent, page: StepPage): StepPage | undefined {
  const steps = stepPages(content);
  return steps[steps.indexOf(page) - 1];
}

/** True if the site has the worked solution to a step. */
export function isSolved({ solved = [] }: LabContent, page: StepPage | undefined): boolean {
  return page !== undefined && solved.includes(page.step.id);
}

/** The page with the lab's limits. */
export function limitsPage({ pages }: LabContent): HandoutPage | undefined {
  return pages.find(({ anchors }) => anchors.includes(LIMITS_ANCHOR));
}

/** Resolves the last piece of an address: a page's id, a heading's anchor, `start`, or what {@link stepAt} finds. */
export function destinationOf(content: LabContent, anchor: string | undefined): Destination | undefined {
  if (anchor === undefined) return undefined;
  const { pages, parts } = content;
  const ids = [
    ...pages.map(({ id }) => id),
    ...HELP_PAGES,
    ...[...parts, ...milestones(content)].map(({ id }) => `done-${id}`),
  ];
  if (ids.includes(anchor)) return { page: anchor };
  const about = stepAt(content, anchor);
  if (about?.kind === 'hints') return { page: about.page.id, target: '.text details, .stuck' };
  if (about !== undefined) return { page: `${about.kind}-${about.page.step.id}` };
  const page =
    anchor === 'start' ? stepPages(content)[0] : pages.find(({ anchors }) => anchors.includes(anchor));
  return page === undefined ? undefined : { page: page.id, target: `[id="h-${anchor}"]` };
}

/** Returns what the progress in a workspace with this content depends on. */
export function planOf(content: LabContent): progress.Plan {
  const { parts, course } = content;
  const given = content.given?.map(({ id, tests }) => ({ id, tests: tests.map((test) => test.id) }));
  return { steps: stepPages(content).map(({ step }) => step), parts, course, given };
}

/** Finds tests by their ids, also among the steps that came with the code. */
export function testsNamed({ parts, given = [] }: LabContent, ids: readonly string[]): TestSummary[] {
  const all = [...parts, ...given].flatMap(({ tests }) => tests);
  return ids.flatMap((id) => all.find((test) => test.id === id) ?? []);
}

/** The tests that a step runs. */
export function testsOfStep(content: LabContent, step: PageStep): TestSummary[] {
  return testsNamed(content, progress.testsOfStep(planOf(content), step));
}

/** The earlier steps that a step builds on, each with the tests that the course grades. */
export function stepsNeededBy(content: LabContent, step: string): readonly EarlierStep[] {
  const needed = progress.stepsNeededBy(planOf(content), step);
  return needed.map(({ id, tests }) => ({ id, tests: testsNamed(content, tests) }));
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

/** True for the part of the student's own tests, and for one of those tests. */
export function isOwnScope(scope: Scope): boolean {
  return (scope.split('/')[1] ?? scope) === OWN_TESTS;
}

/** Returns the parts in a scope, each with only those tests, in the order of the steps. */
export function partsIn(content: LabContent, scope: Scope, step: PageStep | undefined): Part[] {
  const ofStep = step === undefined ? [] : testsOfStep(content, step);
  const order = stepPages(content).flatMap((page) => page.step.tests);
  const isIn = (part: Part, test: TestSummary): boolean =>
    scope === STEP
      ? ofStep.includes(test)
      : scope === ALL
        ? part.id !== '0' && part.id !== OWN_TESTS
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
