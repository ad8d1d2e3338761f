import { msg, textOfError } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import { toJson, type LoadedImplementation } from '@lockstep/runs';
import { failureFileName, type Failure } from '@lockstep/test-harness/trace';
import { renderRunPage, viewOfFailure } from '@lockstep/viewer';
import { rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { remember } from '../code/known-failures.ts';
import { outputFolder } from '../code/output-folder.ts';
import { saveFailedCode } from '../code/recorded-code.ts';
import { inLanguage } from '../language/page-language.ts';
import { localize, type Io } from '../terminal/io.ts';
import { viewCommands } from './failure-view.ts';

/** A failure and the file that it was written to. */
export interface WrittenFailure {
  readonly failure: Failure;
  /** The path as a user would type it. Absent if the file couldn't be written. */
  readonly file?: string;
  /** The path of its page. Absent if the file couldn't be written, or if the run wasn't recorded. */
  readonly page?: string;
}

/** Options for {@link writeFailures}. */
export interface WriteOptions {
  readonly hasPages?: boolean;
  /** Leaves the file and page of an earlier recording as they are. */
  readonly keepsFiles?: boolean;
  /** Whether a test's failure is worth remembering. Default: true. */
  readonly isRare?: ((test: string) => boolean) | undefined;
}

/** Writes a failure's file and its code, without making it a known failure. */
export function writeUntrackedFailure(file: string, failure: Failure, loaded: LoadedImplementation): void {
  writeWhole(resolve(file), toJson(failure));
  saveFailedCode(dirname(file), loaded);
}

/**
 * Writes each failure's file and page, and a copy of the failing code, to `failures` in the {@link outputFolder}.
 */
export async function writeFailures(
  io: Io,
  failures: readonly Failure[],
  loaded: LoadedImplementation,
  { hasPages = true, keepsFiles = false, isRare }: WriteOptions = {},
): Promise<WrittenFailure[]> {
  const folder = join(outputFolder(loaded), 'failures');
  let hasWarned = false;
  const written: WrittenFailure[] = [];
  for (const failure of failures) {
    const file = join(folder, failureFileName(failure.test.id, failure.seed));
    try {
      if (!keepsFiles) writeWhole(resolve(file), toJson(failure));
      if (written.length === 0) saveFailedCode(folder, loaded);
      if (isRare?.(failure.test.id) !== false) remember(loaded, failure);
      const page = file.replace(/json$/, 'html');
      if (!hasPages) {
        // A page from an earlier command would show another run.
        if (!keepsFiles) rmSync(resolve(page), { force: true });
        written.push({ failure, file });
        continue;
      }
      // The page outlasts edits, so its commands ask for the code that failed.
      writeWhole(
        resolve(page),
        await renderRunPage(
          inLanguage(io, viewOfFailure(failure, viewCommands(io, failure, file, { recorded: true }))),
        ),
      );
      written.push({ failure, file, page });
    } catch (error) {
      if (!hasWarned)
        io.err(localize(io, msg`Can't write failure files to ${folder}: ${textOfError(error)}`));
      hasWarned = true;
      written.push({ failure });
    }
  }
  return written;
}
