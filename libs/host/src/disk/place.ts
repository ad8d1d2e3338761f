import { encode } from '@lockstep/api';

/** The location of a large value in a file next to the log. */
export interface Place {
  /** The number of the file. */
  readonly file: number;
  readonly position: number;
  /** Length of the value in the canonical encoding, in bytes. */
  readonly length: number;
  /** CRC-32 of these bytes. */
  readonly checksum: number;
}

/** Encodes a location for the log. It is an array, so it can't be mistaken for an encoded value. */
export function toFields({ file, position, length, checksum }: Place): readonly number[] {
  return [file, position, length, checksum];
}

/** Reverses {@link toFields}. Returns undefined for anything else. */
export function fromFields(value: unknown): Place | undefined {
  if (!Array.isArray(value) || value.length !== 4) return undefined;
  const [file, position, length, checksum] = value as readonly unknown[];
  if (!isCount(file) || !isCount(position) || !isCount(length) || !isCount(checksum)) return undefined;
  return { file, position, length, checksum };
}

/** True for a location, false for the value itself. */
export function isPlace(value: object): value is Place {
  return !(value instanceof Uint8Array);
}

/** The size of a location in the log. */
export function placeBytes(place: Place): number {
  return encode(toFields(place)).length;
}

function isCount(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;
}
