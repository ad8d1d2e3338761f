import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

/** The largest file of some kind that we read. */
export interface SizeLimit {
  readonly mib: number;
  /** The kind of file, such as `a handout`. */
  readonly of: string;
}

/** A file is larger than its limit. The message is a sentence for the user. */
export class FileTooLarge extends Error {
  override readonly name = 'FileTooLarge';

  constructor(path: string, { mib, of }: SizeLimit) {
    super(`${path} is larger than ${mib} MiB, the limit for ${of}.`);
  }
}

const PIECE_BYTES = 65_536;

/** Reads a whole file, or throws {@link FileTooLarge} before it has taken more memory than the limit. */
export function readLimited(path: string, limit: SizeLimit): Buffer {
  const maxBytes = limit.mib * 2 ** 20;
  const file = openSync(path, 'r');
  try {
    if (fstatSync(file).size > maxBytes) throw new FileTooLarge(path, limit);
    // A pipe or a device has no size, and may never end.
    const buffer = Buffer.allocUnsafe(PIECE_BYTES);
    const pieces: Buffer[] = [];
    let total = 0;
    for (let length = readSync(file, buffer); length > 0; length = readSync(file, buffer)) {
      total += length;
      if (total > maxBytes) throw new FileTooLarge(path, limit);
      pieces.push(Buffer.from(buffer.subarray(0, length)));
    }
    return Buffer.concat(pieces);
  } finally {
    closeSync(file);
  }
}
