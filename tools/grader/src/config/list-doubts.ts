/* Every line of a list counts for the work that is being graded, whatever the teacher meant by its other columns. */
import { squeeze } from '@lockstep/runs';
import type { Table } from '../formats/tables.ts';
import { otherSettings } from './other-settings.ts';
import type { ReadConfig } from './read.ts';
import { columnTitle, hasValue, meantColumns, unusedColumns } from './unused-columns.ts';

/** A list, and how the grader reads it. */
export interface UsedList {
  readonly file: string;
  readonly table: Table;
  /** `exceptions` are times, extensions or groups that the teacher typed. */
  readonly kind: 'class' | 'exceptions' | 'overrides';
  /** The headers of the columns that the grader reads. */
  readonly columns: readonly string[];
  /** The indexes of the rows that affect a grade. */
  readonly counted: readonly number[];
  /** True if a line can be right for only one assignment. A group may last the whole term. */
  readonly isForOneAssignment: boolean;
}

/** A column that stops the grader until the teacher fixes or ignores it. */
interface DoubtfulColumn {
  readonly title: string;
  readonly doubt: string;
}

/** Describes the lists and columns that may not mean what the grader takes them for, each with its remedy. */
export function doubtsOnLists(read: ReadConfig, lists: readonly UsedList[], own: string): string[] {
  const { ignoreColumns: ignored = [] } = read.config;
  const columns = lists.flatMap((list) => {
    const named = columnsWithOtherAssignment(read, list, own);
    return [...named, ...unreadColumns(list, [...ignored, ...named.map(({ title }) => title)])];
  });
  const titles = JSON.stringify([...new Set([...ignored, ...columns.map(({ title }) => title)])]);
  return [
    ...lists.flatMap((list) => doubtOnSharing(read, list)),
    ...columns.map(({ doubt }) => doubt),
    ...(columns.length === 0
      ? []
      : [
          `If these columns don't affect any grade, put this line into grading.yaml: ignoreColumns: ${titles}`,
        ]),
  ];
}

function unreadColumns(
  { file, table, kind, columns }: UsedList,
  ignored: readonly string[],
): DoubtfulColumn[] {
  return meantColumns(table, [...columns, ...ignored], kind !== 'class').map((header) => {
    const title = columnTitle(table, header);
    const doubt =
      kind === 'overrides'
        ? `${file}: the grader doesn't read the column "${title}", so every line counts, whatever it has there.`
        : `${file}: the grader doesn't read the column "${title}". If it has extensions, submission times or ` +
          'groups, rename it to "extra days", "handed in" or "group".';
    return { title, doubt };
  });
}

function columnsWithOtherAssignment(
  { config, assignments }: ReadConfig,
  { file, table, columns, counted }: UsedList,
  own: string,
): DoubtfulColumn[] {
  const names = assignments?.map(({ name }) => name) ?? Object.keys(config.labs ?? {});
  // A bare number or letter could mean anything.
  const others = names.filter((name) => !own.split(', ').includes(name) && !/^(\d+|.)$/.test(name));
  const isOther = (text = ''): boolean => hasValue(text) && others.map(squeeze).includes(squeeze(text));
  return unusedColumns(table, [...columns, ...(config.ignoreColumns ?? [])]).flatMap((header) => {
    const row = counted.find((one) => isOther(table.rows[one]?.[header]));
    if (row === undefined) return [];
    const title = columnTitle(table, header);
    const doubt =
      `${file}, line ${table.lines[row]}: this line counts for ${own}, but its column "${title}" has ` +
      `"${table.rows[row]?.[header]}". If that means an assignment, give each assignment its own list, without ` +
      'that column.';
    return { title, doubt };
  });
}

function doubtOnSharing(read: ReadConfig, { file, kind, isForOneAssignment }: UsedList): string[] {
  if (!isForOneAssignment) return [];
  const users = (read.assignments ?? []).filter(({ ownLists = [] }) => ownLists.includes(file));
  if (users.length > 1)
    return [
      `${file}: every line would count for each of these assignments: ${users.map(({ name }) => name).join(', ')}. ` +
        'Give each assignment its own list.',
    ];
  const other = otherSettings(read).find(({ overrides }) => overrides.includes(file));
  if (kind !== 'overrides' || other === undefined) return [];
  return [
    `${file}: every line would also count for the work of ${other.name}. Give each file of settings its own list.`,
  ];
}
