import { msg, type Text } from '@lockstep/sentences';
import { shortPoints } from '@lockstep/runs';

import type { RunView } from '@lockstep/viewer';
import { visibleText } from '@lockstep/test-harness/trace';
import { createHash } from 'node:crypto';
import { deductorInText, dueInText } from '../../time/late.ts';
import { formatTime } from '../../time/date-times.ts';
import type { SubmissionResult, TestResult } from '../../formats/results.ts';
import type { Results } from '../../formats/results.ts';

/** A language for pages other than English. */
export interface PageLocalizer {
  /** The HTML language tag, such as `zh-CN`. */
  readonly tag: string;
  readonly translate: (text: Text) => string;
  /** Translates the page of a run. */
  readonly localizeRun: (view: RunView) => RunView;
}

/** The language of the page being rendered. Rendering is synchronous, so a module variable is safe. */
let localizer: PageLocalizer | undefined;

/** Renders a page in the given language. */
export function renderInLanguage(given: PageLocalizer | undefined, makePage: () => string): string {
  localizer = given;
  try {
    return makePage();
  } finally {
    localizer = undefined;
  }
}

/** Translates a sentence into the language of the page being rendered. */
export function translate(text: Text): string {
  return localizer?.translate(text) ?? String(text);
}

/** Formats `3 of 5` or `of 5`. Other languages use `3/5`, which needs no translation. */
export function outOf(all: string | number, n?: string | number): string {
  if (localizer !== undefined) return `${n ?? ''}/${all}`;
  return n === undefined ? `of ${all}` : `${n} of ${all}`;
}

/** The HTML language tag of the page being rendered. */
export function languageTag(): string {
  return localizer?.tag ?? 'en';
}

/** Formats points with at most two decimals. */
export function formatPoints(points: number): string {
  return String(shortPoints(points));
}

/** Says what a test's failure cost, apart from any deduction or ceiling. */
export function describeCost({ points, possible }: Pick<TestResult, 'points' | 'possible'>): Text {
  const lost = shortPoints(shortPoints(possible) - shortPoints(points));
  return lost > 0 ? msg`lost ${lost} of ${formatPoints(possible)} points` : 'lost no points';
}

/** The names of a submission's students, if any are known. */
export function peopleOf({ students = [] }: SubmissionResult): string | undefined {
  const names = students.flatMap(({ name }) => name ?? []);
  return names.length === 0 ? undefined : visibleText(names.join(', '));
}

/** Formats an interval as percentages: `39–89 %`. */
export function formatInterval({ low, high }: TestResult['interval']): string {
  return `${Math.round(low * 100)}–${Math.round(high * 100)} %`;
}

/** A valid HTML anchor for any name. */
export function anchorOf(name: string): string {
  return `s-${createHash('sha256').update(name).digest('hex').slice(0, 10)}`;
}

/** Names the commit that was graded, if the settings chose one. */
export function describeCommit({ commit }: SubmissionResult): Text[] {
  return commit === undefined ? [] : [msg`The graded commit is ${commit.id.slice(0, 12)}.`];
}

/** Says when the work was handed in, in the course's time zone, if that is known. */
export function describeHandedIn({ handedInAt = '' }: SubmissionResult, results?: Results): Text[] {
  const [due] = (results?.labs ?? []).flatMap(({ latePolicy }) => dueInText(latePolicy) ?? []);
  const ms = Date.parse(handedInAt);
  return Number.isNaN(ms) ? [] : [msg`Handed in at ${formatTime(ms, due?.zone)}.`];
}

/** Says when each lab was due. Results don't store a student's own deadline. */
export function describeDue({ labs, assignment }: Results): Text[] {
  return labs.flatMap(({ id, latePolicy }) => {
    const due = dueInText(latePolicy);
    if (due === undefined) return [];
    const name = assignment ?? id;
    return [
      msg`Without an extension, ${name} was due at ${formatTime(due.dueMs, due.zone)}.`,
      ...(deductorInText(latePolicy) === 'platform'
        ? [msg`These points for ${name} are before any late penalty. The gradebook deducts that.`]
        : []),
    ];
  });
}

/** The title of a page about these results. */
export function titlesOf({ labs, assignment }: Results): string {
  const titles = labs.map((lab) => translate(lab.title)).join(', ');
  return assignment === undefined ? titles : `${assignment}: ${titles}`;
}
