import { MessageError, msg } from '@lockstep/sentences';
import { fstatSync, readFileSync, readSync } from 'node:fs';
import { openForReading } from './open.ts';
import { reach } from './place.ts';

/** The largest file of some kind that we read. */
export interface SizeLimit {
  readonly mib: number;
  /** What messages call it, such as `the limit for a handout`. */
  readonly name: string;
}

/** A file, or a part of one, is past its limit. The message is a sentence for the user. */
export class SizeLimitError extends MessageError {
  override readonly name = 'SizeLimitError';
}

const PIECE_BYTES = 65_536;

/** Reads a whole file, or throws {@link SizeLimitError} before it has taken more memory than the limit. */
export function readLimited(path: string, limit: SizeLimit): Buffer {
  const maxBytes = limit.mib * 2 ** 20;
  const refusal = msg`${path} is larger than ${limit.mib} MiB, ${limit.name}.`;
  using file = openForReading(path);
  const stats = fstatSync(file.fd);
  if (stats.size > maxBytes) throw new SizeLimitError(refusal);
  if (stats.isFile() && stats.size > 0) return readFileSync(file.fd);
  // A pipe or a device has no size, and may never end.
  const buffer = Buffer.allocUnsafe(PIECE_BYTES);
  const pieces: Buffer[] = [];
  let total = 0;
  for (let length = readSync(file.fd, buffer); length > 0; length = readSync(file.fd, buffer)) {
    total += length;
    if (total > maxBytes) throw new SizeLimitError(refusal);
    pieces.push(Buffer.from(buffer.subarray(0, length)));
  }
  return Buffer.concat(pieces);
}

/** Reads at most the first bytes of a regular file. */
export function readStart(path: string, bytes: number): Buffer {
  using file = openForReading(path);
  const buffer = Buffer.alloc(bytes);
  return buffer.subarray(0, readSync(file.fd, buffer));
}

/** True for a readable, regular file whose first 128 KiB match `mark`. Each byte counts as one character. */
export function hasMark(path: string, mark: RegExp): boolean {
  try {
    return reach(path)?.isFile() === true && mark.test(readStart(path, 2 * PIECE_BYTES).toString('latin1'));
  } catch {
    return false;
  }
}
