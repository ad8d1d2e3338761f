import { crc32 } from 'node:zlib';
import type { Files, OpenFile } from './files.ts';

/*
 * A log that has lost its end looks like a shorter log, so a second file notes its length after each sync. That file
 * is never synced itself. A crash can leave it outdated or torn, but it never claims more than was durable.
 */

const NAME = 'disk.length';
const LENGTH_BYTES = 6;

/** Opens the file, and keeps its note. */
export async function openLengthFile(files: Files): Promise<OpenFile> {
  return files.open(NAME, (await files.size(NAME)) === undefined ? undefined : 'keep');
}

/** Encodes a length. The salt ties it to one log, because a rewritten log may be shorter. */
export function encodeLength(length: number, salt: number): Buffer {
  const note = Buffer.alloc(LENGTH_BYTES + 4);
  note.writeUIntLE(length, 0, LENGTH_BYTES);
  note.writeUInt32LE(crc32(note.subarray(0, LENGTH_BYTES), salt), LENGTH_BYTES);
  return note;
}

/** Returns the noted length of the log with this salt, or 0 if there is no valid note. */
export async function readLength(files: Files, salt: number): Promise<number> {
  const note = Buffer.from((await files.read(NAME)) ?? []);
  const length = note.length < LENGTH_BYTES ? 0 : note.readUIntLE(0, LENGTH_BYTES);
  return note.equals(encodeLength(length, salt)) ? length : 0;
}
