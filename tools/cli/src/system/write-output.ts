import { closeToOthers, writeWhole, type WriteOptions } from '@lockstep/files';
import { lstatSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { UsageError } from '../terminal/exit.ts';

const DESCRIPTOR = /^\/(?:dev\/(?:std|fd\/)|proc\/)/;

/**
 * Writes a file that the user has named. A link is followed, and a pipe or a device can't be written atomically. Don't
 * use this for a path that we choose: a submission could link it.
 */
export function writeOutput(file: string, contents: string | Uint8Array, options: WriteOptions = {}): void {
  try {
    const path = resolve(file);
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) writeWhole(path, contents, options);
    else if (isReplaceable(path)) writeWhole(realpathSync(path), contents, options);
    else writeThrough(file, contents, options);
  } catch (error) {
    throw new UsageError(`Can't write ${file}: ${(error as Error).message}`);
  }
}

/** `/dev/stdout` may lead to a regular file, but a shell has that file open. */
function isReplaceable(path: string): boolean {
  return !DESCRIPTOR.test(path) && statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

function writeThrough(file: string, contents: string | Uint8Array, { isPrivate }: WriteOptions): void {
  if (isPrivate && statSync(file, { throwIfNoEntry: false })?.isFile() === true) closeToOthers(file);
  // oxlint-disable-next-line house/whole-writes -- a rename would replace the link, pipe or device
  writeFileSync(file, contents, { mode: isPrivate ? 0o600 : 0o666 });
}
