import { checkOutput, isStream } from '@lockstep/files';
import { GradingError, namedLists, readGradingConfig, ResultsFolder } from '@lockstep/grader';
import { existsSync, lstatSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { writeOutput } from '../../system/write-output.ts';
import { isRecordedExport, recordExport } from './export-digests.ts';

interface Inputs {
  readonly from: string;
  readonly roster?: string;
  readonly force?: boolean;
}

/** The file of `--to`. */
export class ExportFile {
  readonly path: string;
  readonly #from: string;
  readonly #force: boolean | undefined;

  /** Throws if the file is an input. An export leaves out most of a gradebook's columns and some of its rows. */
  constructor(path: string, { from, roster, force }: Inputs) {
    this.path = path;
    this.#from = from;
    this.#force = force;
    if (!existsSync(path)) return;
    const stored = ['results.json', 'times.json', 'exports.json'].map((name) => join(from, name));
    checkOutput(path, { inputs: [roster, ...stored, ...listsOf(from)], isOurs: () => true });
  }

  /** Throws if the file is the teacher's own. Replacing a file with the same content destroys nothing. */
  checkFor(content: string | Uint8Array): void {
    const isOurs = (): boolean => this.#isOurs() || readFileSync(this.path).equals(Buffer.from(content));
    checkOutput(this.path, { isOurs, force: this.#force });
  }

  write(content: string | Uint8Array): void {
    recordExport(this.#from, content);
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
    if (isStream(this.path)) return false;
    try {
      return isRecordedExport(this.#from, readFileSync(this.path));
    } catch {
      // A file that we can't read is no export of ours.
      return false;
    }
  }
}

/** The settings of a results folder, and the lists that they name. */
function listsOf(from: string): string[] {
  const { origin, times } = new ResultsFolder(from);
  if (times?.settings === undefined) return [];
  const file = resolve(origin, times.settings.file);
  try {
    return [file, ...namedLists(readGradingConfig(file)).all];
  } catch (error) {
    if (error instanceof GradingError) return [file];
    throw error;
  }
}
