import { decode, encode } from '@lockstep/api';
import type { ApplyMessage } from '@lockstep/api';

/** Each message is prefixed with its length, big endian. */
const HEADER_BYTES = 4;

/** Encodes a log message with everything that a service needs to reach the same state. */
export function encodeMessage(message: ApplyMessage): Uint8Array {
  const { kind, index, term } = message;
  return encode([kind, index, term, kind === 'snapshot' ? message.data : message.command], 'entry');
}

/** @throws `RangeError` if the bytes didn't come from {@link encodeMessage}. */
export function decodeMessage(bytes: Uint8Array): ApplyMessage {
  const value = decode(bytes);
  const [kind, index, term, content] = Array.isArray(value) ? value : [];
  if (typeof index !== 'number' || typeof term !== 'number')
    throw new RangeError('an entry has no index or term');
  if (kind === 'snapshot') return { kind, index, term, data: content };
  if (kind === 'command') return { kind, index, term, command: content };
  throw new RangeError('an entry has an unknown kind');
}

/** Concatenates byte arrays. */
export function concatenate(pieces: readonly Uint8Array[]): Uint8Array {
  const joined = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let position = 0;
  for (const piece of pieces) {
    joined.set(piece, position);
    position += piece.length;
  }
  return joined;
}

/** Joins messages, each prefixed with its length. */
export function joinEntries(entries: readonly Uint8Array[]): Uint8Array {
  const joined = new Uint8Array(entries.reduce((sum, { length }) => sum + HEADER_BYTES + length, 0));
  const view = new DataView(joined.buffer);
  let position = 0;
  for (const entry of entries) {
    view.setUint32(position, entry.length);
    joined.set(entry, position + HEADER_BYTES);
    position += HEADER_BYTES + entry.length;
  }
  return joined;
}

/** Reverses {@link joinEntries}. */
export function splitEntries(joined: Uint8Array): Uint8Array[] {
  const view = new DataView(joined.buffer, joined.byteOffset, joined.byteLength);
  const entries: Uint8Array[] = [];
  for (let position = 0; position < joined.length;) {
    const start = position + HEADER_BYTES;
    position = start > joined.length ? start : start + view.getUint32(position);
    if (position > joined.length) throw new RangeError('an entry is truncated');
    if (position === start) throw new RangeError('an entry is empty');
    entries.push(joined.slice(start, position));
  }
  return entries;
}
