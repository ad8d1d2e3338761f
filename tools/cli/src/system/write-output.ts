import { closeToOthers, writeWhole, type WriteOptions } from '@lockstep/files';
import { lstatSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../terminal/exit.ts';

/**
 * Writes a file that the user has named. A rename would replace a link, a pipe or a device such as `/dev/stdout`, so
 * only a regular file is written atomically. Don't use this for a path that we choose: a submission could link it.
 */
export function writeOutput(file: string, contents: string | Uint8Array, options: WriteOptions = {}): void {
  try {
    if (lstatSync(file, { throwIfNoEntry: false })?.isFile() === false) writeThrough(file, contents, options);
    else writeWhole(resolve(file), contents, options);
  } catch (error) {
    throw new UsageError(`Can't write ${file}: ${(error as Error).message}`);
  }
}

function writeThrough(file: string, contents: string | Uint8Array, { isPrivate }: WriteOptions): void {
  if (isPrivate && statSync(file, { throwIfNoEntry: false })?.isFile() === true) closeToOthers(file);
  // oxlint-disable-next-line house/whole-writes -- a rename would replace the link, pipe or device
  writeFileSync(file, contents, { mode: isPrivate ? 0o600 : 0o666 });
}
