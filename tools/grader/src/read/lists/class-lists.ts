import { msg, type Text } from '@lockstep/sentences';
import { knownPersonOf, personFinder } from './find-people.ts';
import { GradingError } from '../../formats/grading-error.ts';
import type { UsedList } from './list-doubts.ts';
import { isDated, openLists, parseList, readSectionLists } from './list-files.ts';
import { extensionOf, findInRoster, sameStudent, withList, type Roster } from './roster.ts';
import type { RosterEntry } from '../../formats/roster-entry.ts';
import { GITHUB, headerFor, REPOSITORY, STATUS, SUBMISSION_TAG } from './roster-columns.ts';
import { withSections } from './sections.ts';
import { isFromPlatform } from './unused-columns.ts';
import { worksheetLayout } from '../../platforms/moodle/worksheet.ts';
import type { GradingConfig } from '../../formats/schema.ts';
import { plainHeader, plainKey, type Table } from '../../formats/tables.ts';

/** A class, combined from all of its lists. */
export interface ClassLists {
  readonly roster: Roster;
  readonly lists: readonly UsedList[];
  readonly notes: readonly Text[];
  /** Lines that contradict each other, or that fit no single student. */
  readonly doubts: readonly Text[];
  /** The ids that only a typed list has. They are in the roster, because each may fit a submission. */
  readonly strangers: readonly string[];
  /** The ids that only the list of groups has. */
  readonly unknownMembers: readonly string[];
}

/**
 * Reads all lists under `roster` in `grading.yaml`, and combines them. Throws {@link GradingError}.
 *
 * @param shared in a term, how many of the lists serve all assignments.
 * @param leavers students who count as if the first list still had them.
 */
export function readClassLists(
  config: GradingConfig,
  folder: string,
  shared?: number,
  leavers: Roster = [],
): ClassLists {
  const { columns = {} } = config.roster ?? {};
  const files = openLists(config, folder, shared);
  let roster: Roster = [];
  const notes: Text[] = [];
  const doubts: Text[] = [];
  const used: UsedList[] = [];
  const typed: RosterEntry[] = [];
  const unknownMembers: string[] = [];
  for (const [i, opened] of files.students.entries()) {
    const { file, table, isClass } = opened;
    const list = parseList(opened, columns, i === 0);
    notes.push(...list.notes);
    doubts.push(...list.doubts);
    const dated = list.roster.find(isDated);
    const isAdded = table !== undefined && i > 0 && isSupplement(table, files.students[0]?.table);
    const onlyIn = isAdded ? 'supplement' : 'class list';
    const isTyped = isAdded && !isFromPlatform(table);
    // A list that adds nothing was named for a column that we don't know.
    const isForGrader = isTyped && (dated !== undefined || !list.roster.some((line) => addsTo(roster, line)));
    const kind = isForGrader ? 'exceptions' : 'class';
    used.push({ file, table, kind, columns: list.columns, isForOneAssignment: dated !== undefined });
    if (i === 0) {
      roster = [...list.roster, ...leavers];
      continue;
    }
    const lines = isClass && onlyIn === 'class list' ? withEarlierIds(list.roster, roster) : list.roster;
    notes.push(...compare(file, roster, lines));
    doubts.push(...doubtsOnReplaced(typed, lines, roster));
    if (isTyped) typed.push(...lines);
    const unknown = lines.filter((line) => sameStudent(roster, line) === undefined);
    if (!isClass) unknownMembers.push(...unknown.map(({ id }) => id));
    if (isClass) notes.push(...noteOnAdded(file, unknown, onlyIn === 'supplement'));
    else for (const line of unknown) doubts.push(...doubtOnMember(line, roster));
    // Canvas's group set repeats each student's sections, but teachers download it only once.
    const own = (isClass ? lines : lines.map((line) => forGroups(line, roster))).map(
      ({ sections, ...line }) => ({ ...line, ...(isClass && sections && { sections }), onlyIn }) as const,
    );
    roster = withList(roster, own, isClass);
  }
  const sections = readSectionLists(files.sections, columns);
  const whole = withSections(roster, sections.lines);
  return {
    roster: whole.roster,
    lists: [...used, ...sections.lists],
    notes,
    doubts: [...doubts, ...whole.doubts],
    strangers: roster.filter((one) => one.onlyIn === 'supplement' && isException(one)).map(({ id }) => id),
    unknownMembers,
  };
}

/** A list of groups may be an old class list. If a student's group is still the same, today's list has its time. */
function forGroups(line: RosterEntry, roster: Roster): RosterEntry {
  const today = sameStudent(roster, line);
  if (today?.handedIn === undefined || today.group !== line.group) return line;
  const { id, keys, rows, group } = line;
  return { id, keys, rows, ...(group !== undefined && { group }) };
}

/** True if a line gives a time, an extension or a group. */
export function isException(line: RosterEntry): boolean {
  return isDated(line) || (line.standingDays ?? line.group) !== undefined;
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

/** True for a list that the teacher typed, rather than a platform's export or the list of another section. */
function isSupplement(table: Table, first: Table | undefined): boolean {
  const { headers } = table;
  const titles = (all: readonly string[] = []): string => all.map(plainHeader).sort().join();
  const isExport =
    worksheetLayout(table) !== undefined ||
    headerFor(headers, [...STATUS, ...REPOSITORY, ...SUBMISSION_TAG, ...GITHUB.slice(0, 1)]) !== undefined;
  return !isExport && titles(headers) !== titles(first?.headers);
}

/** A typed time, extension or group adds no student. Its line must fit a submission, or else the grader stops. */
function noteOnAdded(file: string, unknown: Roster, isTyped: boolean): Text[] {
  const lines = unknown.filter((one) => !isTyped || !isException(one));
  if (lines.length === 0) return [];
  const names = lines.map(({ id, name }) => (name === undefined ? id : `${name} (${id})`));
  const who = `${names.slice(0, 5).join(', ')}${names.length > 5 ? ' …' : ''}`;
  return [msg`${file} names students who aren't in the earlier lists: ${who}. They are added to the class.`];
}

/** Without their line, a member of a group would get 0 for handing in nothing. */
function doubtOnMember({ id, name = id, group, place = '' }: RosterEntry, roster: Roster): Text[] {
  if (group === undefined) return [];
  const namesakes = roster.filter(({ keys }) => keys.has(plainKey(id)));
  if (namesakes.length > 1)
    return [
      msg`${place}: several students are called "${id}". Use one of their ids:
          ${namesakes.map((one) => one.id).join(', ')}.`,
    ];
  const meant = findInRoster(roster, [name]);
  const suggestion = meant === undefined ? '' : msg` Did you mean ${`${meant.name} (${meant.id})`}?`;
  return [
    msg`${place}: "${id}" isn't in the class list. If it's mistyped, correct it. If the student has left the
        class, remove the line.${suggestion}`,
  ];
}

/** A typed line may correct a platform's extension. But if it's replaced itself, it looks meant and has no effect. */
function doubtsOnReplaced(typed: Roster, list: Roster, roster: Roster): Text[] {
  return typed.flatMap((earlier) => {
    const own = sameStudent(roster, earlier);
    const differs = (line: RosterEntry, key: 'extraDays' | 'extendedTo'): boolean =>
      earlier[key] !== undefined && (line[key] ?? earlier[key]) !== earlier[key];
    const later = list.find(
      (line) =>
        (differs(line, 'extraDays') || differs(line, 'extendedTo')) && sameStudent(roster, line) === own,
    );
    if (own === undefined || later === undefined) return [];
    const [first = '', second = ''] = [earlier, later].map(extensionOf);
    return msg`${later.place ?? ''}: ${own.id} has two extensions (${first}, then ${second}). Keep only one.
        The other is in ${earlier.place ?? ''}.`;
  });
}

/** Reports the lines of a further list that replace an earlier list's extension. */
function compare(file: string, roster: Roster, list: Roster): Text[] {
  const notes: Text[] = [];
  const extensions = new Map<RosterEntry, string>();
  for (const line of list) {
    const own = sameStudent(roster, line);
    if (own === undefined) continue;
    const place = line.place ?? file;
    refuseOtherStudent(roster, place, own, [line.name, line.email]);
    const [before, now] = [extensions.get(own) ?? extensionOf(own), extensionOf(line)];
    if (now === undefined) continue;
    extensions.set(own, now);
    // A date and a number of days replace nothing. If that matters, the grade is held.
    const isSameKind = (own.extendedTo === undefined) === (line.extendedTo === undefined);
    if (before === undefined || before === now || !isSameKind) continue;
    notes.push(msg`${place}: ${own.id} has two extensions (${before}, then ${now}). The later line counts.`);
  }
  return notes;
}

/**
 * A mistyped id may be another student's id. Throws {@link GradingError} if the line's name or email shows that.
 */
export function refuseOtherStudent(
  roster: Roster,
  where: Text,
  own: RosterEntry,
  names: readonly (string | undefined)[],
): void {
  for (const name of names) {
    if (name === undefined || own.keys.has(plainKey(name))) continue;
    const other = findInRoster(roster, [name]);
    if (other !== undefined && other !== own)
      throw new GradingError(
        msg`${where}: the id belongs to ${own.name ?? own.id} (${own.id}), but ${name} has the id
            ${other.id}. Correct the line.`,
      );
  }
}
