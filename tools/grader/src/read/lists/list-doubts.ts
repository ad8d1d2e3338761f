/* Every line of a list counts for the work that is being graded, whatever the teacher meant by its other columns. */
import { msg, type Text } from '@lockstep/sentences';
import type { Table } from '../../formats/tables.ts';
import { otherSettings } from '../../settings/other-settings.ts';
import type { ReadConfig } from '../../settings/read-settings.ts';
import { likelyGraderColumns } from './unused-columns.ts';

/** A list, and how the grader reads it. */
export interface UsedList {
  readonly file: string;
  /** Canvas's JSON has no columns. */
  readonly table: Table | undefined;
  /** `exceptions` are times or extensions that the teacher typed. */
  readonly kind: 'class' | 'exceptions' | 'overrides';
  /** The headers of the columns that the grader reads. */
  readonly columns: readonly string[];
  /** True if a line can be right for only one assignment. A group may last the whole term. */
  readonly isForOneAssignment: boolean;
}

/** Describes the lists and columns that may not mean what the grader takes them for, each with its remedy. */
export function doubtsOnLists(read: ReadConfig, lists: readonly UsedList[]): Text[] {
  return [
    ...lists.flatMap((list) => doubtOnSharing(read, list)),
    ...doubtOnColumns(lists, read.config.ignoreColumns ?? []),
  ];
}

function doubtOnColumns(lists: readonly UsedList[], ignored: readonly string[]): Text[] {
  const unread = lists.flatMap(({ file, table, kind, columns }) =>
    (table === undefined ? [] : likelyGraderColumns(table, [...columns, ...ignored], kind !== 'class')).map(
      (title) => ({ file, kind, title }),
    ),
  );
  if (unread.length === 0) return [];
  const lines: Text[] = unread.map(
    ({ file, title }) => msg`${file}: the grader doesn't read the column "${title}".`,
  );
  if (unread.some(({ kind }) => kind !== 'overrides'))
    lines.push(
      'If a column has extensions, submission times or groups, rename it to "extra days", "handed in" or "group".',
    );
  if (unread.some(({ kind }) => kind !== 'class'))
    lines.push("Every line counts, whatever it has there. Remove the lines that don't apply to this work.");
  const titles = JSON.stringify([...new Set([...ignored, ...unread.map(({ title }) => title)])]);
  return [
    ...lines,
    msg`If these columns don't affect any grade, put this line into grading.yaml: ignoreColumns: ${titles}`,
  ];
}

function doubtOnSharing(read: ReadConfig, { file, kind, isForOneAssignment }: UsedList): Text[] {
  if (!isForOneAssignment) return [];
  const users = (read.assignments ?? []).filter(({ ownLists = [] }) => ownLists.includes(file));
  if (users.length > 1)
    return [
      msg`${file}: every line would count for each of these assignments:
          ${users.map(({ name }) => name).join(', ')}. Give each assignment its own list.`,
    ];
  const other = otherSettings(read).find(({ overrides }) => overrides.includes(file));
  if (kind !== 'overrides' || other === undefined) return [];
  return [
    msg`${file}: every line would also count for the work of ${other.name}. Give each file of settings its
        own list.`,
  ];
}
