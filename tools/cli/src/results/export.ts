import {
  BadGrading,
  EXPORT_FORMATS,
  exportResults,
  writeWhole,
  type Exported,
  type ExportFormat,
} from '@lockstep/grader';
import { visibleLines, visibleText } from '@lockstep/test-harness/text';
import { resolve } from 'node:path';
import { EXIT, UsageError } from '../shared/exit.ts';
import { said, type Io } from '../shared/io.ts';
import { speechOf } from '../shared/page-language.ts';
import { renderTable } from '../shared/table.ts';
import { showChanges } from './changes.ts';
import { readRows } from './rows.ts';

/** The options of `lockstep results export`. */
export interface ExportOptions {
  readonly from: string;
  readonly to?: string;
  readonly student?: readonly string[];
  readonly roster?: string;
  readonly column?: string;
  readonly lab?: readonly string[];
  readonly encoding?: string;
}

/** Writes results in another tool's format. */
export function exportCommand(io: Io, format: string | undefined, options: ExportOptions): number {
  if (format === undefined) {
    const rows = Object.entries(EXPORT_FORMATS).map(([name, { about }]) => [name, said(io, about)]);
    io.out(renderTable(io, [{ title: said(io, 'format') }, { title: said(io, 'description') }], rows));
    return EXIT.ok;
  }
  if (!isFormat(format)) {
    throw new UsageError(
      `There is no format ${format}. Choose one of ${Object.keys(EXPORT_FORMATS).join(', ')}.`,
    );
  }
  const { content, notes, changes } = make(format, { ...options, ...speechOf(io) });
  if (changes !== undefined) showChanges(io, changes);
  for (const note of notes) io.err(visibleText(said(io, note)));
  if (options.to !== undefined) write(options.to, content);
  else if (typeof content === 'string') io.out(forTerminal(content));
  else throw new UsageError(`The format ${format} is binary. Choose an output file with --to.`);
  return EXIT.ok;
}

/** Keeps the byte order mark. The output may be redirected to a file, and spreadsheets need the mark. */
function forTerminal(content: string): string {
  const [, mark = '', text = ''] = /^(\ufeff?)([^]*)$/.exec(content.trimEnd()) ?? [];
  return mark + visibleLines(text);
}

function isFormat(name: string): name is ExportFormat {
  return Object.hasOwn(EXPORT_FORMATS, name);
}

function make(
  format: ExportFormat,
  { from, student, speech, ...options }: ExportOptions & ReturnType<typeof speechOf>,
): Exported {
  const { folder, results, isExcerpt } = readRows(from, student);
  const { roster, column, lab, encoding } = options;
  try {
    return exportResults(format, {
      results,
      times: folder.times,
      env: process.env,
      isExcerpt,
      ...(lab === undefined ? {} : { labs: lab }),
      ...(speech === undefined ? {} : { speech }),
      ...(roster === undefined ? {} : { roster }),
      ...(column === undefined ? {} : { column }),
      ...(encoding === undefined ? {} : { encoding }),
    });
  } catch (error) {
    if (error instanceof BadGrading) throw new UsageError(error.message);
    throw error;
  }
}

function write(file: string, content: string | Uint8Array): void {
  try {
    writeWhole(resolve(file), content);
  } catch (error) {
    throw new UsageError(`Can't write ${file}: ${(error as Error).message}`);
  }
}
