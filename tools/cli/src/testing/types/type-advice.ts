import { visibleText } from '@lockstep/test-harness/text';
import { LineIndex } from '@lockstep/test-harness/trace';
import { resolve } from 'node:path';
import { readWork } from '../../code/build-work.ts';
import { withPaths } from '../../code/cited-files.ts';
import { codeRow } from '../../failures/code-frame.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { withStatusMessage } from '../../terminal/progress.ts';
import { shortPath } from '../../terminal/shell.ts';
import { msg, type Text } from '@lockstep/sentences';
import type { SuiteRun } from '../plan/prepare.ts';
import { namesWhatIsMissing, typeErrors } from './typecheck.ts';

const MAX_TYPE_ERRORS = 5;

/** Checks the code's types once `due` resolves, and returns a function that prints the errors. */
export function startTypeCheck(
  io: Io,
  { lab, loaded, options: { impl } }: SuiteRun,
  signal: AbortSignal,
  due?: Promise<void>,
): (hasFailed: boolean) => Promise<void> {
  if (impl === undefined || loaded.lab.dialect !== undefined) return () => Promise.resolve();
  const checking = typeErrors(impl, lab, signal, due);
  return async (hasFailed) => {
    const errors = await withStatusMessage(io, 'checking types', checking);
    if (errors.length === 0) return;
    const read = await readWork(impl, lab);
    const files = read.ok ? [...read.sources.files].map(([path, text]) => ({ path, text })) : [];
    const index = new LineIndex({ files, steps: [], events: [] });
    const folder = shortPath(resolve(impl));
    const missing = errors.filter(namesWhatIsMissing);
    list(io, "Your code uses names that don't exist here:", missing, index, folder);
    const others = errors.filter((error) => !namesWhatIsMissing(error));
    list(io, titleOf(others.length, folder, hasFailed), others, index, folder);
  };
}

function titleOf(count: number, folder: string, hasFailed: boolean): Text {
  if (count === 1)
    return hasFailed
      ? msg`Check 1 type error in ${folder} first:`
      : msg`1 type error in ${folder} (the tests run anyway):`;
  return hasFailed
    ? msg`Check ${count} type errors in ${folder} first:`
    : msg`${count} type errors in ${folder} (the tests run anyway):`;
}

function list(io: Io, title: Text, errors: readonly string[], index: LineIndex, folder: string): void {
  if (errors.length === 0) return;
  io.err(io.errColors.yellow(localize(io, title)));
  for (const error of errors.slice(0, MAX_TYPE_ERRORS)) {
    io.err(`  ${visibleText(withPaths(error, [folder]))}`);
    const [, file = '', line] = /^(.+?):(\d+):\d+: /.exec(error) ?? [];
    const id = index.idOf({ file, line: Number(line) });
    if (index.textOf(id) !== '') io.err(io.errColors.cyan(codeRow(io, index, id)));
  }
  if (errors.length > MAX_TYPE_ERRORS)
    io.err(localize(io, msg`  … and ${errors.length - MAX_TYPE_ERRORS} more`));
}
