/*
 * One file name often serves all assignments, so no results folder knows whether the file is an export. The cache has a
 * digest of each export that we wrote. We take any other file for the teacher's own.
 */
import { BadGrading, namedLists, readGradingConfig, ResultsFolder } from '@lockstep/grader';
import { keepNote, readNote } from '@lockstep/test-harness/programs';
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { writeOutput } from '../../system/write-output.ts';
import { UsageError } from '../../terminal/exit.ts';

interface Inputs {
  readonly from: string;
  readonly roster?: string;
  readonly force?: boolean;
}

/** The file of `--to`. */
export class ExportFile {
  readonly path: string;

  /** Throws a usage error if an export mustn't replace the file. */
  constructor(path: string, { from, roster, force = false }: Inputs) {
    this.path = path;
    if (!existsSync(path)) return;
    const isSame = (file: string): boolean => existsSync(file) && realpathSync(file) === realpathSync(path);
    const stats = statSync(path);
    if (!stats.isFile()) return;
    // An export leaves out most of a gradebook's columns and some of its rows.
    const stored = ['results.json', 'times.json', 'exports.json'].map((name) => join(from, name));
    if ([roster ?? [], stored, listsOf(from)].flat().some(isSame))
      throw new UsageError(
        `The export reads ${path}, so it can't write to it. Choose another file with --to.`,
      );
    if (!force && stats.size > 0 && !this.#isOurs())
      throw new UsageError(
        `${path} exists, and isn't an earlier export. Choose another file with --to, or replace it with --force.`,
      );
  }

  write(content: string | Uint8Array): void {
    keepNote(noteOn(content), true);
    writeOutput(this.path, content, { isPrivate: true });
  }

  /** Removes the file if it's an earlier export, and unedited. Returns whether it did. */
  removeEarlier(): boolean {
    if (!this.#isOurs()) return false;
    try {
      if (lstatSync(this.path).isFile()) rmSync(this.path);
      else writeOutput(this.path, '');
      return true;
    } catch {
      // The reason for the stop matters more.
      return false;
    }
  }

  #isOurs(): boolean {
    if (!existsSync(this.path) || !statSync(this.path).isFile()) return false;
    try {
      return readNote(noteOn(readFileSync(this.path)), Boolean) === true;
    } catch {
      // A file that we can't read is no export of ours.
      return false;
    }
  }
}

function noteOn(content: string | Uint8Array): string {
  return join('exported', createHash('sha256').update(content).digest('hex'));
}

/** The settings of a results folder, and the lists that they name. */
function listsOf(from: string): string[] {
  const { origin, times } = new ResultsFolder(from);
  if (times?.settings === undefined) return [];
  const file = resolve(origin, times.settings.file);
  try {
    return [file, ...namedLists(readGradingConfig(file)).all];
  } catch (error) {
    if (error instanceof BadGrading) return [file];
    throw error;
  }
}
