/*
 * An export may replace only what Lockstep wrote. We never see an import, so we remember the last export of each cell,
 * and compare it with the next download of the gradebook.
 *
 * A cell that still has its former points may have missed the import, or a person may have undone the import. We
 * write it again only if the download proves that nobody has touched it.
 *
 * A cell without points says nothing about work that came later. So we also remember which work each cell was for.
 */
import { msg } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import { toJson } from '@lockstep/runs';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { GradingError } from '../../formats/grading-error.ts';
import { MINUTE_MS } from '../../platforms/lateness.ts';
import { readText } from '../../formats/tables.ts';

const FILE = 'exports.json';
const VERSION = 'lockstep-exports/1';

const cellSchema = z.object({
  column: z.string(),
  student: z.string(),
  /** Identifies the download that was filled in. */
  download: z.string(),
  /** That download is no newer than this. */
  downloadedMs: z.number().exactOptional(),
  atMs: z.number(),
  /** The download's points, or `null` for an empty cell. */
  before: z.number().nullable(),
  /** The download's time of the last change, or `null` for none. Absent unless any import would change that time. */
  modifiedMs: z.number().nullable().exactOptional(),
  /** All values that were exported for that download, oldest first. Any of those files may have been imported. */
  written: z.array(z.number()),
  /** Identifies the student's work at that time, or is `null` if there was none. */
  work: z.string().nullable().exactOptional(),
  /** False if `before` is a person's, and only `--overwrite` let us replace it. */
  isPending: z.boolean(),
});

const historySchema = z.strictObject({ version: z.literal(VERSION), cells: z.array(cellSchema) });

type WrittenCell = z.infer<typeof cellSchema>;

/** What a folder's exports last wrote into each cell of a platform's gradebook. */
export type ExportHistory = readonly WrittenCell[];

/** Reads the history of a results folder. Throws {@link GradingError} if it's damaged. */
export function readExportHistory(folder: string): ExportHistory {
  const file = join(folder, FILE);
  if (!existsSync(file)) return [];
  try {
    return historySchema.parse(JSON.parse(readText(file))).cells;
  } catch {
    throw new GradingError(
      msg`Can't read ${file}. If you delete it, exports leave all points alone that are already in the
          gradebook.`,
    );
  }
}

/** Stores the history in a results folder. A regrade leaves it there. */
export function writeExportHistory(folder: string, cells: ExportHistory): void {
  writeWhole(join(folder, FILE), toJson({ version: VERSION, cells }), { isPrivate: true });
}

/** One column of a downloaded gradebook. */
export interface DownloadedColumn {
  /** Stays the same if the teacher renames the assignment. */
  readonly column: string;
  /** Differs for each download, even if the contents are equal. */
  readonly download: string;
  /** The download is no newer than this. */
  readonly downloadedMs: number;
  /** Each student's points, or `null` for an empty cell. */
  readonly points: ReadonlyMap<string, number | null>;
  /** When each student's grade or feedback last changed, to the minute, if the platform says so. `null` means never. */
  readonly modifiedMs: ReadonlyMap<string, number | null>;
  /** How many decimals the platform shows. */
  readonly decimals: number;
}

/** The points for a cell. */
export interface Grade {
  readonly points: number;
  /** Identifies the work that earned them, or is `null` if there is none. */
  readonly work: string | null;
}

/**
 * What an export may do with a cell.
 *
 * - `write`: it's empty, has our points, or has a 0 from before the student handed in.
 * - `same`: it has the right points, although the platform shows them rounded.
 * - `changed`: a person changed it after our export.
 * - `foreign`: it has points, and we never wrote any.
 * - `unclear`: our last export of it wasn't imported, or a person undid it.
 */
export type CellVerdict = 'write' | 'same' | 'changed' | 'foreign' | 'unclear';

/** Exports in quick succession are attempts at one import. After this time, a file has probably been imported. */
const ATTEMPTS_MS = 15 * 60_000;

/** Decides which cells of a column an export may write, and records the cells that it writes. */
export class ColumnHistory {
  readonly #now: DownloadedColumn;
  readonly #nowMs = Date.now();
  readonly #otherColumns: ExportHistory;
  readonly #cells: Map<string, WrittenCell>;

  constructor(history: ExportHistory, now: DownloadedColumn) {
    this.#now = now;
    this.#otherColumns = history.filter(({ column }) => column !== now.column);
    const own = history.filter(({ column }) => column === now.column);
    this.#cells = new Map(own.map((cell) => [cell.student, cell]));
  }

  /** The students whose cells have taken our points since an earlier download, each with that download's time. */
  get arrivals(): Map<string, number> {
    const arrivals = new Map<string, number>();
    for (const { student, before, written, downloadedMs } of this.#cells.values()) {
      const isOurs = (shown: number | null | undefined): boolean => this.#shows(shown, written.at(-1));
      const hasArrived = !isOurs(before) && isOurs(this.#now.points.get(student));
      if (hasArrived && downloadedMs !== undefined) arrivals.set(student, downloadedMs);
    }
    return arrivals;
  }

  /** True if this download was already filled in a while ago. It then lacks whatever people have typed since. */
  get isStale(): boolean {
    return this.#cells
      .values()
      .some(({ download, atMs }) => download === this.#now.download && this.#nowMs - atMs > ATTEMPTS_MS);
  }

  /** The history, with the cells that {@link record} has added. */
  get history(): ExportHistory {
    return [...this.#otherColumns, ...this.#cells.values()];
  }

  /** Decides whether a student's cell may get these points. */
  verdict(student: string, { points, work }: Grade): CellVerdict {
    const [shown = null, last] = [this.#now.points.get(student), this.#cells.get(student)];
    if (shown === points) return 'write';
    // Moodle empties the cell for a new attempt, and Canvas keeps its 0 for missing work when the work arrives.
    const hasNewWork = last?.work !== undefined && work !== null && work !== last.work;
    if (hasNewWork && (shown === null || (shown === 0 && last.work === null))) return 'write';
    if (last === undefined || last.written.length === 0) return shown === null ? 'write' : 'foreign';
    // A person may have typed the rounded number, and we have nothing new to write.
    if (last.written.every((one) => one === points) && this.#shows(shown, points)) return 'same';
    if (this.#shows(shown, last.written.at(-1))) return 'write';
    if (shown === last.before && last.isPending) return this.#isUntouched(last) ? 'write' : 'unclear';
    return last.written.some((one) => this.#shows(shown, one)) ? 'unclear' : 'changed';
  }

  /** True if the cell has these points, and no export of this download can have changed it since. */
  hasAlready(student: string, points: number): boolean {
    const { download, written = [] } = this.#cells.get(student) ?? {};
    const mayHaveChanged = download === this.#now.download && written.some((one) => one !== points);
    return this.#now.points.get(student) === points && !mayHaveChanged;
  }

  /** True if the cell has fewer points than our last export gave it. */
  isLowered(student: string): boolean {
    return (this.#now.points.get(student) ?? Infinity) < (this.lastWritten(student) ?? 0);
  }

  /** The points of the last export that had this cell. */
  lastWritten(student: string): number | undefined {
    return this.#cells.get(student)?.written.at(-1);
  }

  /** Returns our points that the cell has, or will have once the last export of this download is imported. */
  standing(student: string): number | undefined {
    const { download, written = [] } = this.#cells.get(student) ?? {};
    if (download === this.#now.download) return written.at(-1);
    return written.findLast((one) => this.#shows(this.#now.points.get(student), one));
  }

  /** Notes that the export writes these points. */
  record(student: string, grade: Grade): void {
    const last = this.#cells.get(student);
    const earlier = last?.download === this.#now.download ? last.written : [];
    if (earlier.at(-1) === grade.points) return;
    // Permission to overwrite a person's points holds for one export.
    const isPending = this.verdict(student, grade) === 'write';
    this.#set(student, { written: [...earlier, grade.points], work: grade.work, isPending });
  }

  /** Notes that the student has no work. A 0 that we didn't write is then known to be for missing work. */
  recordAbsence(student: string): void {
    if (this.#now.points.get(student) === 0 && !this.#cells.has(student))
      this.#set(student, { written: [], work: null, isPending: false });
  }

  /** True if this is the download that we filled in, or if the cell's time of the last change is still the same. */
  #isUntouched({ student, download, modifiedMs }: WrittenCell): boolean {
    if (download === this.#now.download) return true;
    return modifiedMs !== undefined && modifiedMs === this.#now.modifiedMs.get(student);
  }

  /** Returns the cell's time of the last change, unless an import and its undoing could leave that time as it is. */
  #timeBeforeImport(student: string): number | null | undefined {
    const last = this.#cells.get(student);
    // The first file of this download may be the one that was imported.
    if (last?.download === this.#now.download) return last.modifiedMs;
    const ms = this.#now.modifiedMs.get(student);
    const isThisMinute = typeof ms === 'number' && this.#nowMs < ms + MINUTE_MS;
    return isThisMinute ? undefined : ms;
  }

  #set(student: string, cell: Pick<WrittenCell, 'written' | 'work' | 'isPending'>): void {
    const { column, download, downloadedMs, points } = this.#now;
    const modifiedMs = this.#timeBeforeImport(student);
    this.#cells.set(student, {
      column,
      student,
      download,
      downloadedMs,
      atMs: this.#nowMs,
      before: points.get(student) ?? null,
      ...(modifiedMs !== undefined && { modifiedMs }),
      ...cell,
    });
  }

  /** True if the platform would show our points as this number. */
  #shows(shown: number | null | undefined, points: number | undefined): boolean {
    if (typeof shown !== 'number' || points === undefined) return false;
    const scale = 10 ** this.#now.decimals;
    return Math.round(shown * scale) === Math.round(Number((points * scale).toFixed(6)));
  }
}
