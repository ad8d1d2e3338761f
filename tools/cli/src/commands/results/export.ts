import {
  BadGrading,
  EXPORT_FORMATS,
  exportResults,
  readExportHistory,
  writeExportHistory,
  type Exported,
  type ExportFormat,
} from '@lockstep/grader';
import { visibleLines, visibleText } from '@lockstep/test-harness/text';
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { refuseOutdated, listSettingsOf } from '../../grading/outdated-results.ts';
import { speechOf } from '../../grading/speech.ts';
import { writeOutput } from '../../system/write-output.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { said, type Io } from '../../terminal/io.ts';
import { renderTable } from '../../terminal/table.ts';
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
  readonly overwrite?: readonly string[];
  readonly encoding?: string;
}

/** Writes results in another tool's format. */
export async function exportCommand(
  io: Io,
  format: string | undefined,
  options: ExportOptions,
): Promise<number> {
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
  refuseOverwriting(options);
  const { content, notes, changes, history } = await make(format, { ...options, ...speechOf(io) });
  if (changes !== undefined) showChanges(io, changes);
  for (const note of notes) io.err(visibleText(said(io, note)));
  if (options.to !== undefined) writeOutput(options.to, content, { isPrivate: true });
  else if (typeof content === 'string') io.out(forTerminal(content));
  else throw new UsageError(`The format ${format} is binary. Choose an output file with --to.`);
  if (history !== undefined) remember(io, options.from, history);
  if (options.to !== undefined) io.err(visibleText(said(io, `The export is in ${options.to}.`)));
  return EXIT.ok;
}

/** Results in a read-only folder can still be exported. Points that we can't remember are safe from later exports. */
function remember(io: Io, folder: string, history: NonNullable<Exported['history']>): void {
  try {
    writeExportHistory(folder, history);
  } catch (error) {
    const { message } = error as Error;
    io.err(
      visibleText(
        said(io, `Can't record this export, so later ones will leave its points alone: ${message}`),
      ),
    );
  }
}

/** An export leaves out most of a gradebook's columns and some of its rows. */
function refuseOverwriting({ to, roster, from }: ExportOptions): void {
  const inputs = [roster ?? [], join(from, 'results.json'), join(from, 'exports.json')]
    .flat()
    .filter(existsSync);
  if (to !== undefined && existsSync(to) && inputs.some((file) => realpathSync(file) === realpathSync(to)))
    throw new UsageError(`The export reads ${to}, so it can't write to it. Choose another file with --to.`);
}

/** Keeps the byte order mark. The output may be redirected to a file, and spreadsheets need the mark. */
function forTerminal(content: string): string {
  const [, mark = '', text = ''] = /^(\ufeff?)([^]*)$/.exec(content.trimEnd()) ?? [];
  return mark + visibleLines(text);
}

function isFormat(name: string): name is ExportFormat {
  return Object.hasOwn(EXPORT_FORMATS, name);
}

async function make(
  format: ExportFormat,
  { from, student, speech, ...options }: ExportOptions & ReturnType<typeof speechOf>,
): Promise<Exported> {
  const { folder, results, isExcerpt } = readRows(from, student);
  const { roster, column, lab, overwrite, encoding } = options;
  try {
    const unchecked = await refuseOutdated(folder);
    const exported = exportResults(format, {
      results,
      times: folder.times,
      env: process.env,
      isExcerpt,
      ...(folder.results === undefined ? {} : { wholeClass: folder.results }),
      ...(lab === undefined ? {} : { labs: lab }),
      ...(speech === undefined ? {} : { speech }),
      ...(roster === undefined
        ? {}
        : { roster, ...listSettingsOf(folder), history: readExportHistory(folder.path) }),
      ...(overwrite === undefined ? {} : { overwrite }),
      ...(column === undefined ? {} : { column }),
      ...(encoding === undefined ? {} : { encoding }),
    });
    return { ...exported, notes: [...exported.notes, ...unchecked] };
  } catch (error) {
    if (error instanceof BadGrading) throw new UsageError(error.message);
    throw error;
  }
}
