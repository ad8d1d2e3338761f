import { crc32 } from 'node:zlib';
import { decode, encode } from '@lockstep/api';
import type { Value } from '@lockstep/api';
import type { Batch, Change, Stored } from './contents.ts';
import { fromFields, isPlace, toFields } from './place.ts';

/*
 * A record of the log, little endian:
 *
 *   4 bytes  marker, used to find records after a damaged one
 *   4 bytes  length of the content
 *   6 bytes  position in the file up to which everything was durable before this record was written
 *   4 bytes  CRC-32 of all the rest, seeded with the file's salt
 *   …        the content: one batch in the canonical encoding
 *
 * The salt stops other bytes from passing as a record. Such bytes can come from a stored value that contains part of
 * a log, or from a deleted file whose blocks reappear in a torn tail.
 */

const MARK = Buffer.from('LSr1');
const HEADER_BYTES = 18;

/** The maximum total size of a batch's names and values. */
export const MAX_BATCH_BYTES = 1_024 * 1_048_576;

/** A record that was read from the log. */
export interface StoredRecord {
  readonly batch: Batch<Stored>;
  readonly durableUpTo: number;
  /** The position of the next record. */
  readonly end: number;
}

/** Encodes a batch as the content of a record. */
export function encodeBatch({ scope, changes }: Batch<Stored>): Uint8Array {
  return encode([
    scope,
    changes.map(([name, value]) => [name, value !== undefined && isPlace(value) ? toFields(value) : value]),
  ]);
}

/** Adds the record header to the content. */
export function toRecord(content: Uint8Array, durableUpTo: number, salt: number): Uint8Array {
  const record = Buffer.alloc(HEADER_BYTES + content.length);
  MARK.copy(record, 0);
  record.writeUInt32LE(content.length, 4);
  record.writeUIntLE(durableUpTo, 8, 6);
  record.set(content, HEADER_BYTES);
  record.writeUInt32LE(checksum(record, salt), 14);
  return record;
}

/** The size of a record with content of this length. */
export function recordBytes(contentBytes: number): number {
  return HEADER_BYTES + contentBytes;
}

/** Reads the record at `position`. Returns undefined if it is incomplete or damaged. */
export function readRecord(file: Buffer, position: number, salt: number): StoredRecord | undefined {
  if (position + HEADER_BYTES > file.length || !hasMark(file, position)) return undefined;
  const end = position + HEADER_BYTES + file.readUInt32LE(position + 4);
  const durableUpTo = file.readUIntLE(position + 8, 6);
  if (end > file.length || durableUpTo > position) return undefined;
  const record = file.subarray(position, end);
  if (record.readUInt32LE(14) !== checksum(record, salt)) return undefined;
  const batch = toBatch(record.subarray(HEADER_BYTES));
  return batch === undefined ? undefined : { batch, durableUpTo, end };
}

/** Finds the next record marker at or after `position`. Returns the file's length if there is none. */
export function nextMarker(file: Buffer, position: number): number {
  const found = file.indexOf(MARK, position);
  return found < 0 ? file.length : found;
}

function hasMark(file: Buffer, position: number): boolean {
  return MARK.equals(file.subarray(position, position + MARK.length));
}

function checksum(record: Uint8Array, salt: number): number {
  return crc32(record.subarray(HEADER_BYTES), crc32(record.subarray(0, 14), salt));
}

function toBatch(content: Uint8Array): Batch<Stored> | undefined {
  // The disk keeps the decoded bytes, so they must be copies. `slice` copies a plain Uint8Array, but not a Buffer.
  const bytes = new Uint8Array(content.buffer, content.byteOffset, content.byteLength);
  const value = decodeOrUndefined(bytes);
  if (!Array.isArray(value)) return undefined;
  const [scope, changes] = value as readonly Value[];
  if (typeof scope !== 'string' || !Array.isArray(changes)) return undefined;
  const read = changes.map(toChange);
  return read.every((change) => change !== undefined) ? { scope, changes: read } : undefined;
}

function decodeOrUndefined(bytes: Uint8Array): Value {
  try {
    return decode(bytes);
  } catch {
    return undefined;
  }
}

function toChange(change: unknown): Change<Stored> | undefined {
  if (!Array.isArray(change) || change.length !== 2) return undefined;
  const [name, value] = change as readonly unknown[];
  if (typeof name !== 'string') return undefined;
  if (value === undefined || value instanceof Uint8Array) return [name, value];
  const place = fromFields(value);
  return place === undefined ? undefined : [name, place];
}
