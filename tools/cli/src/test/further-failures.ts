import {
  displayWidth,
  firstMistake,
  fit,
  headline,
  textShape,
  visibleText,
  wrap,
  type Failure,
} from '@lockstep/test-harness/trace';
import { basename, dirname, join } from 'node:path';
import { replayCommand } from '../shared/failure-view.ts';
import { said, saidVerdict, type Io } from '../shared/io.ts';
import { count } from '../shared/table.ts';
import type { WrittenFailure } from './failures.ts';

const HEAD = '  ';
const MESSAGE = '    ';
const ENTRY = '      ';
const BELOW_ENTRY = '        ';

/** The gap between a test's name and its file. */
const COLUMN_GAP = 2;

/** Lists the failures that aren't shown in full, grouped by headline, with the file to replay for each. */
export function showFurther(io: Io, failures: readonly WrittenFailure[]): void {
  const file = failures.find((one) => one.file !== undefined)?.file;
  const tests = count(failures.length, 'further test');
  if (file === undefined) io.out(said(io, `${tests} failed:`));
  else {
    io.out(said(io, `${tests} failed. To see a timeline, replace FILE with a file from this list:`));
    io.out(`${HEAD}${io.colors.bold(replayCommand(io, join(dirname(file), 'FILE')))}`);
  }
  const groups = new Map<string, WrittenFailure[]>();
  for (const one of failures) {
    const head = firstMistake(one.failure.verdict)?.property ?? headline(one.failure.verdict);
    groups.set(head, [...(groups.get(head) ?? []), one]);
  }
  for (const [head, group] of groups) showGroup(io, head, group);
}

/** If several messages differ only in numbers and names, prints just one of them. */
function showGroup(io: Io, head: string, group: readonly WrittenFailure[]): void {
  const { colors, columns } = io;
  const tests = said(io, ` (${count(group.length, 'test')})`);
  io.out(
    `${HEAD}${colors.red(fit(visibleText(said(io, head)), columns - HEAD.length - tests.length))}${tests}`,
  );
  const shown = new Set<string>();
  const [first, ...others] = group.map(({ failure }) =>
    visibleText(saidVerdict(io, firstMistake(failure.verdict) ?? failure.verdict)),
  );
  if (first !== undefined) {
    shown.add(textShape(first));
    for (const line of twoLines(first, columns - MESSAGE.length)) io.out(`${MESSAGE}${line}`);
  }
  const widest = widestOf(group.map(({ failure }) => nameOf(io, failure)));
  const room = columns - ENTRY.length - COLUMN_GAP - widestOf(group.map(fileOf));
  // Align the file names if they all fit.
  const nameColumns = widest <= room ? widest : 0;
  for (const [i, one] of group.entries()) {
    const message = others[i - 1] ?? '';
    const isNew = i > 0 && !shown.has(textShape(message));
    shown.add(textShape(message));
    showEntry(io, one, nameColumns, isNew ? message : undefined);
  }
}

/** Prints the test and its file on one line, or on two if they don't fit. A new kind of message gets its own line. */
function showEntry(io: Io, one: WrittenFailure, nameColumns: number, message: string | undefined): void {
  const { out, colors, columns } = io;
  const name = nameOf(io, one.failure);
  const gap = ' '.repeat(Math.max(0, nameColumns - displayWidth(name)) + COLUMN_GAP);
  const path = fileOf(one);
  const line = `${name}${gap}${path}`.trimEnd();
  if (ENTRY.length + displayWidth(line) > columns) {
    out(`${ENTRY}${fit(name, columns - ENTRY.length)}`);
    // Never truncate a path: the user will copy it.
    if (path !== '') out(`${BELOW_ENTRY}${path}`);
    return;
  }
  out(`${ENTRY}${line}`);
  if (message !== undefined) out(colors.dim(`${BELOW_ENTRY}${fit(message, columns - BELOW_ENTRY.length)}`));
}

function widestOf(texts: readonly string[]): number {
  return Math.max(...texts.map(displayWidth));
}

function fileOf({ file }: WrittenFailure): string {
  return file === undefined ? '' : basename(file);
}

function nameOf(io: Io, { test, seed }: Failure): string {
  return said(io, `${test.id}, seed ${seed}`);
}

function twoLines(text: string, columns: number): string[] {
  const [first = '', ...rest] = wrap(text, columns);
  return rest.length === 0 ? [first] : [first, fit(rest.join(' '), columns)];
}
