/* Prints how two sets of terms differ. `grade`, `course --update` and `results export` all use these lines. */
import { findAssignment, type ReadConfig } from '@lockstep/grader';
import { compareTerms, type Choice, type KnownTerms, type TermsDifference } from '@lockstep/grader/terms';
import { publicationOf, type Publication } from './course-terms.ts';
import { lockFileOf } from './lock-file.ts';

/** A new total changes the points of every test, so we print only the first few. */
const SHOWN_TESTS = 3;

/** Returns an indented line for each difference, such as `  penaltyPerDay: 10 → 20`. */
export function linesOf(differences: readonly TermsDifference[]): string[] {
  const fields = new Set(differences.map(({ field }) => field));
  return [...fields].flatMap((field) => {
    const all = differences.filter((one) => one.field === field);
    const more = all.length - SHOWN_TESTS;
    return [...all.slice(0, SHOWN_TESTS).map(lineOf), ...(more > 0 ? [`  … and ${more} more`] : [])];
  });
}

function lineOf({ field, test, before, after }: TermsDifference): string {
  const name = test === undefined ? field : `${field} (${test})`;
  return `  ${name}: ${shown(before)} → ${shown(after)}`;
}

function shown(value: TermsDifference['before']): string {
  if (value === null) return 'not set';
  if (typeof value === 'number') return String(Number(value.toFixed(3)));
  return [value ?? []].flat().join(', ') || 'none';
}

/** The terms that one lab is graded by. */
export interface GradedLab {
  readonly lab: string;
  readonly terms: KnownTerms;
  /** Why it has its catalogue. */
  readonly reason: Choice['reason'];
}

/** Warns if a grading goes by other terms than students were told, or if there is no way to know. */
export function notesOnPublished(
  labs: readonly GradedLab[],
  published: readonly Publication[] | undefined,
  read: ReadConfig,
  file: string,
): string[] {
  const assignment = read.assignment?.name;
  const ofLabs = labs.flatMap((graded) => {
    const own = publicationOf(published ?? [], graded.lab, assignment);
    const name = assignment ?? graded.lab;
    if (own !== undefined) return notesOnDifferences(name, own, graded);
    const isSettled = graded.reason === 'asked' || graded.reason === 'graded';
    if (!isSettled) return noteOnNoRecord(name, graded, file);
    const isUnpublished = published !== undefined && read.assignment?.isReleased === true;
    return isUnpublished ? noteOnUnpublished(name) : [];
  });
  return [...ofLabs, ...notesOnWithdrawn(published ?? [], read)];
}

function noteOnUnpublished(name: string): string {
  return (
    `The settings release ${name}, but students don't have it. If they should, run "lockstep course" with ` +
    '--update and --config.'
  );
}

function noteOnNoRecord(name: string, { terms }: GradedLab, file: string): string[] {
  const { version } = terms.catalogue;
  return [
    `There is no record of the tests that students have for ${name}, so it's graded on those of ${version}. ` +
      `Put the current ${lockFileOf(file)} beside the settings, or run "lockstep course" with --update and ` +
      `--config to write it. Without a course, add "testsFrom: ${version}" to ${name}.`,
  ];
}

function notesOnDifferences(name: string, published: Publication, { terms, reason }: GradedLab): string[] {
  const lines = linesOf(compareTerms(published, terms));
  if (lines.length === 0) return [];
  const [ours, theirs] = [terms.catalogue.version, published.catalogue.version];
  const advice =
    reason === 'graded' && ours !== theirs
      ? `${name} was graded on the tests of ${ours}, but students have those of ${theirs}. ` +
        `To grade it on theirs, add "testsFrom: ${theirs}" to ${name}.`
      : 'If the course is right, correct the settings and grade again. Otherwise, run "lockstep course" with ' +
        '--update and --config.';
  return [`Students were told other terms for ${name} (course → grader):`, ...lines, advice];
}

/** Settings that lack a released assignment are probably an old copy. */
function notesOnWithdrawn(published: readonly Publication[], { assignments }: ReadConfig): string[] {
  if (assignments === undefined) return [];
  const names = published.flatMap(({ assignment }) => assignment ?? []);
  const withdrawn = names.filter((name) => findAssignment(assignments, name)?.isReleased !== true);
  if (withdrawn.length === 0) return [];
  return [
    `Students have these assignments, but the settings don't release them: ${withdrawn.join(', ')}. ` +
      'Check that this is your current file of settings.',
  ];
}
