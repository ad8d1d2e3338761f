import { writeWhole } from '@lockstep/files';
import { lstatSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../terminal/exit.ts';

/**
 * Writes a file that the user has named. A rename would replace a link, a pipe or a device such as `/dev/stdout`, so
 * only a regular file is written atomically. Don't use this for a path that we choose: a submission could link it.
 */
export function writeOutput(file: string, contents: string | Uint8Array): void {
  try {
    // oxlint-disable-next-line house/whole-writes -- a rename would replace the link, pipe or device
    if (lstatSync(file, { throwIfNoEntry: false })?.isFile() === false) writeFileSync(file, contents);
    else writeWhole(resolve(file), contents);
  } catch (error) {
    throw new UsageError(`Can't write ${file}: ${(error as Error).message}`);
  }
}
