import { writeWhole } from '@lockstep/files';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const COLUMNS = ['id', 'test', 'seed', 'inFunction', 'places', 'rule', 'sentence'] as const;

/** A row of a lab's `test/reports.tsv`. This package's README explains the columns. */
export type TableRow = Readonly<Record<(typeof COLUMNS)[number], string>>;

/** Reads a lab's rows, by their ids. */
export function readTable(lab: LabInfo): Map<string, TableRow> {
  const [, ...lines] = existsSync(fileOf(lab))
    ? readFileSync(fileOf(lab), 'utf8').trimEnd().split(/\r?\n/)
    : [];
  const rows = lines.map((line) => {
    const cells = line.split('\t');
    return Object.fromEntries(COLUMNS.map((column, i) => [column, cells[i] ?? ''])) as TableRow;
  });
  return new Map(rows.map((row) => [row.id, row]));
}

/** Replaces a lab's table. */
export function writeTable(lab: LabInfo, rows: readonly TableRow[]): void {
  writeWhole(fileOf(lab), `${[COLUMNS.join('\t'), ...rows.map(formatRow)].join('\n')}\n`);
}

/** Returns a row's line in the table. */
export function formatRow(row: TableRow): string {
  return COLUMNS.map((column) => row[column].replaceAll(/[\t\r\n]/g, ' ')).join('\t');
}

function fileOf({ folder }: LabInfo): string {
  return join(folder, 'test', 'reports.tsv');
}
