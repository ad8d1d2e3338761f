/*
 * An export may replace only what Lockstep wrote. We never see an import, so we remember the last export of each cell,
 * and compare it with the next download of the gradebook.
 *
 * A cell without points says nothing about work that came later. So we also remember which work each cell was for.
 */
import { writeWhole } from '@lockstep/files';
import { toJson } from '@lockstep/runs';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { BadGrading } from '../../formats/bad-grading.ts';
import { readText } from '../../formats/tables.ts';

const FILE = 'exports.json';
const VERSION = 'lockstep-exports/1';

const cellSchema = z.strictObject({
  column: z.string(),
  student: z.string(),
  /** Identifies the download that was filled in. */
  download: z.string(),
  /** Counts a folder's exports. This one was the first to write the latest value. */
  export: z.int(),
  atMs: z.number(),
  /** The download's points, or `null` for an empty cell. */
  before: z.number().nullable(),
  /** All values that were exported for that download, oldest first. Any of those files may have been imported. */
  written: z.array(z.number()),
  /** Identifies the student's work at that time, or is `null` if there was none. */
  work: z.string().nullable().exactOptional(),
  /** If the cell still holds `before`, that may be only because the export hasn't reached it. */
  isPending: z.boolean(),
});

const historySchema = z.strictObject({ version: z.literal(VERSION), cells: z.array(cellSchema) });

type WrittenCell = z.infer<typeof cellSchema>;

/** What a folder's exports last wrote into each cell of a platform's gradebook. */
export type ExportHistory = readonly WrittenCell[];

/** Reads the history of a results folder. Throws {@link BadGrading} if it's damaged. */
export function readExportHistory(folder: string): ExportHistory {
  const file = join(folder, FILE);
  if (!existsSync(file)) return [];
  try {
    return historySchema.parse(JSON.parse(readText(file))).cells;
  } catch {
    throw new BadGrading(
      `Can't read ${file}. If you delete it, exports leave all points alone that are already in the gradebook.`,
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
  /** Each student's points, or `null` for an empty cell. */
  readonly points: ReadonlyMap<string, number | null>;
  /** When each student's grade or feedback last changed, if the platform says so. */
  readonly modifiedMs: ReadonlyMap<string, number>;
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
  readonly #export: number;
  readonly #otherColumns: ExportHistory;
  readonly #cells: Map<string, WrittenCell>;
  /** For each earlier export, how many of its changes haven't arrived. */
  readonly #waiting = new Map<number, number>();
  /** For each earlier export, its changes that have arrived. One is enough to prove that the file was imported. */
  readonly #arrived: ReadonlyMap<number, readonly WrittenCell[]>;

  constructor(history: ExportHistory, now: DownloadedColumn) {
    this.#now = now;
    this.#export = history.reduce((last, cell) => Math.max(last, cell.export), 0) + 1;
    this.#otherColumns = history.filter(({ column }) => column !== now.column);
    const own = history.filter(({ column }) => column === now.column);
    const changes = own.filter(
      ({ before, written }) => written.length > 0 && !this.#shows(before, written.at(-1)),
    );
    const hasArrived = ({ student, written }: WrittenCell): boolean =>
      this.#shows(now.points.get(student), written.at(-1));
    this.#arrived = Map.groupBy(changes.filter(hasArrived), (cell) => cell.export);
    for (const cell of changes.filter(({ student, before }) => now.points.get(student) === before))
      this.#waiting.set(cell.export, (this.#waiting.get(cell.export) ?? 0) + 1);
    const isPending = (cell: WrittenCell): boolean =>
      cell.isPending && (!this.#arrived.has(cell.export) || this.#wasSkipped(cell));
    this.#cells = new Map(own.map((cell) => [cell.student, { ...cell, isPending: isPending(cell) }]));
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
    if (last.written.some((one) => this.#shows(shown, one))) return 'write';
    if (shown !== last.before || !last.isPending) return 'changed';
    if (this.#wasSkipped(last)) return 'write';
    // People undo a single change by hand, but hardly every change of an export.
    const isUnimported = last.download === this.#now.download || (this.#waiting.get(last.export) ?? 0) > 1;
    return isUnimported || shown === null ? 'write' : 'unclear';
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

  /**
   * True if the cell still has what it had before our export, and hasn't been touched since that file's import. So the
   * import skipped it, as Moodle does after a new comment. A person who undid the import would have left a later time.
   */
  #wasSkipped(cell: WrittenCell): boolean {
    const { points, modifiedMs } = this.#now;
    const ownMs = modifiedMs.get(cell.student);
    if (ownMs === undefined || points.get(cell.student) !== cell.before) return false;
    // The import has stamped the rows that it took. If it took none, only the time of the export is known.
    const stamps = (this.#arrived.get(cell.export) ?? []).flatMap(
      ({ student }) => modifiedMs.get(student) ?? [],
    );
    const importMs = stamps.length > 0 ? Math.min(...stamps) : cell.atMs + ATTEMPTS_MS;
    return ownMs <= importMs;
  }

  #set(student: string, cell: Pick<WrittenCell, 'written' | 'work' | 'isPending'>): void {
    const { column, download, points } = this.#now;
    const before = points.get(student) ?? null;
    this.#cells.set(student, {
      column,
      student,
      download,
      export: this.#export,
      atMs: this.#nowMs,
      before,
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
