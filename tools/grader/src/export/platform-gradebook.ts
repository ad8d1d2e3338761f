import { roundPoints, tokensOf } from '@lockstep/runs';
import { basename } from 'node:path';
import { stringify } from 'csv-stringify/sync';
import { evidenceInList } from '../class/evidence.ts';
import { hasName, personFinder, type KnownPerson } from '../config/find-people.ts';
import { readRoster, type Roster } from '../config/roster.ts';
import { GRADE, headerFor, ID, MAXIMUM, ROSTER_HEADERS } from '../config/roster-columns.ts';
import { BadGrading } from '../formats/bad-grading.ts';
import { adviceOnAmount, parseAmount, plainHeader, readTable, type Table } from '../formats/tables.ts';
import { byMember } from '../points/members.ts';
import type { Results, SubmissionResult } from '../formats/results.ts';
import type { Person } from '../formats/submission.ts';
import { labOfColumn, namesLab, type Column } from './column-lab.ts';
import type { Exported, ExportInput, GradebookChange } from './export-input.ts';
import { notesOnUngraded } from './one-row.ts';
import { selectLabs } from './select-labs.ts';
import { spreadsheetText } from '../formats/spreadsheet-text.ts';

/*
 * A platform imports the same list that it exported, with the points filled in. We leave out students without a
 * score, because an empty cell would erase their points. We also leave out students whose cell isn't a number. All
 * other cells stay unchanged, unless a spreadsheet would run them as formulas.
 */

/** The Canvas columns that identify a student. An import needs them in this order. */
const CANVAS_STUDENT = [
  'Student',
  'LastName',
  'FirstName',
  'ID',
  'SIS User ID',
  'SIS Login ID',
  'Integration ID',
  'Root Account',
  'Section',
].map(plainHeader);
/** The placeholders that platforms write in a cell without points. */
const NO_POINTS = /^[-–—]?$/;
/** Blackboard's placeholder for work that has been handed in. */
const UNGRADED = /^needs (grading|marking)/i;
/** A number in any locale. `EX` (excused), `N/A` and letter grades don't match. */
const POINTS = /^[+-]?\d[\d.,'’ ]*%?$/;

/** Columns that Canvas calculates itself. */
const CANVAS_TOTAL = /\b(current|final|override) (score|points|grade)\b/i;

const CANVAS_DEDUCTS_TOO =
  'Canvas applies its own late policy to imported points. If grading.yaml has a late penalty, turn that policy off, ' +
  'or late work loses points twice.';
const MOODLE_SKIPS_ROWS =
  'Moodle skips students whose grade has changed since you downloaded the worksheet. After a regrade, download a new ' +
  'worksheet and export again.';

/** Fills in a Canvas gradebook. Keeps only the student columns and the assignment's column. */
export function fillCanvasGradebook(input: ExportInput): Exported {
  const list = new ClassList(input, 'Canvas');
  const { headers } = list.table;
  const isStudent = (header: string): boolean => CANVAS_STUDENT.includes(plainHeader(header));
  const placeOf = (header: string): number => CANVAS_STUDENT.indexOf(plainHeader(header));
  const students = headers.filter(isStudent).sort((a, b) => placeOf(a) - placeOf(b));
  if (!students.some((header) => plainHeader(header) === 'section'))
    throw new BadGrading(
      `${list.file} isn't a Canvas gradebook. Export one from Canvas and pass it with --roster.`,
    );
  // The label "Points Possible" may be translated, so also accept any non-student row that contains numbers.
  const above = list
    .otherRows()
    .filter((row) =>
      headers.some(
        (header) =>
          /points possible/i.test(row[header] ?? '') || (!isStudent(header) && /^\d/.test(row[header] ?? '')),
      ),
    );
  const isWork = (header: string): boolean =>
    /\(\d+\)$/.test(header.normalize('NFKC')) &&
    !CANVAS_TOTAL.test(header) &&
    !/read only/i.test(above[0]?.[header] ?? '');
  const assignments = headers.filter(isWork);
  const column = list.column(assignments);
  const others = assignments.filter((header) => header !== column);
  const possible = above[0]?.[column]?.trim() ?? '';
  const most = possible === '' ? 0 : parseAmount(possible);
  if (most === undefined)
    throw new BadGrading(
      `${list.file} has "${possible}" as the points possible of ${column}. That isn't a number.` +
        adviceOnAmount(possible),
    );
  const { rows, ...filled } = list.filled(column, { title: column, others }, () => most);
  const notes = [...filled.notes, CANVAS_DEDUCTS_TOO];
  return { ...filled, notes, content: stringify(linesOf([...students, column], [...above, ...rows])) };
}

/** Fills in a Moodle grading worksheet. */
export function fillMoodleWorksheet(input: ExportInput): Exported {
  const list = new ClassList(input, 'Moodle');
  const { headers } = list.table;
  const named = (names: readonly string[]): string[] =>
    headers.filter((header) => names.some((name) => plainHeader(name) === plainHeader(header)));
  const possible = named(GRADE);
  if (possible.length === 0 && input.column === undefined)
    throw new BadGrading(
      `${list.file} isn't a Moodle grading worksheet. Download one from Moodle and pass it with --roster.`,
    );
  const column = list.column(possible);
  const [mostColumn = ''] = named(MAXIMUM);
  // Every worksheet's column is called "Grade". Moodle puts the assignment's name into the file name.
  const assignment = { title: `${column} (${basename(list.file)})`, others: [] };
  const { rows, ...filled } = list.filled(column, assignment, (row) => list.amount(row, mostColumn));
  const tooHigh = filled.changes
    .filter((change) => change.isAboveMaximum === true)
    .map(({ student }) => student);
  const notes = [
    ...filled.notes,
    ...(tooHigh.length === 0
      ? []
      : [
          `Moodle won't import points above the maximum, so these students get no grade: ${tooHigh.join(', ')}.`,
        ]),
    ...checkWorksheetName(list.file, input),
    MOODLE_SKIPS_ROWS,
  ];
  const lines = [list.table.titles, ...linesOf(headers, rows).slice(1)];
  return { ...filled, notes, content: stringify(lines) };
}

/** Refuses the worksheet of `Lab 3A` for `lab3b`. An unrelated name only gets a note, because files get renamed. */
function checkWorksheetName(file: string, { results: { assignment: id }, column }: ExportInput): string[] {
  if (id === undefined || column !== undefined || namesLab(basename(file), { id, title: id })) return [];
  const shapeOf = (name: string): string =>
    ` ${tokensOf(name)
      .join(' ')
      .replace(/\d+/g, '0')
      .replace(/\b[a-z]\b/g, 'a')} `;
  if (shapeOf(basename(file)).includes(shapeOf(id)))
    throw new BadGrading(
      `${file} seems to be the worksheet of an assignment other than ${id}. To use it anyway, add --column.`,
    );
  return [`Check that ${file} is the worksheet of ${id}. Its name doesn't say so.`];
}

/** The columns that Blackboard needs besides the assignment's. It matches students by username. */
const BLACKBOARD_STUDENT = ['Last Name', 'First Name', 'Username', 'Student ID'].map(plainHeader);
/** `Lab 2 [Total Pts: 100 Score] |4711`. A calculated column has words before the number, as in `up to 300`. */
const BLACKBOARD_COLUMN = /\[[^[:]+: (\d[\d.,]*) ?([^\]]*)\] ?\|\d+$/;

/** Fills in a Blackboard gradebook. Keeps only the student columns and the assignment's column. */
export function fillBlackboardGradebook(input: ExportInput): Exported {
  const list = new ClassList(input, 'Blackboard');
  const { headers } = list.table;
  const assignments = headers.filter((header) => BLACKBOARD_COLUMN.test(header));
  if (assignments.length === 0 || headerFor(headers, ['Username']) === undefined)
    throw new BadGrading(
      `${list.file} isn't a Blackboard gradebook. Export one from Blackboard and pass it with --roster.`,
    );
  const column = list.column(assignments);
  const [, possible, display = ''] = BLACKBOARD_COLUMN.exec(column) ?? [];
  if (possible === undefined || /^(percentage|letter|text|complete)/i.test(display))
    throw new BadGrading(
      `The column "${column}" doesn't take points. Choose an assignment's column, and set its display to "Score".`,
    );
  // Blackboard writes a thousand points as 1,000.
  const most = parseAmount(possible) ?? Number(possible.replaceAll(',', ''));
  const students = headers.filter((header) => BLACKBOARD_STUDENT.includes(plainHeader(header)));
  const { rows, ...filled } = list.filled(column, titlesOf(column, assignments), () => most);
  return { ...filled, content: stringify(linesOf([...students, column], rows), { quoted: true }) };
}

const BRIGHTSPACE_STUDENT = ['OrgDefinedId', 'Username'];
const BRIGHTSPACE_END = 'End-of-Line Indicator';
/** `Lab 2 Points Grade <Numeric MaxPoints:100 Weight:10>`. */
const BRIGHTSPACE_COLUMN = / Points Grade(?: <Numeric\b(?: MaxPoints:([\d.,]+))?.*>)?$/i;

/** Fills in a Brightspace gradebook. An import may contain only the students' ids and the points. */
export function fillBrightspaceGradebook(input: ExportInput): Exported {
  const list = new ClassList(input, 'Brightspace');
  const { headers } = list.table;
  const students = BRIGHTSPACE_STUDENT.flatMap((name) => headerFor(headers, [name]) ?? []);
  const assignments = headers.filter((header) => BRIGHTSPACE_COLUMN.test(header));
  if (assignments.length === 0 || students.length === 0)
    throw new BadGrading(
      `${list.file} isn't a Brightspace gradebook. Export one with "Points grade" selected, and pass it with --roster.`,
    );
  const column = list.column(assignments);
  if (!assignments.includes(column)) throw new BadGrading(`The column "${column}" doesn't take points.`);
  const most = list.amount({ [column]: BRIGHTSPACE_COLUMN.exec(column)?.[1] ?? '' }, column);
  const { rows, ...filled } = list.filled(column, titlesOf(column, assignments), () => most);
  const lines = rows.map((row) => ({ ...row, [BRIGHTSPACE_END]: '#' }));
  return { ...filled, content: stringify(linesOf([...students, column, BRIGHTSPACE_END], lines)) };
}

/** Removes the id and the maximum that a platform adds to an assignment's title. */
function shortTitle(header: string): string {
  return header
    .replace(BLACKBOARD_COLUMN, '')
    .replace(BRIGHTSPACE_COLUMN, '')
    .replace(/ \(\d+\)$/, '')
    .trim();
}

function linesOf(headers: readonly string[], rows: readonly Row[]): (readonly string[])[] {
  // Moodle imports the teacher's comments again, so a list with dashes must stay as it is.
  const comments = headerFor(headers, ['feedback comments', 'feedback als kommentar']);
  const cellOf = (header: string, text = ''): string => (header === comments ? text : spreadsheetText(text));
  return [headers, ...rows.map((row) => headers.map((header) => cellOf(header, row[header])))];
}

function titlesOf(column: string, assignments: readonly string[]): Omit<Column, 'possible'> {
  return { title: shortTitle(column), others: assignments.filter((one) => one !== column).map(shortTitle) };
}

type Row = Readonly<Record<string, string>>;

interface Filled extends Pick<Exported, 'notes'> {
  /** The rows of the students who get points. */
  readonly rows: readonly Row[];
  readonly changes: readonly GradebookChange[];
}

/** A platform's gradebook, matched against the results. */
class ClassList {
  readonly file: string;
  readonly table: Table;
  readonly #input: ExportInput;
  readonly #roster: Roster;

  constructor(input: ExportInput, platform: string) {
    const { roster: file, encoding } = input;
    if (file === undefined)
      throw new BadGrading(
        `${platform} can only import its own gradebook. Download it and pass it with --roster.`,
      );
    this.file = file;
    this.#input = input;
    this.table = readTable(file, { known: ROSTER_HEADERS, encoding, setting: '--encoding' });
    this.#roster = readRoster(file, {}, encoding).roster;
  }

  /** Returns the rows that aren't students: everything above the first student, and the "Points Possible" row. */
  otherRows(): readonly Row[] {
    const id = headerFor(this.table.headers, ID) ?? '';
    const first = this.#roster[0]?.rows[0] ?? 0;
    const isLabeled = (row: Row): boolean => Object.values(row).some((cell) => /points possible/i.test(cell));
    return this.table.rows.filter((row, i) => isLabeled(row) || (i < first && (row[id] ?? '') === ''));
  }

  /** Finds the result for each row of the list, and the students who aren't in the list. */
  #match({ submissions }: Results): { byRow: Map<number, SubmissionResult>; unknown: Person[] } {
    const byRow = new Map<number, SubmissionResult>();
    const unknown: Person[] = [];
    const { results, wholeClass = results } = this.#input;
    const find = personFinder(this.#roster, byMember(wholeClass).submissions.flatMap(peopleOf));
    for (const row of submissions) {
      for (const person of peopleOf(row)) {
        const entry = find(person);
        if (entry === undefined) unknown.push(person);
        for (const place of entry?.rows ?? []) byRow.set(place, oneOf(byRow.get(place), row));
      }
    }
    return { byRow, unknown };
  }

  /** Names the students who get no points because they weren't found in the list. */
  #notesOnUnknown(unknown: readonly Person[]): string[] {
    const hasNamesake = (person: Person): boolean => this.#roster.some((entry) => hasName(entry, person));
    const unlisted = unknown.filter((person) => !hasNamesake(person)).map(({ id, name = id }) => name);
    const namesakes = unknown.filter(hasNamesake).map(({ id, name = id }) => `${name} (${id})`);
    const notes: string[] = [];
    if (unlisted.length > 0)
      notes.push(
        `These students aren't in ${this.file}, so they get no points there: ${unlisted.join(', ')}.`,
      );
    if (namesakes.length > 0)
      notes.push(
        `${this.file} has the names of these students but not their ids, so they get no points there: ` +
          `${namesakes.join(', ')}. If it does list one of them, enter the points by hand.`,
      );
    return notes;
  }

  /** Returns the column for the points: the one that the teacher named, or the only candidate. */
  column(possible: readonly string[]): string {
    const { column } = this.#input;
    if (column !== undefined) {
      const { headers } = this.table;
      const [own, ...more] =
        [
          headers.filter((header) => header === column),
          headers.filter((header) => shortTitle(header) === column),
          headers.filter((header) => plainHeader(header) === plainHeader(column)),
          headers.filter((header) => plainHeader(shortTitle(header)) === plainHeader(column)),
        ].find((found) => found.length > 0) ?? [];
      if (own !== undefined && more.length === 0) return own;
      if (own === undefined) throw columnMissing(`${this.file} has no column "${column}".`, headers);
      throw new BadGrading(
        `${this.file} has several columns "${column}". Use the full title, such as "${own}".`,
      );
    }
    const { labs, assignment: id } = this.#input.results;
    // A gradebook's only column may be last week's. Moodle has a worksheet for each assignment.
    if (id !== undefined && headerFor(possible, GRADE) === undefined) {
      const [own, ...more] = possible.filter((header) => namesLab(shortTitle(header), { id, title: id }));
      if (own !== undefined && more.length === 0) return own;
      if (own === undefined) throw columnMissing(`${this.file} has no column for ${id}.`, possible);
      throw new BadGrading(`Choose the column for ${id} with --column, among these: ${possible.join(', ')}.`);
    }
    const isOfLabs = (header: string): boolean => labs.every((lab) => namesLab(header, lab));
    const named = this.#input.labs === undefined ? [] : possible.filter(isOfLabs);
    const [only, ...others] = named.length > 0 ? named : possible;
    if (only !== undefined && others.length === 0) return only;
    if (only === undefined) throw columnMissing(`${this.file} has no assignment column.`, []);
    throw new BadGrading(
      `Choose the column for the points with --column. ${this.file} has several: ${possible.join(', ')}.`,
    );
  }

  /** Parses the points possible. An empty cell gives 0, which turns scaling off. */
  amount(row: Row, column: string): number {
    const text = row[column] ?? '';
    const amount = text === '' ? 0 : parseAmount(text);
    if (amount !== undefined) return amount;
    throw new BadGrading(
      `${this.file} has "${text}" under ${column}. That isn't a number.${adviceOnAmount(text)}`,
    );
  }

  /** The results that belong in this column: those of one lab, or the total. */
  #resultsFor(column: Column): { results: Results; notes: string[] } {
    const { results, labs } = this.#input;
    if (labs !== undefined || results.labs.length === 1) return { results, notes: [] };
    const lab = labOfColumn(results, column);
    if (lab !== undefined)
      return {
        results: selectLabs(results, [lab.id]),
        notes: [`The column gets only the points of ${lab.id}.`],
      };
    const all = results.labs.map(({ id }) => id).join(', ');
    return { results, notes: [`The column gets the total of ${all}. To export one lab, use --lab.`] };
  }

  /**
   * Puts the points into a column, and returns the rows that got points.
   *
   * @param possibleIn the column's points possible for a student.
   */
  filled(column: string, assignment: Omit<Column, 'possible'>, possibleIn: (row: Row) => number): Filled {
    const entries = new Map(this.#roster.flatMap((entry) => entry.rows.map((row) => [row, entry])));
    const [first = 0] = entries.keys();
    const { results, notes } = this.#resultsFor({
      ...assignment,
      possible: possibleIn(this.table.rows[first] ?? {}),
    });
    const { byRow, unknown } = this.#match(byMember(results));
    // If none of the listed students has any work, we probably failed to match their names. Refuse to give everyone
    // 0.
    const hasNoWork = (row: SubmissionResult): boolean =>
      isAbsent(row) || row.labs.every(({ status, hash }) => status === 'not-graded' && hash === undefined);
    if ([...byRow.values()].every(hasNoWork))
      throw new BadGrading(
        `No submission belongs to a student in ${this.file}, so there is nothing to export. Check that it's ` +
          'the gradebook of this class.',
      );
    const scales = new Set<string>();
    const changes: GradebookChange[] = [];
    const contradicted: string[] = [];
    const rows = this.table.rows.flatMap((row, i): Row[] => {
      const [result, entry] = [byRow.get(i), entries.get(i)];
      if (result?.status !== 'graded' || entry === undefined) return [];
      const [student, before] = [entry.name ?? entry.id, (row[column] ?? '').trim()];
      if (
        ![NO_POINTS, POINTS, UNGRADED].some((form) => form.test(before)) &&
        parseAmount(before) === undefined
      ) {
        changes.push({ student, before });
        return [];
      }
      if (
        isAbsent(result) &&
        (/[1-9]/.test(before) || UNGRADED.test(before) || evidenceInList(entry) !== undefined)
      ) {
        contradicted.push(student);
        return [];
      }
      const there = possibleIn(row);
      const isScaled = there > 0 && result.possible > 0 && there !== result.possible;
      if (isScaled) scales.add(`${result.possible} points in Lockstep are ${there} in the gradebook`);
      const points = isScaled ? (result.points / result.possible) * there : result.points;
      const after = String(Math.round(roundPoints(points) * 100) / 100);
      changes.push({
        student,
        before,
        after,
        ...(there > 0 && Number(after) > there && { isAboveMaximum: true }),
      });
      return [{ ...row, [column]: after }];
    });
    notes.push(`The points go into the column "${column}".`);
    notes.push(...[...scales].map((scale) => `Points are converted: ${scale}.`));
    notes.push(...this.#notesOnUnknown(unknown));
    const without = this.#roster.filter((entry) => !entry.rows.some((row) => byRow.has(row)));
    if (without.length > 0 && this.#input.isExcerpt !== true)
      notes.push(
        `Left unchanged, because the results don't have them: ${without.map(({ id, name = id }) => name).join(', ')}.`,
      );
    if (contradicted.length > 0) {
      notes.push(
        `Left unchanged: ${contradicted.join(', ')}. The grader found no work from them, but the gradebook ` +
          'shows points or a submission.',
      );
    }
    return { rows, notes: [...notes, ...notesOnUngraded(byMember(results))], changes };
  }
}

/** The gradebook is often older than the assignment. Choosing another column would then overwrite other points. */
function columnMissing(problem: string, others: readonly string[]): BadGrading {
  const choice =
    others.length === 0
      ? ''
      : ` If the column has another name, choose it with --column: ${others.join(', ')}.`;
  return new BadGrading(
    `${problem} Create the assignment on your platform, and download the gradebook again.${choice}`,
  );
}

/** A row's aliases don't say which member of a group they belong to, so each member gets all of them. */
function peopleOf({ name, students = [{ id: name }], aliases = [] }: SubmissionResult): KnownPerson[] {
  return students.map((student) => ({ ...student, aliases }));
}

/** True if the row shows that the student handed in nothing, and has no override. */
function isAbsent({ status, labs, override, exportName }: SubmissionResult): boolean {
  const isEmpty = labs.every((lab) => lab.status === 'missing' && lab.override === undefined);
  return status === 'graded' && override === undefined && exportName === undefined && isEmpty;
}

/** Chooses between two results for the same student. If either isn't graded, the gradebook gets no score. */
function oneOf(first: SubmissionResult | undefined, second: SubmissionResult): SubmissionResult {
  if (first === undefined || second.status === 'not-graded') return second;
  if (first.status === 'not-graded' || first.points === second.points) return first;
  throw new BadGrading(
    `${first.name} and ${second.name} belong to the same student but have different points. Delete the ` +
      'wrong one and grade again.',
  );
}
