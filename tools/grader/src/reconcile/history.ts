/* Results, corrections and late days are stored under names. These checks find signs that a grading would lose them. */
import { msg, type Text } from '@lockstep/sentences';
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { MatchedClass } from './match.ts';
import { readRecords } from '../read/download/replacements.ts';
import type { RosterEntry } from '../formats/roster-entry.ts';
import { listOf } from '../platforms/platforms.ts';
import type { Person } from '../formats/submission.ts';
import { dueInText } from '../time/late.ts';
import type { Results } from '../formats/results.ts';
import { findAssignment, type Assignment } from '../settings/assignments.ts';
import { GradingError } from '../formats/grading-error.ts';
import type { Grading } from '../read/grading.ts';
import { readGradingConfig, type ReadConfig } from '../settings/read-settings.ts';
import { plainKey } from '../formats/tables.ts';
import { isSamePerson, resultsIn, displayPath, studentsOf } from '../read/lists/term-days.ts';
import { filesIn } from '../settings/files-in.ts';

/** Checks for results that matter to this grading, but are in a folder that no assignment has. */
export function doubtsOnLostResults(
  { assignment, assignments = [], config, folder }: ReadConfig,
  out: string,
): Text[] {
  if (assignment === undefined) return [];
  const doubts: Text[] = [];
  const owned = assignments.map(({ results }) => results);
  const places = [...new Set([join(folder, 'results'), ...owned.map(dirname)])].filter(isFolder);
  const taken = [...owned, out].filter(isFolder).map((path) => realpathSync.native(path));
  for (const path of places.flatMap((place) => readdirSync(place).map((name) => join(place, name)))) {
    const results =
      isFolder(path) && !taken.includes(realpathSync.native(path)) ? resultsIn(path) : undefined;
    if (results?.assignment === undefined) continue;
    const sharesAllowance = results.termLateDays && (config.termLateDays ?? config.termLateHours);
    if (!sharesAllowance && results.labs.every(({ id }) => id !== assignment.lab)) continue;
    const owner = findAssignment(assignments, results.assignment);
    // A teacher may keep a copy or a trial under another name.
    if (owner && (existsSync(join(owner.results, 'results.json')) || !hasCorrections(path))) continue;
    if (owner && resolve(out) !== assignment.results) continue;
    // A template or last year's settings may have the same names, but they have other dates.
    const { dueMs } = dueInText(results.labs[0]?.latePolicy) ?? {};
    if (
      neighborsOf(assignments, folder).some(
        (one) => one.results === path && one.dueMs === (dueMs ?? one.dueMs),
      )
    )
      continue;
    const doubt = msg`${displayPath(path)} has the results of ${results.assignment}, but no assignment uses that folder.
          To keep its corrections and late work, add "results: ${relative(folder, path)}" to the assignment that
          it belongs to. If it no longer counts, move it out of ${displayPath(dirname(path))}.`;
    doubts.push(doubt);
  }
  return doubts;
}

/** Lists the assignments of the folder's other settings. An old copy of ours would hide a renaming, so it's skipped. */
function neighborsOf(ours: readonly Assignment[], folder: string): Assignment[] {
  const workOf = ({ dueMs, config }: Assignment): unknown => [
    dueMs,
    config.labs,
    [config.roster?.file].flat()[0],
  ];
  const isOurs = (one: Assignment): boolean =>
    ours.some((own) => own.results === one.results || isDeepStrictEqual(workOf(own), workOf(one)));
  return filesIn(folder, /\.ya?ml$/i).flatMap((name) => {
    try {
      const { assignments = [] } = readGradingConfig(join(folder, name));
      return assignments.some(isOurs) ? [] : assignments;
    } catch (error) {
      if (error instanceof GradingError) return [];
      throw error;
    }
  });
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function hasCorrections(folder: string): boolean {
  return readRecords(join(folder, 'replacements')).length > 0;
}

/** Compares two students whose id or email may have changed. Returns `undefined` if there is no way to know. */
function areAlike(one: Person, other: Person): boolean | undefined {
  if (isSamePerson(one, other)) return true;
  if (one.name !== undefined && other.name !== undefined) return plainKey(one.name) === plainKey(other.name);
  return plainKey(one.id) === plainKey(other.id) ? true : undefined;
}

/** True if a student has only an id that the platform gives anew for each assignment. */
function hasNoLastingId({ id, email, listedId }: RosterEntry): boolean {
  if (email !== undefined || listedId === undefined) return false;
  return listOf(listedId.platform).participantIn?.(id) === listedId.id;
}

/** Checks for students whose late days can't be found, because their ids have changed. */
export function doubtsOnLostDays({ termDays, roster }: Grading, matched: MatchedClass, out: string): Text[] {
  if (termDays?.used.some((students) => students.length > 0) && roster.some(hasNoLastingId))
    return [
      "The worksheet has no emails, and its ids differ in each assignment, so the term's late days can't be " +
        'counted. Have Moodle show emails, or name a list with ids and names first under "roster". Then grade the ' +
        'earlier assignments again.',
    ];
  const doubts: Text[] = [];
  const people = peopleIn(matched);
  const missingFrom = (all: readonly Person[]) => (one: Person) => !all.some((own) => isSamePerson(one, own));
  for (const [i, earlier] of (termDays?.earlier ?? []).entries()) {
    const gone = termDays?.used[i]?.filter(missingFrom(people)) ?? [];
    const results = gone.length > 0 ? resultsIn(resolve(out, earlier)) : undefined;
    if (results === undefined) continue;
    const added = people.filter(missingFrom(studentsOf(results).map(({ student }) => student)));
    for (const old of gone) {
      const now = added.find((one) => areAlike(old, one));
      if (now === undefined) continue;
      const doubt = msg`${labelOf(old)} used late days or hours in ${displayPath(resolve(out, earlier))}, but isn't in
            this class, and ${labelOf(now)} is new. If they are the same student, keep the earlier id and email
            in the roster, and put the new one into a column "login". Otherwise, list both students.`;
      doubts.push(doubt);
    }
  }
  return doubts;
}

function labelOf({ id, email = id }: Person): string {
  return email === id ? id : `${id} (${email})`;
}

/** Checks for a corrected submission that is gone, while a new one may be the same under another name. */
export function doubtsOnLostCorrections(
  { plans }: Grading,
  { identities }: MatchedClass,
  folder: { readonly replacements: string; readonly results: Results | undefined },
): Text[] {
  const doubts: Text[] = [];
  const rows = folder.results?.submissions ?? [];
  const hadWork = (name: string): boolean =>
    rows.some(
      (row) => row.name === name && row.labs.some(({ hash, status }) => hash ?? status === 'refused'),
    );
  const added = [...identities].filter(([{ name }]) => !hadWork(name));
  for (const { name, labs, folder: own } of readRecords(folder.replacements)) {
    const row = rows.find((one) => one.name === name);
    const isFound = identities.keys().some((one) => one.name === name);
    if (row === undefined || isFound || !plans.some(({ lab }) => labs.includes(lab.id))) continue;
    const authors = row.students ?? [{ id: name }];
    const find = (answer: true | undefined): string | undefined =>
      added.find(([{ name: id }, { students }]) =>
        (students.length > 0 ? students : [{ id }]).some((one) =>
          authors.some((old) => areAlike(old, one) === answer),
        ),
      )?.[0].name;
    const now = find(true) ?? find(undefined);
    if (now === undefined) continue;
    const doubt = msg`The correction in ${displayPath(join(folder.replacements, own))} is for the submission ${name},
          which is gone, and ${now} is new. Move that folder out of the results, and grade the class again. If
          the correction still counts, then grade the moved folder with --student.`;
    doubts.push(doubt);
  }
  return doubts;
}

/** Lists a class's students, with or without a submission. */
function peopleIn({ identities, absent }: MatchedClass): Person[] {
  return [
    ...[...identities].flatMap(([{ name }, { students }]) =>
      students.length > 0 ? students : [{ id: name }],
    ),
    ...absent.flatMap(({ identity }) => identity.students),
  ];
}

/** Checks for extra late days that fit no student. Without a roster, the student may only have handed in nothing. */
export function doubtOnExtraDays({ termDays, roster, leavers = [] }: Grading, matched: MatchedClass): Text[] {
  const people = [...peopleIn(matched), ...leavers];
  const unknown = (termDays?.extra ?? []).filter((one) => !people.some((own) => isSamePerson(one, own)));
  if (unknown.length === 0) return [];
  const who = unknown.map(({ id }) => id).join(', ');
  return [
    roster.length > 0
      ? msg`termLateDays gives extra days to students who aren't in this class: ${who}. Correct or remove their
          ids.`
      : msg`termLateDays gives extra days to students without a submission: ${who}. Correct their ids, or add a
          roster.`,
  ];
}
