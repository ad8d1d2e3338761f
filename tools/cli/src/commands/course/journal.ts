/* A write-ahead log for a course's files. Half an update would look like the teacher's edits to the next one. */
import { isTemporaryName, writeWhole } from '@lockstep/files';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { BYTES, mergeLines } from './merge-lines.ts';
import { readIfThere } from './merge.ts';

const JOURNAL = 'lockstep/unfinished-update.json';

interface Entry {
  readonly path: string;
  /** Absent for a new file. */
  readonly before?: string;
  readonly after: string;
}

/** Writes files into a course. After an interruption, {@link finishWrites} writes the rest. */
export function writeTogether(course: string, files: ReadonlyMap<string, Buffer>): void {
  const entries = [...files].map(([path, after]) => ({
    path,
    before: readIfThere(join(course, path))?.toString(BYTES),
    after: after.toString(BYTES),
  }));
  writeWhole(join(course, JOURNAL), JSON.stringify(entries));
  finishWrites(course);
}

/** Keeps what the teacher has edited since. Returns the files written, or `undefined` if there was no log. */
export function finishWrites(course: string): string[] | undefined {
  const journal = readIfThere(join(course, JOURNAL));
  if (journal === undefined) return undefined;
  const entries = JSON.parse(String(journal)) as Entry[];
  const folders = [JOURNAL, ...entries.map(({ path }) => path)].map((path) => dirname(join(course, path)));
  for (const folder of new Set(folders)) removeDrafts(folder);
  const written: string[] = [];
  for (const { path, before, after } of entries) {
    const [file, next] = [readIfThere(join(course, path)), Buffer.from(after, BYTES)];
    const base = before === undefined ? before : Buffer.from(before, BYTES);
    const content = file?.toString(BYTES) === before ? next : file && mergeLines(file, base, next).kept;
    if (content === undefined || file?.equals(content) === true) continue;
    writeWhole(join(course, path), content);
    written.push(path);
  }
  rmSync(join(course, JOURNAL));
  return written;
}

/** An interrupted {@link writeWhole} leaves its temporary file, which the teacher would commit. */
function removeDrafts(folder: string): void {
  for (const name of existsSync(folder) ? readdirSync(folder) : [])
    if (isTemporaryName(name)) rmSync(join(folder, name), { recursive: true });
}
