import { msg, textOfError } from '@lockstep/sentences';
import { closeToOthers, isSameFile, isStream, placeOf, writeWhole, type WriteOptions } from '@lockstep/files';
import { statSync, writeFileSync } from 'node:fs';
import { UsageError } from '../terminal/exit.ts';

const STANDARD_STREAMS = [
  ['/dev/stdout', 1],
  ['/dev/stderr', 2],
] as const;

/**
 * Writes a file that the user has named, and that has passed `checkOutput`. A link is followed, and a stream can't be
 * written atomically. Don't use this for a path that we choose: a submission could link it.
 */
export function writeOutput(file: string, contents: string | Uint8Array, options: WriteOptions = {}): void {
  try {
    if (isStream(file)) writeToStream(file, contents, options);
    else writeWhole(placeOf(file), contents, options);
  } catch (error) {
    throw new UsageError(msg`Can't write ${file}: ${textOfError(error)}`);
  }
}

/** A shell may have pointed the stream at a file, and `>>` keeps what that file has. */
function writeToStream(path: string, contents: string | Uint8Array, { isPrivate }: WriteOptions): void {
  const isFile = statSync(path).isFile();
  if (isPrivate && isFile) closeToOthers(path);
  // A second descriptor would have its own position, so the next line that we print would overwrite the output.
  const [, shared] = STANDARD_STREAMS.find(([name]) => isFile && isSameFile(name, path)) ?? [];
  // oxlint-disable-next-line house/whole-writes -- a rename would replace the pipe or device
  writeFileSync(shared ?? path, contents, { flag: 'a' });
}
