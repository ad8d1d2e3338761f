/*
 * The term's late days. Each result records which days would save it points, so the balance can be worked out anew
 * from the first assignment on, whatever was graded last.
 */
import { msg, type Text } from '@lockstep/sentences';
import { sum } from '@lockstep/runs';
import { existsSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import type { Person } from '../../formats/submission.ts';
import { testIdsOf } from '../../formats/merge-rows.ts';
import { latePolicy, textOfPolicy } from '../../time/late.ts';
import { lateDayNeedsOf, spendDays, type LateDayNeed } from '../../time/term-needs.ts';
import type { Results, SubmissionResult } from '../../formats/results.ts';
import { readResults } from '../../formats/read-results.ts';
import { GradingError } from '../../formats/grading-error.ts';
import type { ReadConfig } from '../../settings/read-settings.ts';
import { findInRoster, type Roster } from './roster.ts';
import { plainKey } from '../../formats/tables.ts';

type Days = Person & { readonly days: number };

/** The late days that each student has for the whole term. */
export interface TermDays {
  /** Set if all these numbers are hours instead. */
  readonly unit?: 'hour';
  readonly days: number;
  /** The students who get more. */
  readonly extra?: readonly Days[];
  /** For each earlier assignment, the students who used some. */
  readonly used: readonly (readonly Days[])[];
  /** The folders of those assignments, relative to this grading's. */
  readonly earlier?: readonly string[];
  /** What the balance leaves out or assumes. */
  readonly notes?: readonly Text[];
  /** Reasons why the balance may be wrong for the whole class. */
  readonly doubts?: readonly Text[];
  /** The students whose grade in an earlier assignment is held, so that their balance isn't known. */
  readonly unsettled?: readonly Person[];
}

/** What {@link readTermDays} knows about the grading. */
export interface TermContext {
  readonly roster?: Roster;
  /** Recognizes this assignment's results, for a grading into a folder that isn't listed. */
  readonly isOwn?: (results: Results) => boolean;
  readonly isDryRun?: boolean | undefined;
}

/**
 * Works out how many late days the earlier assignments use. Throws {@link GradingError}.
 *
 * @param out this grading's folder. It and the later folders don't count, so a regrade gives the same points.
 */
export function readTermDays(
  read: ReadConfig,
  out?: string,
  context: TermContext = {},
): TermDays | undefined {
  const { termLateDays, termLateHours } = read.config;
  const days = termLateDays?.days ?? termLateHours?.hours;
  if (days === undefined) return undefined;
  const { extra = {} } = termLateDays ?? termLateHours ?? {};
  const own = read.assignment?.results;
  const {
    earlier,
    notes,
    doubts = [],
  } = placeInTerm(read.ignoresResults ? [] : foldersOf(read), resolve(out ?? '.'), context, own);
  const people = Object.entries(extra).map(([key, more]) => {
    const { id = key, email = key.includes('@') ? key : undefined } =
      findInRoster(context.roster ?? [], [key]) ?? {};
    return { id, ...(email !== undefined && { email }), days: more };
  });
  let term: TermDays = { days, extra: people, used: [], ...(termLateHours && { unit: 'hour' }) };
  const unsettled: Person[] = [];
  for (const folder of earlier) {
    const results = resultsIn(folder);
    const { name, dueMs } = read.assignments?.find((one) => one.results === folder) ?? {};
    if (results === undefined && name !== undefined)
      throw new GradingError(
        msg`The term's allowance for late work depends on ${name}. Grade it first, into
            ${displayPath(folder)}.`,
      );
    if (results === undefined)
      throw new GradingError(
        msg`termLateDays: can't read the results in ${folder}. Grade the assignments in the listed order,
            each with its folder as --out.`,
      );
    refuseOtherUnit(results, term, folder);
    const mayBeLate = ({ late, handedInAt = '' }: SubmissionResult): boolean =>
      dueMs !== undefined && (late !== undefined || Date.parse(handedInAt) > dueMs);
    if (results.submissions.some(mayBeLate) && results.labs.some((lab) => hasOtherPolicy(lab, read, folder)))
      throw new GradingError(otherPolicyNote(folder));
    for (const { student, row } of everybodyIn(results)) if (isOpen(row)) unsettled.push(student);
    term = withAssignment(term, results);
  }
  return {
    ...term,
    notes,
    doubts,
    unsettled,
    earlier: earlier.map((path) =>
      relative(out ?? '.', path)
        .split(sep)
        .join('/'),
    ),
  };
}

/** Stored days can't be converted into hours. */
function refuseOtherUnit(results: Results, { unit }: TermDays, folder: string): void {
  if (results.termLateDays?.unit !== unit && results.submissions.some(({ late }) => late !== undefined))
    throw new GradingError(otherPolicyNote(folder));
}

/** Asks for a regrade of results whose late days are out of date. */
function otherPolicyNote(folder: string): Text {
  return msg`${displayPath(folder)} has another due date or late penalty than the settings. Grade it again.`;
}

/** Lists the folders that the settings name for the results of the term, in order. */
export function foldersOf({ config, folder, assignments }: ReadConfig): string[] {
  if (assignments !== undefined) return assignments.map(({ results }) => results);
  const paths = (config.termLateDays ?? config.termLateHours)?.results ?? [];
  return [...new Set(paths.map((path) => resolve(folder, path.replace(/results\.json$/, ''))))];
}

function placeInTerm(
  folders: readonly string[],
  out: string,
  { isOwn, isDryRun }: TermContext,
  own: string | undefined,
): { earlier: readonly string[]; notes: Text[]; doubts?: Text[] } {
  const before = (folder: string): string[] => folders.slice(0, folders.indexOf(folder));
  if (folders.includes(out) || folders.length === 0) return { earlier: before(out), notes: [] };
  const all = folders.map((folder) => ({ folder, results: resultsIn(folder) }));
  const { folder } =
    all.find((one) => one.folder === own) ??
    all.find(({ results }) => results !== undefined && isOwn?.(results) === true) ??
    all.find(({ results }) => results === undefined && isDryRun === true) ??
    {};
  if (folder === undefined)
    return {
      earlier: folders,
      notes: [],
      doubts: [
        msg`termLateDays doesn't list ${displayPath(out)}, so the late days before and after this assignment
            are unknown. Add that folder under "results", or name one of the listed folders with --out.`,
      ],
    };
  return {
    earlier: before(folder),
    notes: [
      msg`For late days, this is the assignment of ${displayPath(folder)}. Only results in that folder count
          for later ones.`,
      ...(existsSync(join(folder, 'replacements'))
        ? [msg`The corrected submissions in ${displayPath(folder)} don't apply here.`]
        : []),
    ],
  };
}

/** Reads a folder's results, if it has valid ones. */
export function resultsIn(folder: string): Results | undefined {
  return readResults(join(folder, 'results.json'));
}

/** A path as messages print it. */
export function displayPath(folder: string): string {
  return relative(process.cwd(), folder) || '.';
}

/** Lists each student with the row that has their points. */
export function studentsOf({
  submissions,
}: Pick<Results, 'submissions'>): { student: Person; row: SubmissionResult }[] {
  return submissions
    .flatMap((row): SubmissionResult[] => row.members ?? [row])
    .flatMap((row) => (row.students ?? [{ id: row.name }]).map((student) => ({ student, row })));
}

/** A student who has left may return, so their days stay spent. */
function everybodyIn({ submissions, leavers = [] }: Results): ReturnType<typeof studentsOf> {
  return studentsOf({ submissions: [...submissions, ...leavers] });
}

function isOpen({ holds = [] }: SubmissionResult): boolean {
  return holds.some(({ reason }) => reason !== 'excused');
}

function usedBy(term: TermDays, student: Person, needs: readonly LateDayNeed[]): number {
  return sum([...spendDays(needs, daysLeft(term, student)).values()]);
}

/** While a grade is held, the work that was settled keeps its days. */
function countingNeeds(row: SubmissionResult): readonly LateDayNeed[] {
  const { settledWork } = row;
  return settledWork !== undefined && isOpen(row) ? (settledWork.needs ?? []) : lateDayNeedsOf(row);
}

function withAssignment(term: TermDays, results: Results): TermDays {
  const used = everybodyIn(results).map(({ student, row }) => ({
    ...student,
    days: usedBy(term, student, countingNeeds(row)),
  }));
  return { ...term, used: [...term.used, used.filter(({ days }) => days > 0)] };
}

/** Moodle numbers its participants anew for each assignment, so an email takes precedence over an id. */
export function isSamePerson(one: Person, other: Person): boolean {
  if (one.email !== undefined && other.email !== undefined)
    return plainKey(one.email) === plainKey(other.email);
  return plainKey(one.id) === plainKey(other.id);
}

/** Returns the late days that a student has left before this assignment. */
export function daysLeft({ days, extra = [], used }: TermDays, student: Person): number {
  const own = (all: readonly Days[]): number =>
    Math.max(0, ...all.flatMap((one) => (isSamePerson(one, student) ? one.days : [])));
  return Math.max(0, days + own(extra) - sum(used.map(own)));
}

/** Compares results with the balance before them. Names whose penalty is wrong, and whose days left are. */
function outdatedIn(results: Results, term: TermDays): { points: string[]; left: string[] } {
  const [points, left] = [new Set<string>(), new Set<string>()];
  for (const { student, row } of studentsOf(results)) {
    const used = usedBy(term, student, lateDayNeedsOf(row));
    const stated = row.termLateDays?.left[student.id];
    const who = student.name === undefined ? student.id : `${student.name} (${student.id})`;
    if (used !== (row.late?.termDays ?? 0)) points.add(who);
    else if (stated !== undefined && stated !== daysLeft(term, student) - used) left.add(who);
  }
  return { points: [...points], left: [...left] };
}

function outdatedNote(folder: string, { termLateDays }: Results, students: readonly string[]): Text {
  const who = students.join(', ');
  return termLateDays?.unit
    ? msg`The late hours in ${displayPath(folder)} are out of date for ${who}. Grade that assignment again.`
    : msg`The late days in ${displayPath(folder)} are out of date for ${who}. Grade that assignment again.`;
}

/** Notices an assignment that was also graded into another assignment's folder. */
function notesOnRepeats(folders: readonly string[]): Text[] {
  const seen = new Map<string, string>();
  for (const folder of folders) {
    const results = resultsIn(folder);
    if (results === undefined) continue;
    const tests = testIdsOf(results);
    for (const { student, row } of studentsOf(results).filter((one) => one.row.late !== undefined)) {
      const work = JSON.stringify([results.assignment, tests, student.id, row.handedInAt, row.late?.days]);
      const first = seen.getOrInsert(work, folder);
      if (first !== folder)
        return [
          msg`${displayPath(first)} and ${displayPath(folder)} have the same late work, so it uses late days
              twice. Grade each assignment into its own folder.`,
        ];
    }
  }
  return [];
}

/** Only a lab's or an assignment's own policy can be compared. Teachers edit the shared one from week to week. */
function hasOtherPolicy(
  { id, latePolicy: stored }: Results['labs'][number],
  { config, assignments }: ReadConfig,
  folder: string,
): boolean {
  const assignment = assignments?.find(({ results }) => results === folder);
  const [own, zone] = assignment ? [assignment.config.late] : [config.labs?.[id]?.late, config.late?.zone];
  const policy = own && latePolicy({ ...(zone !== undefined && { zone }), ...own });
  return policy !== undefined && stored !== undefined && stored !== textOfPolicy(policy);
}

/** Names the term's results that no longer agree with the assignments before them, or with the settings. */
export function notesOnOutdatedTerm(read: ReadConfig, { days, extra = [] }: TermDays): Text[] {
  let term: TermDays = { days, extra, used: [] };
  const notes = notesOnRepeats(foldersOf(read));
  for (const folder of foldersOf(read)) {
    const results = resultsIn(folder);
    if (results === undefined) break;
    const { points, left } = outdatedIn(results, term);
    if (points.length + left.length > 0) notes.push(outdatedNote(folder, results, [...points, ...left]));
    if (results.labs.some((lab) => hasOtherPolicy(lab, read, folder))) notes.push(otherPolicyNote(folder));
    term = withAssignment(term, results);
  }
  return notes;
}

/** Checks results against the earlier assignments. Throws {@link GradingError} if any late days are wrong. */
export function checkTermDays(results: Results, folder: string): Text[] {
  if (results.termLateDays === undefined) return [];
  const { earlier, ...allowance } = results.termLateDays;
  let term: TermDays = { ...allowance, used: [] };
  const paths = earlier.map((one) => resolve(folder, one));
  for (const path of paths) {
    const before = resultsIn(path);
    if (before === undefined)
      return [msg`Can't read the results in ${displayPath(path)}, so the late days weren't checked.`];
    refuseOtherUnit(before, term, folder);
    term = withAssignment(term, before);
  }
  const { points, left } = outdatedIn(results, term);
  if (points.length + left.length > 0)
    throw new GradingError(outdatedNote(folder, results, [...points, ...left]));
  const [repeat] = notesOnRepeats([...paths, resolve(folder)]);
  if (repeat !== undefined) throw new GradingError(repeat);
  return [];
}
