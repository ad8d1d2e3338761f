import { toJson, writeWhole } from '@lockstep/grader/files';
import type { Loaded } from '@lockstep/grader/runs/implementation';
import { failureFileName, type Failure } from '@lockstep/test-harness/trace';
import { renderRunPage, viewOfFailure } from '@lockstep/viewer';
import { rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { awaitsRecording } from '../shared/failure-source.ts';
import { viewCommands } from '../shared/failure-view.ts';
import { outputFolder } from '../shared/other-language.ts';
import { inLanguage } from '../shared/page-language.ts';
import { keepCode } from '../shared/recorded-code.ts';
import { said, type Io } from '../shared/io.ts';

/** A failure and the file that it was written to. */
export interface WrittenFailure {
  readonly failure: Failure;
  /** The path as a user would type it. Absent if the file couldn't be written. */
  readonly file?: string;
  /** The path of its page. Absent if the file couldn't be written, or if the run wasn't recorded. */
  readonly page?: string;
}

/**
 * Writes each failure's file and page, and a copy of the failing code, to `failures` in the {@link outputFolder}.
 */
export async function writeFailures(
  io: Io,
  failures: readonly Failure[],
  loaded: Loaded,
): Promise<WrittenFailure[]> {
  const folder = join(outputFolder(loaded), 'failures');
  let hasWarned = false;
  const written: WrittenFailure[] = [];
  for (const failure of failures) {
    const file = join(folder, failureFileName(failure.test.id, failure.seed));
    try {
      writeWhole(resolve(file), toJson(failure));
      if (written.length === 0) keepCode(folder, loaded);
      const page = file.replace(/json$/, 'html');
      if (awaitsRecording(failure)) {
        // A page from an earlier command would show another run.
        rmSync(resolve(page), { force: true });
        written.push({ failure, file });
        continue;
      }
      writeWhole(
        resolve(page),
        await renderRunPage(inLanguage(io, viewOfFailure(failure, viewCommands(io, failure, file)))),
      );
      written.push({ failure, file, page });
    } catch (error) {
      if (!hasWarned) io.err(said(io, `Can't write failure files to ${folder}: ${(error as Error).message}`));
      hasWarned = true;
      written.push({ failure });
    }
  }
  return written;
}
