/*
 * Moodle translates every header of its grading worksheet, but the columns always come in this order. Those in
 * brackets depend on the site and the assignment.
 *
 *   id, [name, [email and other fields]], status, [opens, due, cut-off], [group], [marker],
 *   grade, [maximum or scale], [workflow state], grade can be changed,
 *   [time of submission, [typed text]], time of grading, [comments]
 */
import type { Table } from '../../formats/tables.ts';

/** The headers of a worksheet's columns. A column is `undefined` if it's missing, or if its place is ambiguous. */
export interface WorksheetLayout {
  /** Its cells are a word and a number, such as `Participant 12`. File names have only the number. */
  readonly id: string;
  readonly name: string | undefined;
  readonly email: string | undefined;
  readonly status: string | undefined;
  /** Each student's own due date. */
  readonly dueDate: string | undefined;
  /** The columns after the email or name that may hold the status, the group or the marker. */
  readonly unclear: readonly string[];
  readonly grade: string;
  /** Missing if the assignment is graded on a scale, or not at all. */
  readonly maximum: string | undefined;
  /** "Grade can be changed". */
  readonly changeable: string;
  readonly handedIn: string | undefined;
  readonly gradedAt: string;
  /** The teacher's feedback, which Moodle imports again. */
  readonly comments: readonly string[];
}

interface Column {
  readonly header: string;
  readonly cells: readonly string[];
}

/** Finds the columns of a Moodle grading worksheet in any language. Returns `undefined` for any other table. */
export function worksheetLayout({ headers, rows }: Table): WorksheetLayout | undefined {
  const columns: Column[] = headers.map((header) => ({
    header,
    cells: rows.map((row) => row[header] ?? ''),
  }));
  const [id] = columns;
  if (id === undefined || !isParticipants(id)) return undefined;
  // "Grade can be changed" is the anchor. A status before the dates looks the same, so search from the right.
  for (let anchor = columns.length - 2; anchor > 2; anchor--) {
    const [changeable, firstTime, ...rest] = columns.slice(anchor);
    if (changeable === undefined || firstTime === undefined) continue;
    if (!isYesOrNo(changeable) || !isTimes(firstTime)) continue;
    const { grade, maximum } = gradeColumns(columns.slice(1, anchor)) ?? {};
    if (grade === undefined) continue;
    const gradedAt = rest.find(isTimes) ?? firstTime;
    return {
      id: id.header,
      ...studentColumns(columns.slice(1, columns.indexOf(grade))),
      grade: grade.header,
      maximum: maximum?.header,
      changeable: changeable.header,
      handedIn: gradedAt === firstTime ? undefined : firstTime.header,
      gradedAt: gradedAt.header,
      comments: headers.slice(columns.indexOf(gradedAt) + 1),
    };
  }
  return undefined;
}

/** Returns the number in a worksheet's id, such as `参加者101`. */
export function participantNumber(id: string): string | undefined {
  return /^\D+(\d+)$/.exec(id)?.[1];
}

/** Finds the grade among the last three columns before the anchor. The last may be the workflow state. */
function gradeColumns(before: readonly Column[]): { grade: Column; maximum?: Column } | undefined {
  const pairs = [before.slice(-2), before.slice(-3, -1)];
  for (const [grade, maximum] of pairs)
    if (grade !== undefined && maximum !== undefined && isMaximum(maximum)) return { grade, maximum };
  for (const [grade, scale] of pairs)
    if (grade !== undefined && scale !== undefined && isScaleOf(grade, scale)) return { grade };
  const last = before.at(-1);
  const grade = last !== undefined && isWords(last) ? before.at(-2) : last;
  return grade?.cells.every((cell) => cell === '') ? { grade } : undefined;
}

type StudentColumns = Pick<WorksheetLayout, 'name' | 'email' | 'status' | 'dueDate' | 'unclear'>;

/** Reads the columns between the id and the grade. */
function studentColumns(columns: readonly Column[]): StudentColumns {
  const email = columns.find(({ cells }) => cells.some((cell) => /^\S+@\S+$/.test(cell)));
  const dates = columns.findIndex((_, i) => i > 0 && isOwnDates(columns.slice(i, i + 3)));
  const untilStatus = dates === -1 ? columns : columns.slice(0, dates);
  // With anonymous grading, the status comes first. Unlike names, statuses repeat.
  const [first] = untilStatus;
  const isNamed = first !== undefined && untilStatus.length > 1 && (email !== undefined || isVaried(first));
  const name = isNamed && first !== email ? first : undefined;
  const lastKnown = email ?? name;
  const others = columns.slice(lastKnown === undefined ? 0 : columns.indexOf(lastKnown) + 1);
  // A department before the status looks like a status before a group.
  const filled = others.filter(({ cells }) => !cells.includes(''));
  const status = dates === -1 && filled.length > 1 ? undefined : (columns[dates - 1] ?? filled[0]);
  const unclear = status === undefined ? filled : dates === -1 ? [] : columns.slice(dates + 3);
  return {
    name: name?.header,
    email: email?.header,
    status: status?.header,
    dueDate: dates === -1 ? undefined : columns[dates + 1]?.header,
    unclear: unclear.map(({ header }) => header),
  };
}

function isParticipants({ cells }: Column): boolean {
  const words = new Set(cells.map((cell) => cell.replace(/\d+$/, '')));
  return words.size === 1 && cells.every((cell) => participantNumber(cell) !== undefined);
}

function isWords({ cells }: Column): boolean {
  return cells.every((cell) => /^\p{L}[^\d@]*$/u.test(cell));
}

function isYesOrNo(column: Column): boolean {
  return isWords(column) && new Set(column.cells).size <= 2;
}

function isMaximum({ cells }: Column): boolean {
  return new Set(cells).size === 1 && /^\d[\d.,'’ ]*$/.test(cells[0] ?? '');
}

/** The scale's cell lists its items, and each grade is one of them. */
function isScaleOf(grade: Column, { cells }: Column): boolean {
  const [items = ''] = cells;
  return items !== '' && new Set(cells).size === 1 && grade.cells.every((cell) => items.includes(cell));
}

function isVaried({ cells }: Column): boolean {
  return new Set(cells).size * 2 > cells.length;
}

/** True for a year and a time of day in any script, even if we can't read the date. */
function isTime(cell: string): boolean {
  return (
    /\p{Nd}{4}|\p{Nd}[./-]\p{Nd}+[./-]\p{Nd}/u.test(cell) && /\p{Nd}\s?[:.h時时시]\s?\p{Nd}{2}/u.test(cell)
  );
}

function isTimes({ cells }: Column): boolean {
  return cells.every((cell) => cell === '-' || isTime(cell));
}

/** True for the three dates that Moodle adds if any student has their own. The due date is in the middle. */
function isOwnDates(columns: readonly Column[]): boolean {
  const cells = columns.flatMap((column) => column.cells);
  const isEmpty = (cell: string): boolean => cell === '' || cell === '-';
  return columns.length === 3 && cells.some(isTime) && cells.every((cell) => isEmpty(cell) || isTime(cell));
}
