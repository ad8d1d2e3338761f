/* Prints how two sets of terms differ. `grade`, `course --update` and `results export` all use these lines. */
import { msg, type Text } from '@lockstep/sentences';
import { findAssignment, type ReadConfig } from '@lockstep/grader';
import { compareTerms, type Choice, type KnownTerms, type TermsDifference } from '@lockstep/grader/terms';
import { publicationOf, type Publication } from './course-terms.ts';
import { courseCommand, lockFileOf } from './lock-file.ts';

/** A new total changes the points of every test, so we print only the first few. */
const SHOWN_TESTS = 3;

/** Returns an indented line for each difference, such as `  penaltyPerDay: 10 → 20`. */
export function linesOf(differences: readonly TermsDifference[]): Text[] {
  const fields = new Set(differences.map(({ field }) => field));
  return [...fields].flatMap((field) => {
    const all = differences.filter((one) => one.field === field);
    const more = all.length - SHOWN_TESTS;
    return [...all.slice(0, SHOWN_TESTS).map(lineOf), ...(more > 0 ? [msg`  … and ${more} more`] : [])];
  });
}

function lineOf({ field, test, before, after }: TermsDifference): Text {
  const name = test === undefined ? field : `${field} (${test})`;
  return msg`  ${name}: ${shown(before)} → ${shown(after)}`;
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

/** What a grading is compared with, and where its settings come from. */
export interface TermsSources {
  readonly published: readonly Publication[] | undefined;
  readonly read: ReadConfig;
  /** The file of settings. */
  readonly file: string;
  /** True if options on the command line add to the settings. A course can't publish those. */
  readonly hasOptions: boolean;
  /** True if an earlier grading of the term had a record of what students were told. */
  readonly hadRecord: boolean;
}

/** Describes how a grading's terms differ from what students were told, and the step that settles it. */
export function doubtsOnPublished(labs: readonly GradedLab[], sources: TermsSources): Text[] {
  const { published, read, file } = sources;
  if (published === undefined) return sources.hadRecord ? [doubtOnLostRecord(file)] : [];
  const assignment = read.assignment?.name;
  const ofLabs = labs.flatMap((graded) => {
    const name = assignment ?? graded.lab;
    const { version } = graded.terms.catalogue;
    const own = publicationOf(published, graded.lab, assignment);
    if (own !== undefined) return doubtsOnDifferences(name, own, graded, sources);
    if (read.assignment?.isReleased === true)
      return msg`The settings release ${name}, but students don't have it. Update the course:
          ${courseCommand(file)}`;
    if (isSettled(graded)) return [];
    return msg`The course doesn't have ${name}, so students weren't told its terms. Release it, and update the
          course. To grade it without the course, add "testsFrom: ${version}" to ${name}.`;
  });
  return [...ofLabs, ...doubtOnWithdrawn(sources)];
}

/** A class without a course is graded by its settings alone. This says whose tests it gets. */
export function notesOnNoRecord(labs: readonly GradedLab[], { published, read }: TermsSources): Text[] {
  if (published !== undefined) return [];
  return labs
    .filter((graded) => !isSettled(graded))
    .map(({ lab, terms }) => {
      const [name, { version }] = [read.assignment?.name ?? lab, terms.catalogue];
      return msg`There is no record of a course, so ${name} is graded on the tests of Lockstep ${version}.`;
    });
}

function isSettled({ reason }: GradedLab): boolean {
  return reason === 'asked' || reason === 'graded';
}

function doubtOnLostRecord(file: string): Text {
  return msg`This term has a course, but ${lockFileOf(file)} is missing. Put it back beside the settings, or
      write it again: ${courseCommand(file)}`;
}

function doubtsOnDifferences(
  name: string,
  published: Publication,
  graded: GradedLab,
  sources: TermsSources,
): Text[] {
  const lines = linesOf(compareTerms(published, graded.terms));
  if (lines.length === 0) return [];
  return [
    msg`Students were told other terms for ${name} (course → grader):`,
    ...lines,
    adviceOn(name, published, graded, sources),
  ];
}

function adviceOn(
  name: string,
  published: Publication,
  { terms, reason }: GradedLab,
  sources: TermsSources,
): Text {
  const [ours, theirs] = [terms.catalogue.version, published.catalogue.version];
  if (reason === 'graded' && ours !== theirs)
    return msg`${name} was graded on the tests of ${ours}, but students have those of ${theirs}. To grade it on
          theirs, add "testsFrom: ${theirs}" to ${name}.`;
  const command = courseCommand(sources.file);
  return sources.hasOptions
    ? msg`Instead of --suite and --below, set "suites" and "layers" in the settings. Then update the course:
        ${command}`
    : msg`If the course is right, correct the settings and grade again. Otherwise, update the course:
          ${command}`;
}

/** Settings that lack a released assignment are probably an old copy. */
function doubtOnWithdrawn({ published = [], read: { assignments }, file }: TermsSources): Text[] {
  if (assignments === undefined) return [];
  const names = published.flatMap(({ assignment }) => assignment ?? []);
  const withdrawn = names.filter((name) => findAssignment(assignments, name)?.isReleased !== true);
  if (withdrawn.length === 0) return [];
  return [
    msg`Students have these assignments, but the settings don't release them: ${withdrawn.join(', ')}. If the
        settings are an old copy, get the current ones. Otherwise, update the course: ${courseCommand(file)}`,
  ];
}
