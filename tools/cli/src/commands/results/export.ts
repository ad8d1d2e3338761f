import { msg, textOfError } from '@lockstep/sentences';
import {
  GradingError,
  EXPORT_FORMATS,
  exportResults,
  readExportHistory,
  ungradedUploads,
  writeExportHistory,
  type ExportedFile,
  type ExportFormat,
  type ResultsFolder,
} from '@lockstep/grader';
import { engine } from '@lockstep/runs';
import { visibleLines, visibleText } from '@lockstep/test-harness/text';
import { refuseDoubts } from '../../grading/doubts.ts';
import { refuseOutdated, listSettingsOf } from '../../grading/outdated-results.ts';
import { pageLanguageOptions } from '../../grading/page-language-options.ts';
import { usableLabs } from '../../labs/choose.ts';
import { EXIT, UsageError } from '../../terminal/exit.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { shortPath } from '../../terminal/shell.ts';
import { renderTable } from '../../terminal/table.ts';
import { showChanges } from './changes.ts';
import { ExportFile } from './export-file.ts';
import { withStoredGrades } from './migrations/as-graded.ts';
import { readRows } from './rows.ts';

/** The options of `lockstep results export`. */
export interface ExportOptions {
  readonly from: string;
  readonly to?: string;
  readonly force?: boolean;
  readonly student?: readonly string[];
  readonly roster?: string;
  readonly column?: string;
  readonly outOf?: number;
  readonly lab?: readonly string[];
  readonly overwrite?: readonly string[];
  readonly encoding?: string;
  readonly asGraded?: true;
  readonly deductedBy?: 'lockstep';
}

const MAX_NAMES = 8;

/** Writes results in another tool's format. */
export async function exportCommand(
  io: Io,
  format: string | undefined,
  options: ExportOptions,
): Promise<number> {
  if (format === undefined) {
    const rows = Object.entries(EXPORT_FORMATS).map(([name, { about }]) => [name, localize(io, about)]);
    io.out(
      renderTable(io, [{ title: localize(io, 'format') }, { title: localize(io, 'description') }], rows),
    );
    return EXIT.ok;
  }
  const target = options.to === undefined ? undefined : new ExportFile(options.to, options);
  try {
    return await write(io, format, options, target);
  } catch (error) {
    if (target?.removeEarlier() === true)
      io.err(
        visibleText(
          localize(io, msg`Removed the earlier export in ${target.path}, so that nobody uploads it.`),
        ),
      );
    throw error;
  }
}

async function write(
  io: Io,
  format: string,
  options: ExportOptions,
  target: ExportFile | undefined,
): Promise<number> {
  if (!isFormat(format)) {
    throw new UsageError(
      msg`There is no format ${format}. Choose one of ${Object.keys(EXPORT_FORMATS).join(', ')}.`,
    );
  }
  const { content, notes, changes, history } = await make(format, { ...options, ...pageLanguageOptions(io) });
  target?.checkFor(content);
  if (changes !== undefined) showChanges(io, changes);
  for (const note of notes) io.err(visibleText(localize(io, note)));
  if (target !== undefined) target.write(content);
  else if (typeof content === 'string') io.out(forTerminal(content));
  else throw new UsageError(msg`The format ${format} is binary. Choose an output file with --to.`);
  if (history !== undefined) remember(io, options.from, history);
  if (options.to !== undefined) io.err(visibleText(localize(io, msg`The export is in ${options.to}.`)));
  return EXIT.ok;
}

/** Results in a read-only folder can still be exported. Points that we can't remember are safe from later exports. */
function remember(io: Io, folder: string, history: NonNullable<ExportedFile['history']>): void {
  try {
    writeExportHistory(folder, history);
  } catch (error) {
    const message = textOfError(error);
    io.err(
      visibleText(
        localize(io, msg`Can't record this export, so later ones will leave its points alone: ${message}`),
      ),
    );
  }
}

/** The results say nothing about work that arrived after the grading, and would give it 0 or old points. */
async function refuseUngraded(folder: ResultsFolder): Promise<void> {
  if (folder.times?.uploads === undefined) return;
  const labs = (await usableLabs()).filter(({ id }) => folder.results?.labs.some((lab) => lab.id === id));
  const places = (await ungradedUploads(engine, folder, labs)).map((place) => shortPath(place));
  if (places.length === 0) return;
  const where = shortPath(folder.path);
  const more = places.length > MAX_NAMES ? ' …' : '';
  refuseDoubts([
    msg`These submissions are new or have changed since ${where} was graded:`,
    `  ${places.slice(0, MAX_NAMES).join(', ')}${more}`,
    msg`Grade the class into ${where} again. If they are for other work, rename the class's folder instead.`,
  ]);
}

function noteOnStoredGrades({ results, path }: ResultsFolder): string[] {
  if (results === undefined || withStoredGrades(results, path) === undefined) return [];
  return ['To export the points that the earlier version gave, add --as-graded.'];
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
  { from, student, localizer, ...options }: ExportOptions & ReturnType<typeof pageLanguageOptions>,
): Promise<ExportedFile> {
  const isAsGraded = options.asGraded === true;
  const { folder, results, isExcerpt } = readRows(from, student, isAsGraded);
  const { roster, column, outOf, lab, overwrite, encoding } = options;
  try {
    const unchecked = isAsGraded
      ? [msg`Exporting ${shortPath(folder.path)} as it was graded.`]
      : [...(await refuseOutdated(folder)), ...noteOnStoredGrades(folder)];
    if (!isAsGraded) await refuseUngraded(folder);
    const exported = exportResults(format, {
      results,
      times: folder.times,
      env: process.env,
      isExcerpt,
      ...(folder.results === undefined ? {} : { wholeClass: folder.results }),
      ...(lab === undefined ? {} : { labs: lab }),
      ...(localizer === undefined ? {} : { localizer }),
      ...(roster === undefined
        ? {}
        : {
            roster,
            ...(isAsGraded ? {} : listSettingsOf(folder)),
            ...(options.deductedBy !== undefined && { hasDeductor: true }),
            history: readExportHistory(folder.path),
          }),
      ...(overwrite === undefined ? {} : { overwrite }),
      ...(column === undefined ? {} : { column }),
      ...(outOf === undefined ? {} : { outOf }),
      ...(encoding === undefined ? {} : { encoding }),
    });
    return { ...exported, notes: [...exported.notes, ...unchecked] };
  } catch (error) {
    if (error instanceof GradingError) throw new UsageError(error.text);
    throw error;
  }
}
