import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { knownPersonOf, personFinder } from './find-people.ts';
import { BadGrading } from '../formats/bad-grading.ts';
import type { UsedList } from './list-doubts.ts';
import {
  extensionOf,
  findInRoster,
  ownHeader,
  parseRoster,
  readRosterTable,
  sameStudent,
  withList,
  type Roster,
  type RosterEntry,
} from './roster.ts';
import { GITHUB, headerFor, REPOSITORY, STATUS, SUBMISSION_TAG } from './roster-columns.ts';
import { isFromPlatform } from './unused-columns.ts';
import { worksheetLayout } from '../formats/moodle-worksheet.ts';
import type { GradingConfig, RosterColumns } from '../formats/schema.ts';
import { plainHeader, plainKey, type Table } from '../formats/tables.ts';

interface List {
  readonly file: string;
  readonly table: Table;
}

/** A class, combined from all of its lists. */
export interface ClassLists {
  readonly roster: Roster;
  readonly lists: readonly UsedList[];
  readonly notes: readonly string[];
  /** Lines that contradict each other, or that fit no single student. */
  readonly doubts: readonly string[];
  /** The ids that only a typed list has. They are in the roster, because each may fit a submission. */
  readonly strangers: readonly string[];
  /** The ids that only the list of groups has. */
  readonly unknownMembers: readonly string[];
}

/**
 * Reads all lists under `roster` in `grading.yaml`, and combines them. Throws {@link BadGrading}.
 *
 * @param shared how many of the lists serve all assignments of a term.
 * @param leavers students who count as if the first list still had them.
 */
export function readClassLists(
  { roster: config, encoding }: GradingConfig,
  folder: string,
  shared = 0,
  leavers: Roster = [],
): ClassLists {
  if (config === undefined)
    return { roster: [], lists: [], notes: [], doubts: [], strangers: [], unknownMembers: [] };
  const { columns = {} } = config;
  const names = [config.file].flat();
  const lists = [...names, ...(config.groups === undefined ? [] : [config.groups])].map((name): List => {
    const file = resolve(folder, name);
    if (names.indexOf(name) >= Math.max(1, shared) && !existsSync(file))
      throw new BadGrading(
        `There is no file ${file}. A new list of times and extensions begins with "id,handed in,extra days".`,
      );
    return { file, table: readRosterTable(file, columns, encoding) };
  });
  refuseUnknownColumns(lists, columns);
  let roster: Roster = [];
  const notes: string[] = [];
  const doubts: string[] = [];
  const used: UsedList[] = [];
  const typed: RosterEntry[] = [];
  const unknownMembers: string[] = [];
  for (const [i, { file, table }] of lists.entries()) {
    const list = parseRoster(file, table, columns, i === 0);
    notes.push(...list.notes);
    doubts.push(...list.doubts);
    const dated = list.roster.find((entry) => (extensionOf(entry) ?? entry.handedIn) !== undefined);
    if (i < shared && dated !== undefined) throw sharedTimeError({ file, table }, dated);
    const onlyIn = isSupplement(table, lists[0]?.table) ? 'supplement' : 'class list';
    const isTyped = onlyIn === 'supplement' && !isFromPlatform(table);
    // A list that adds nothing was named for a column that we don't know.
    const isForGrader = isTyped && (dated !== undefined || !list.roster.some((line) => addsTo(roster, line)));
    used.push({
      file,
      table,
      kind: isForGrader ? 'exceptions' : 'class',
      columns: list.columns,
      isForOneAssignment: dated !== undefined,
    });
    if (i === 0) {
      roster = [...list.roster, ...leavers];
      continue;
    }
    const isClass = i < names.length;
    const lines = isClass && onlyIn === 'class list' ? withEarlierIds(list.roster, roster) : list.roster;
    notes.push(...compare(file, roster, lines));
    doubts.push(...doubtsOnReplaced(typed, lines, roster));
    if (isTyped) typed.push(...lines);
    const unknown = lines.filter((line) => sameStudent(roster, line) === undefined);
    if (!isClass) unknownMembers.push(...unknown.map(({ id }) => id));
    if (isClass) notes.push(...noteOnAdded(file, unknown, onlyIn === 'supplement'));
    else for (const line of unknown) doubts.push(...doubtOnMember(line, roster));
    roster = withList(
      roster,
      lines.map((entry) => ({ ...entry, onlyIn })),
      isClass,
    );
  }
  const strangers = roster
    .filter((one) => one.onlyIn === 'supplement' && isException(one))
    .map(({ id }) => id);
  return { roster, lists: used, notes, doubts, strangers, unknownMembers };
}

function sharedTimeError({ file, table }: List, { place }: RosterEntry): BadGrading {
  return new BadGrading(
    worksheetLayout(table) === undefined
      ? `${place}: this time or extension would apply to every assignment. Move it to a list under the ` +
          `assignment's own "roster".`
      : `${file} is the worksheet of one assignment. Name it under that assignment's own "roster" instead.`,
  );
}

/** True if a line gives a time, an extension or a group. */
function isException(line: RosterEntry): boolean {
  return (extensionOf(line) ?? line.handedIn ?? line.group) !== undefined;
}

/** True if a line gives the class a student, an id or a group. */
function addsTo(roster: Roster, line: RosterEntry): boolean {
  const own = sameStudent(roster, line);
  if (own === undefined || line.group !== undefined) return true;
  return [...line.keys].some((key) => !own.keys.has(key) && key !== plainKey(line.name ?? ''));
}

/** Two platforms may know a student by different kinds of id, such as a login and an email. */
function withEarlierIds(list: Roster, roster: Roster): Roster {
  const find = personFinder(roster, list.map(knownPersonOf));
  return list.map((line) => {
    const own = sameStudent(roster, line) ?? find(knownPersonOf(line));
    return own === undefined ? line : { ...line, keys: new Set([...line.keys, plainKey(own.id)]) };
  });
}

function refuseUnknownColumns(lists: readonly List[], columns: RosterColumns): void {
  const unknown = Object.values(columns)
    .flat()
    .find((own) => lists.every(({ table }) => ownHeader(table.headers, own) === undefined));
  if (unknown === undefined) return;
  throw new BadGrading(
    lists
      .map(({ file, table }) => `${file} has no column "${unknown}"; it has ${table.headers.join(', ')}.`)
      .join(' '),
  );
}

/** True for a list that the teacher typed, rather than a platform's export or the list of another section. */
function isSupplement(table: Table, first: Table | undefined): boolean {
  const { headers } = table;
  const titles = (all: readonly string[] = []): string => all.map(plainHeader).sort().join();
  const isExport =
    worksheetLayout(table) !== undefined ||
    headerFor(headers, [...STATUS, ...REPOSITORY, ...SUBMISSION_TAG, ...GITHUB.slice(0, 1)]) !== undefined;
  return !isExport && titles(headers) !== titles(first?.headers);
}

/** A typed time, extension or group adds nobody. Its line must fit a submission, or else the grader stops. */
function noteOnAdded(file: string, unknown: Roster, isTyped: boolean): string[] {
  const lines = unknown.filter((one) => !isTyped || !isException(one));
  if (lines.length === 0) return [];
  const names = lines.map(({ id, name }) => (name === undefined ? id : `${name} (${id})`));
  const who = `${names.slice(0, 5).join(', ')}${names.length > 5 ? ' …' : ''}`;
  return [`${file} names students who aren't in the earlier lists: ${who}. They are added to the class.`];
}

/** Without their line, a member of a group would get 0 for handing in nothing. */
function doubtOnMember({ id, name = id, group, place }: RosterEntry, roster: Roster): string[] {
  if (group === undefined) return [];
  const namesakes = roster.filter(({ keys }) => keys.has(plainKey(id)));
  if (namesakes.length > 1)
    return [
      `${place}: several students are called "${id}". Use one of their ids: ` +
        `${namesakes.map((one) => one.id).join(', ')}.`,
    ];
  const meant = findInRoster(roster, [name]);
  return [
    `${place}: "${id}" isn't in the class list. If it's mistyped, correct it. If the student has left the class, ` +
      `remove the line.${meant === undefined ? '' : ` Did you mean ${meant.name} (${meant.id})?`}`,
  ];
}

/** A typed line may correct a platform's extension. But if it's replaced itself, it looks meant and has no effect. */
function doubtsOnReplaced(typed: Roster, list: Roster, roster: Roster): string[] {
  return typed.flatMap((earlier) => {
    const own = sameStudent(roster, earlier);
    const differs = (line: RosterEntry, key: 'extraDays' | 'extendedTo'): boolean =>
      earlier[key] !== undefined && (line[key] ?? earlier[key]) !== earlier[key];
    const later = list.find(
      (line) =>
        (differs(line, 'extraDays') || differs(line, 'extendedTo')) && sameStudent(roster, line) === own,
    );
    if (own === undefined || later === undefined) return [];
    return (
      `${later.place}: ${own.id} has two extensions (${extensionOf(earlier)}, then ${extensionOf(later)}). ` +
      `Keep only one. The other is in ${earlier.place}.`
    );
  });
}

/** Reports the lines of a further list that replace an earlier list's extension. */
function compare(file: string, roster: Roster, list: Roster): string[] {
  const notes: string[] = [];
  const extensions = new Map<RosterEntry, string>();
  for (const line of list) {
    const own = sameStudent(roster, line);
    if (own === undefined) continue;
    refuseOtherStudent(roster, line.place ?? file, own, [line.name, line.email]);
    const [before, now] = [extensions.get(own) ?? extensionOf(own), extensionOf(line)];
    if (now === undefined) continue;
    extensions.set(own, now);
    if (before === undefined || before === now) continue;
    const isAdded = (own.extendedTo === undefined) !== (line.extendedTo === undefined);
    const outcome = isAdded ? 'The days are added to the date.' : 'The later line counts.';
    notes.push(`${line.place}: ${own.id} has two extensions (${before}, then ${now}). ${outcome}`);
  }
  return notes;
}

/**
 * A mistyped id may be another student's id. Throws {@link BadGrading} if the line's name or email shows that.
 */
export function refuseOtherStudent(
  roster: Roster,
  where: string,
  own: RosterEntry,
  names: readonly (string | undefined)[],
): void {
  for (const name of names) {
    const other =
      name === undefined || own.keys.has(plainKey(name)) ? undefined : findInRoster(roster, [name]);
    if (other !== undefined && other !== own)
      throw new BadGrading(
        `${where}: the id belongs to ${own.name ?? own.id} (${own.id}), but ${name} has the id ${other.id}. ` +
          'Correct the line.',
      );
  }
}
