import { msg, type Text } from '@lockstep/sentences';
import type { Extension, RosterEntry } from '../../formats/roster-entry.ts';
import { parseDateTime, withPlainDates } from '../../time/date-times.ts';
import { participantNumber, worksheetLayout } from '../../platforms/moodle/worksheet.ts';
import { claimsInLine } from '../../platforms/platforms.ts';
import { presenceIn, presenceInColumns } from '../../platforms/presence.ts';
import * as usual from './roster-columns.ts';
import type { RosterColumns } from '../../formats/schema.ts';
import { GradingError } from '../../formats/grading-error.ts';
import {
  adviceOnAmount,
  parseAmount,
  placeOfRow,
  plainKey,
  plainNumber,
  readTable,
  type Table,
  type TableRow,
} from '../../formats/tables.ts';

/** The students of a class. */
export type Roster = readonly RosterEntry[];

/** A parsed class list. */
export interface ReadRoster {
  readonly roster: Roster;
  /** Notes for the teacher about skipped rows, and about the line that counts. */
  readonly notes: readonly Text[];
  /** Lines that contradict each other. */
  readonly doubts: readonly Text[];
  /** The headers of the columns that were read. */
  readonly columns: readonly string[];
}

/** Roles that mark a row as staff. */
const STAFF =
  /^(instructor|teacher|professor|ta|hta|teaching assistant|head ta|reader|grader|designer|observer)$/i;

/** Reads the class list. Throws {@link GradingError}. */
export function readRoster(file: string, columns: RosterColumns = {}, encoding?: string): ReadRoster {
  return parseRoster(file, readRosterTable(file, columns, encoding), columns, true);
}

/** Reads a list of students without interpreting its cells. Throws {@link GradingError}. */
export function readRosterTable(file: string, columns: RosterColumns, encoding: string | undefined): Table {
  return readTable(file, { known: [...usual.ROSTER_HEADERS, ...Object.values(columns).flat()], encoding });
}

/**
 * Finds the students in a list. Throws {@link GradingError}.
 *
 * @param isFirst false for a further list, which may be empty, and may identify students by name.
 */
export function parseRoster(
  file: string,
  table: Table,
  columns: RosterColumns,
  isFirst: boolean,
): ReadRoster {
  const at = placesIn(file, table, columns, isFirst);
  const { keys, ...places } = at;
  const notes: Text[] = [];
  const doubts: Text[] = [];
  const entries = new Map<string, RosterEntry>();
  const left: string[] = [];
  const lines = withResolvedDates(table.rows, [at.handedIn, at.extraDays, at.extendedTo, at.dueDate]);
  const rows = lines.flatMap((line, i) => rowsOfMembers(line, at).map((row) => [i, row] as const));
  for (const [i, row] of rows) {
    const where = placeOfRow(file, table, i);
    const name = nameOf(row, at);
    if (isNoStudent(row, name, at)) {
      refuseNameless(where, row, name, at);
      // Canvas writes a line with the points possible under the header.
      if (!/points possible/i.test(name) && name !== '') left.push(name);
      continue;
    }
    const entry = entryOf(where, row, at, i);
    if (entry === undefined) continue;
    // `ANN` and `ann` are one student, unless their names differ.
    const alike = entries.get(plainKey(entry.id));
    const isOther = alike !== undefined && alike.id !== entry.id && alike.name !== entry.name;
    const key = isOther ? `\0${entry.id}` : plainKey(entry.id);
    const before = entries.get(key);
    if (before !== undefined) {
      notes.push(...noteOnTwoTimes(where, before, entry));
      doubts.push(...conflicts(where, before, entry));
    }
    entries.set(key, before === undefined ? entry : merged(where, before, entry));
  }
  // An empty roster would silently turn off the checks for missing and late work.
  const [header, skipped] = [table.titles.join(', '), left.join(', ')];
  if (entries.size === 0 && isFirst)
    throw new GradingError(
      left.length === 0
        ? msg`${file} has no students under its header (${header}).`
        : msg`${file} has no students under its header (${header}); skipped as non-students: ${skipped}.`,
    );
  if (left.length > 0) notes.push(msg`${file}: skipped as non-students: ${skipped}.`);
  const read = [...keys, ...Object.values(places)].filter((header) => header !== undefined);
  return { roster: [...entries.values()], notes, doubts, columns: read };
}

/** Resolves ambiguous dates, using the other dates in the same column. */
export function withResolvedDates(
  rows: readonly TableRow[],
  columns: readonly (string | undefined)[],
): TableRow[] {
  const resolved = columns
    .filter((header) => header !== undefined)
    .map((header) => [header, withPlainDates(rows.map((row) => cell(row, header)))] as const);
  return rows.map((row, i) => ({
    ...row,
    ...Object.fromEntries(resolved.map(([header, dates]) => [header, dates[i] ?? ''])),
  }));
}

interface Places {
  readonly id: string | undefined;
  readonly email: string | undefined;
  readonly name: string | undefined;
  readonly first: string | undefined;
  readonly last: string | undefined;
  readonly handedIn: string | undefined;
  readonly extraDays: string | undefined;
  readonly extendedTo: string | undefined;
  readonly dueDate: string | undefined;
  readonly standingDays: string | undefined;
  readonly section: string | undefined;
  readonly group: string | undefined;
  readonly role: string | undefined;
  readonly status: string | undefined;
  readonly lateness: string | undefined;
  readonly github: string | undefined;
  readonly repository: string | undefined;
  readonly submissionTag: string | undefined;
  /** Moodle's id, such as `Participant 12345`. Its file names have only the number. */
  readonly participant: string | undefined;
  readonly submissionId: string | undefined;
  /** All columns that identify a student. */
  readonly keys: readonly string[];
}

function placesIn(file: string, table: Table, columns: RosterColumns, isFirst: boolean): Places {
  const { headers } = table;
  const sheet = worksheetLayout(table);
  const find = (names: readonly string[], own?: RosterColumns['id']): string | undefined =>
    ownHeader(headers, own) ?? usual.headerFor(headers, names);
  // If there is a `name` column, the `student` column holds the id, as it does in our own files.
  const student = usual.headerFor(headers, ['name']) === undefined ? undefined : find(['student']);
  const email = find(usual.EMAIL, columns.email) ?? sheet?.email;
  const name = find(usual.NAME, columns.name) ?? sheet?.name;
  const id =
    find(usual.ID, columns.id) ?? sheet?.id ?? student ?? (isFirst || email !== undefined ? undefined : name);
  if (id === undefined && email === undefined) {
    throw new GradingError(
      msg`${file} has no id column; it has ${headers.join(', ') || 'no header'}. Add a header line, or name
          the id column in grading.yaml under roster: columns: id.`,
    );
  }
  const isKey = (header: string): boolean =>
    [id, email, sheet?.id].includes(header) || usual.headerFor([header], usual.ID) !== undefined;
  return {
    id,
    email,
    name: name === id && !isFirst ? undefined : name,
    first: find(usual.FIRST),
    last: find(usual.LAST),
    handedIn: find(usual.HANDED_IN, columns.handedIn) ?? sheet?.handedIn,
    extraDays: find(usual.EXTRA_DAYS, columns.extraDays),
    extendedTo: ownHeader(headers, columns.extraDays) === undefined ? find(usual.EXTENDED_TO) : undefined,
    dueDate: find(usual.DUE_DATE) ?? sheet?.dueDate,
    standingDays: find(usual.STANDING),
    section: find(usual.SECTION),
    group: find(usual.GROUP, columns.group),
    role: find(usual.ROLE),
    status: find(usual.STATUS) ?? sheet?.status ?? statusAmong(sheet?.unclear ?? [], table),
    lateness: find(usual.LATENESS),
    github: find(usual.GITHUB),
    repository: find(usual.REPOSITORY),
    submissionTag: find(usual.SUBMISSION_TAG),
    participant: sheet?.id ?? find(['identifier']),
    submissionId: find(usual.SUBMISSION_ID),
    keys: headers.filter(isKey),
  };
}

/** Of the columns that may be Moodle's status, only the status ever has the date of an extension. */
function statusAmong(headers: readonly string[], { rows }: Table): string | undefined {
  return headers.find((header) => rows.some((row) => extensionIn(cell(row, header)) !== undefined));
}

/** Returns the list's spelling of a header that `grading.yaml` names, if the list has it. */
export function ownHeader(headers: readonly string[], own: RosterColumns['id'] = []): string | undefined {
  const names = [own].flat();
  return names.find((name) => headers.includes(name)) ?? usual.headerFor(headers, names);
}

/** A time or an extension on a line without an id would apply to no student. */
function refuseNameless(where: Text, row: TableRow, name: string, at: Places): void {
  if (SUM.test(name) || STAFF.test(cell(row, at.role)) || at.keys.some((key) => cell(row, key) !== ''))
    return;
  const value = [at.extraDays, at.extendedTo, at.handedIn, at.standingDays]
    .map((header) => cell(row, header))
    .find((text) => /[1-9]/.test(text));
  // A line that has only a number of days is the sum of its column.
  if (value !== undefined && (name + cell(row, at.section) !== '' || parseAmount(value) === undefined))
    throw new GradingError(
      msg`${where}: there is no id, so "${value}" would count for nobody. Add the student's id.`,
    );
}

/** The logins of Canvas's test student and of Blackboard's preview user. */
const TEST_LOGIN = /^[0-9a-f]{40}$|_previewuser$/;

/** Labels of the summary rows that people add to spreadsheets. */
const SUM = /^(total|sum|average|mean|median|summe|gesamt|durchschnitt|mittelwert):?$/i;

function isNoStudent(row: TableRow, name: string, { role, keys }: Places): boolean {
  const ids = keys.map((header) => cell(row, header));
  if (STAFF.test(cell(row, role))) return true;
  const isTest = /^(student, test|test student)$/i.test(name) || ids.some((id) => TEST_LOGIN.test(id));
  const isSum = ids.some((id) => SUM.test(id)) || SUM.test(name);
  // A row without letters or digits is just a divider.
  return isTest || isSum || ids.every((id) => !/[\p{L}\p{N}]/u.test(id));
}

function nameOf(row: TableRow, { name, first, last }: Places): string {
  const [whole, given] = [cell(row, name), cell(row, first)];
  // If there is a first-name column, treat `Name` as the last name, unless it already includes the first name.
  const words = new Set(plainKey(whole).split(/[\s,]+/));
  const hasFirst = plainKey(given)
    .split(/\s+/)
    .every((word) => words.has(word));
  const isLast = whole !== '' && given !== '' && last === undefined && !hasFirst;
  return isLast ? `${given} ${whole}` : whole || [given, cell(row, last)].join(' ').trim();
}

function entryOf(where: Text, row: TableRow, at: Places, index: number): RosterEntry | undefined {
  const [name, email] = [nameOf(row, at), cell(row, at.email)];
  const ids = at.keys.map((header) => plainNumber(cell(row, header)));
  // Gradescope and GitHub leave the first id column empty if they don't know the id.
  const id = plainNumber(cell(row, at.id)) || email || ids.find((one) => one !== '');
  if (id === undefined || id === '') return undefined;
  const rounded = ids.find((one) => /^\d([.,]\d+)?E\+\d+$/i.test(one));
  if (rounded !== undefined)
    throw new GradingError(
      msg`${where}: a spreadsheet has rounded the id "${rounded}". Export the list again.`,
    );
  const [group, github] = [plainNumber(cell(row, at.group)), plainNumber(cell(row, at.github))];
  const repository = repositoryOf(row, at);
  const [status = '', ...remarks] = cell(row, at.status).split(' - ');
  const { handedIn: modified, ...extension } = timesOf(where, row, at);
  const presence = presenceIn(status) ?? presenceIn(modified ?? '');
  // The time of a reopened attempt is when the teacher reopened it.
  const handedIn = presence?.state === 'reopened' ? undefined : modified;
  const { listedId, hasTypedScore, ...claims } = claimsInLine({
    place: where,
    participant: cell(row, at.participant),
    status,
    remarks,
    lateness: cell(row, at.lateness),
    submissionId: plainNumber(cell(row, at.submissionId)),
    submissionTag: cell(row, at.submissionTag),
    handedIn,
    extendedTo: extension.extendedTo,
  });
  const columns = presenceInColumns(row);
  const submitted = {
    ...(handedIn === undefined ? {} : { handedIn }),
    ...(repository === '' ? {} : { repository }),
    ...(status === '' ? {} : { status }),
    ...(presence && { presence }),
    ...(columns.length > 0 && { columns }),
    ...claims,
    // Without a time, the line only names a student, which is true for any assignment.
    ...((handedIn ?? extension.extendedTo) !== undefined && listedId && { listedId }),
  };
  return {
    id,
    ...(name === '' ? {} : { name }),
    ...(email === '' ? {} : { email }),
    keys: new Set(
      [...ids, name, participantNumber(cell(row, at.participant)) ?? '']
        .map(plainKey)
        .filter((key) => key !== ''),
    ),
    ...extension,
    ...forTheTerm(where, row, at),
    ...(group === '' || NO_GROUP.test(group) ? {} : { group }),
    ...(github === '' ? {} : { github: github.toLowerCase() }),
    ...(hasTypedScore ? { hasTypedScore } : submitted),
    place: where,
    rows: [index],
  };
}

function forTheTerm(where: Text, row: TableRow, at: Places): Pick<RosterEntry, 'standingDays' | 'sections'> {
  const [text, section] = [cell(row, at.standingDays), cell(row, at.section)];
  const days = daysIn(text) ?? -1;
  // A spreadsheet keeps a date as a large number.
  if (days < 0 || days >= 1000)
    throw new GradingError(msg`${where}: "${text}" isn't a number of extra days.${adviceOnAmount(text)}`);
  return { ...(days > 0 && { standingDays: days }), ...(section !== '' && { sections: [section] }) };
}

/** Splits a group's line into one for each member. */
function rowsOfMembers(row: TableRow, at: Places): TableRow[] {
  const header = usual.headerFor(at.keys, usual.MEMBERS);
  const members = cell(row, header).split(/\s*,\s*/);
  if (header === undefined || members.length === 1) return [row];
  const names = [at.name, at.first, at.last]
    .filter((one) => one !== undefined)
    .map((one) => [one, ''] as const);
  return members.map((member) => ({ ...row, ...Object.fromEntries(names), [header]: member }));
}

/** The labels that Moodle shows for students who aren't in a valid group. */
const NO_GROUP = /^(not a member of any group|member of more than one group)/i;

/** Placeholders for "no time", such as the dash that platforms write. */
const NO_TIME = /^(?:[-–—]|no|none|n\/a)?$/i;

/** Reads a line's submission time and extension. Throws {@link GradingError}. */
export function timesOf(
  where: Text,
  row: TableRow,
  at: Partial<Places>,
): Pick<RosterEntry, 'handedIn' | 'extraDays' | 'extendedTo'> {
  const [handedIn, days] = [cell(row, at.handedIn), cell(row, at.extraDays)];
  const extra = daysIn(days) === 0 ? cell(row, at.extendedTo) : days;
  // Four digits are a year, or the number that a spreadsheet keeps for a date, unless they are decimals.
  const isDate = /\d{4}/.test(extra) && (daysIn(extra) ?? Infinity) >= 1000;
  const extraDays = isDate ? 0 : daysIn(extra);
  if (extraDays === undefined || extraDays < 0)
    throw new GradingError(msg`${where}: "${extra}" isn't a number of extra days.${adviceOnAmount(extra)}`);
  if (extraDays > 0 && /hours|\bhrs\b|\(h\)/i.test(at.extraDays ?? ''))
    throw new GradingError(
      msg`${where}: an extension can't be in hours. Name the column "extra days", and give days or the new
          date and time. Then remove "extraDays" from "columns" in grading.yaml.`,
    );
  const dueDate = cell(row, at.dueDate);
  // In Moodle, an extension replaces the due date. Extra days count from the class's due date.
  const ownDue = NO_TIME.test(dueDate) || extraDays > 0 ? undefined : dueDate;
  const extendedTo = isDate ? extra : (extensionIn(cell(row, at.status)) ?? ownDue);
  return {
    ...(NO_TIME.test(handedIn) ? {} : { handedIn }),
    ...(extraDays > 0 ? { extraDays } : {}),
    ...(extendedTo === undefined ? {} : { extendedTo }),
  };
}

function daysIn(text: string): number | undefined {
  return NO_TIME.test(text) ? 0 : parseAmount(text.replace(/ days?$/i, ''));
}

/** Finds the date in `Submitted - Extension granted until: Monday, 5 October 2026, 11:59 PM`, in any language. */
function extensionIn(status: string): string | undefined {
  return status.split(' - ').find((part) => parseDateTime(part, 'Z') !== undefined);
}

/** Returns the repository's name. Classroom 50 gives it only as part of a URL. */
function repositoryOf(row: TableRow, { repository }: Places): string {
  const text = cell(row, repository);
  return /^https?:\/\/[^/]+\/[^/]+\/([^/]+)/.exec(text)?.[1] ?? text.split('/').at(-1) ?? '';
}

/**
 * Merges two lines for the same student, who may have two sections, submissions or extensions. The result has the
 * latest submission, and the extension from the later line.
 */
function merged(where: Text, one: RosterEntry, other: RosterEntry): RosterEntry {
  if (one.name !== undefined && other.name !== undefined && one.name !== other.name)
    throw new GradingError(msg`${where}: ${one.name} and ${other.name} have the same id, "${one.id}".`);
  const timeOf = ({ handedIn = '' }: RosterEntry): number => parseDateTime(handedIn, 'Z') ?? -Infinity;
  const both = timeOf(other) > timeOf(one) ? { ...one, ...other } : { ...other, ...one };
  const { extraDays: _, extendedTo: __, ...rest } = both;
  const { extraDays, extendedTo } = extensionOf(other) === undefined ? one : other;
  // A backdated commit has an earlier time than the commits that were pushed before it.
  const pushedAt = [one.pushedAt, other.pushedAt]
    .filter((time) => time !== undefined)
    .sort()
    .at(-1);
  const sections = [one.sections ?? [], other.sections ?? []].flat();
  return {
    ...rest,
    ...(sections.length > 0 && { sections }),
    ...(pushedAt === undefined ? {} : { pushedAt }),
    ...(extraDays === undefined ? {} : { extraDays }),
    ...(extendedTo === undefined ? {} : { extendedTo }),
    keys: one.keys.union(other.keys),
    rows: [...one.rows, ...other.rows],
  };
}

/** An extension as the list has it, if any. */
export function extensionOf({ extraDays, extendedTo }: Extension): string | undefined {
  return extendedTo ?? extraDays?.toString();
}

function differ(one: unknown, other: unknown): boolean {
  return one !== undefined && other !== undefined && one !== other;
}

/** Classroom 50 lists every submission, so several times are normal there. */
function noteOnTwoTimes(where: Text, one: RosterEntry, other: RosterEntry): Text[] {
  if (!differ(one.handedIn, other.handedIn) || other.submissionTag !== undefined) return [];
  return [msg`${where}: ${one.id} has two submission times. The later time counts.`];
}

/** A second extension may replace the first or add to it, and only the teacher knows which. */
function conflicts(where: Text, one: RosterEntry, other: RosterEntry): Text[] {
  const doubts = [
    [extensionOf(one), extensionOf(other)],
    [one.standingDays, other.standingDays],
  ]
    .filter(([first, second]) => differ(first, second))
    .map(
      ([first = '', second = '']) =>
        msg`${where}: ${one.id} has two extensions (${first}, then ${second}). Keep only one.`,
    );
  const [first = '', second = ''] = [one.group, other.group];
  if (differ(one.group, other.group))
    doubts.push(msg`${where}: ${one.id} is in two groups (${first} and ${second}). Keep only one.`);
  return doubts;
}

/**
 * Adds the times, extensions and groups of another list to the roster.
 *
 * @param isClass also add the students who are only in the other list.
 */
export function withList(roster: Roster, list: Roster, isClass: boolean): Roster {
  const all = new Map(roster.map((entry) => [entry, entry]));
  for (const further of list) {
    const { id: _, name, email, rows: __, onlyIn: ___, keys, ...details } = further;
    const own = sameStudent(roster, further);
    const entry = own === undefined ? undefined : all.get(own);
    if (own !== undefined && entry !== undefined) {
      const person = { ...(name === undefined ? {} : { name }), ...(email === undefined ? {} : { email }) };
      // A later list's time is the teacher's decision on when the work was handed in.
      const { pushedAt: _pushedAt, ...decided } = entry;
      const replacedTimes = [...(entry.replacedTimes ?? []), entry.handedIn ?? []].flat();
      const before =
        further.handedIn === undefined
          ? entry
          : { ...decided, ...(replacedTimes.length > 0 && { replacedTimes }) };
      all.set(own, { ...person, ...before, ...details, keys: entry.keys.union(keys) });
    } else if (isClass) all.set(further, further);
  }
  return [...all.values()];
}

/** Finds the student of another list's line by id or email, because two students may share a name. */
export function sameStudent(roster: Roster, { id, name = '', keys }: RosterEntry): RosterEntry | undefined {
  const ids = [...keys].filter((key) => key !== plainKey(name) || key === plainKey(id));
  return findInRoster(roster, ids);
}

function cell(row: TableRow, header: string | undefined): string {
  return header === undefined ? '' : (row[header] ?? '');
}

/** Returns the student who has one of these names, ids or emails, if there is exactly one. */
export function findInRoster(roster: Roster, names: readonly string[]): RosterEntry | undefined {
  for (const name of names) {
    const key = plainKey(name);
    const found = roster.filter(({ keys }) => keys.has(key));
    // One student's platform id may equal another student's university id. In that case, prefer the roster's main id
    // column.
    const [only, ...others] = found.length > 1 ? found.filter(({ id }) => plainKey(id) === key) : found;
    if (only !== undefined && others.length === 0) return only;
  }
  // Spreadsheets drop leading zeros.
  const plain = (key: string): string => (/^0*\d+$/.test(key) ? key.replace(/^0+(?=\d)/, '') : '');
  for (const number of names.map(plain).filter((one) => one !== '')) {
    const [only, ...others] = roster.filter(({ keys }) => keys.values().some((key) => plain(key) === number));
    if (only !== undefined && others.length === 0) return only;
  }
  return undefined;
}
