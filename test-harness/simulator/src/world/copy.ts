import { copyOf, encode, fieldOf, MAX_VALUE_DEPTH, NotPlainData, PartCount } from '@lockstep/api';
import { Sentence, type Phrase } from '@lockstep/sentences';
import { isPhrase } from '../trace/bounded.ts';
import { hostWork } from './host-work.ts';

/**
 * A copy of a value that passes between nodes, devices and the script. Every message needs one, so a single pass
 * copies, measures and hashes it. A test checks that the size matches the canonical encoding.
 */
export interface ValueCopy {
  value: unknown;
  /** The size in the canonical encoding. */
  bytes: number;
  /** A 32-bit hash of the whole value. */
  hash: number;
}

let bytes = 0;
let hash = 0;
let hasByteArray = false;
let parts = new PartCount(undefined, '');

/** As on a real host. Many references to one long string take little memory, but each must be hashed. */
export const MAX_COPY_BYTES: number = 1024 * 1_048_576;

/** Assigning to these names doesn't create an own property, or throws if the intrinsics are frozen. */
const INHERITED = new Set(Object.getOwnPropertyNames(Object.prototype));

/** Thrown during the copy. The caller then runs `encode` to find the path of the bad value. */
const REFUSED = new NotPlainData('not plain data');

/** Describes the value that {@link copyPlain} copied last. The next copy overwrites it. */
export const lastCopy = { bytes: 0, hash: 0, hasByteArray: false };

/** The size of all copies so far. It measures the simulator's own work, and never affects a run. */
export const allCopies = { bytes: 0 };

/** Like {@link copyPlain}, but returns the size and hash together with the copy. */
export function copyValue(value: unknown, what: string): ValueCopy {
  const copy = copyPlain(value, what);
  return { value: copy, bytes: lastCopy.bytes, hash: lastCopy.hash };
}

/**
 * Copies plain data. It stores the size and hash in {@link lastCopy}, which saves an allocation on the hot path.
 *
 * @param what names the value in the error, such as `the arguments of requestVote`.
 * @throws {@link NotPlainData} with the path of the offending value.
 */
export function copyPlain(value: unknown, what: string): unknown {
  // A getter may call the Host and reenter this function, so save the outer walk's totals.
  const outerBytes = bytes;
  const outerHash = hash;
  const outerHasByteArray = hasByteArray;
  const outerParts = parts;
  parts = new PartCount(value, what);
  bytes = 0;
  hash = 0x2545f491;
  hasByteArray = false;
  try {
    const copy = walk(value, 0);
    lastCopy.bytes = bytes;
    lastCopy.hash = hash;
    lastCopy.hasByteArray = hasByteArray;
    allCopies.bytes += bytes;
    return copy;
  } catch (error) {
    // Otherwise a loop could retry a huge value for hours within its budget.
    hostWork.steps += bytes;
    if (bytes > MAX_COPY_BYTES) {
      const flaw = { kind: 'too large', what, limit: MAX_COPY_BYTES } as const;
      throw new NotPlainData(`${what} has more than ${MAX_COPY_BYTES} bytes`, { flaw });
    }
    if (error !== REFUSED) throw error;
    encode(value, what);
    // Throw a new error. Code under test could use the shared one to pass data between nodes.
    throw new NotPlainData(`${what} changes while it is read`, { flaw: { kind: 'changing', what } });
  } finally {
    bytes = outerBytes;
    hash = outerHash;
    hasByteArray = outerHasByteArray;
    parts = outerParts;
  }
}

function mixIn(n: number): void {
  hash = Math.imul(hash ^ n, 0x9e3779b1);
  hash ^= hash >>> 15;
}

function walk(value: unknown, depth: number): unknown {
  if (depth > MAX_VALUE_DEPTH || bytes > MAX_COPY_BYTES) throw REFUSED;
  switch (typeof value) {
    case 'number':
      addNumber(value);
      return value;
    case 'string':
      parts.addText(value.length);
      bytes += 1;
      mixIn(6);
      addText(value);
      return value;
    case 'object':
      return value === null ? walkAtom(value, 1) : walkObject(value, depth);
    case 'undefined':
      return walkAtom(value, 2);
    case 'boolean':
      return walkAtom(value, value ? 4 : 3);
    case 'bigint':
      bytes += 1;
      mixIn(5);
      addText(value.toString());
      return value;
    default:
      throw REFUSED;
  }
}

function walkAtom<T>(value: T, tag: number): T {
  bytes += 1;
  mixIn(tag);
  return value;
}

const floats = new Float64Array(1);
const words = new Uint32Array(floats.buffer);

function addNumber(n: number): void {
  if ((n | 0) === n && !(n === 0 && 1 / n < 0)) {
    bytes += 1 + smallIntegerBytes(n >= 0 ? n : -(n + 1));
    mixIn(n ^ 0x5bd1_e995);
    return;
  }
  floats[0] = n;
  // All NaNs get the same hash, whatever their bits are.
  mixIn(n === n ? (words[0] as number) : 0x7ff8);
  mixIn(n === n ? (words[1] as number) : 0);
  if (!Number.isSafeInteger(n) || (n === 0 && 1 / n < 0)) {
    bytes += 9;
    return;
  }
  let rest = Math.floor((n >= 0 ? n : -(n + 1)) / 64);
  bytes += 2;
  while (rest > 0) {
    rest = Math.floor(rest / 128);
    bytes++;
  }
}

/** Returns the size of a 31-bit magnitude as a zigzag varint. The first byte holds six bits, the others seven. */
function smallIntegerBytes(magnitude: number): number {
  if (magnitude < 0x40) return 1;
  if (magnitude < 0x2000) return 2;
  if (magnitude < 0x10_0000) return 3;
  if (magnitude < 0x800_0000) return 4;
  return 5;
}

/** Counts a length below 2^31 as a varint. */
function addLength(n: number): void {
  bytes += n < 0x80 ? 1 : n < 0x4000 ? 2 : n < 0x20_0000 ? 3 : n < 0x1000_0000 ? 4 : 5;
  mixIn(n);
}

/**
 * Look the method up once. V8 has many internal string types, and would otherwise repeat the lookup for each
 * character.
 */
const { charCodeAt } = String.prototype;

/** From this length on, it's faster to hash a string's encoding than its characters. */
const LONG_TEXT = 1024;
const encoder = new TextEncoder();
const chunk = new Uint8Array(16_384);

/** Adds an ASCII string just as {@link addText} would. For any other string, it does nothing and returns false. */
function addAscii(text: string): boolean {
  let h = hash;
  for (let from = 0; from < text.length; from += chunk.length) {
    const part = text.slice(from, from + chunk.length);
    const { read, written } = encoder.encodeInto(part, chunk);
    if (read !== part.length || written !== read) return false;
    h = hashBytes(h, chunk, written);
  }
  hash = h;
  addLength(text.length);
  bytes += text.length;
  return true;
}

function hashBytes(start: number, data: Uint8Array, length: number): number {
  let h = start;
  for (let i = 0; i < length; i++) h = Math.imul(h ^ (data[i] as number), 0x01000193);
  return h;
}

function addText(text: string): void {
  const length = text.length;
  if (length >= LONG_TEXT && addAscii(text)) return;
  let size = length;
  let h = hash;
  for (let i = 0; i < length; i++) {
    const unit = charCodeAt.call(text, i);
    h = Math.imul(h ^ unit, 0x01000193);
    if (unit >= 0x80) size += extraBytes(text, i, unit);
  }
  hash = h;
  addLength(size);
  bytes += size;
}

/**
 * Returns how many UTF-8 bytes the code unit at `i` needs beyond the first. A surrogate pair takes four bytes, so
 * each half adds one. A lone surrogate takes three bytes.
 */
function extraBytes(text: string, i: number, unit: number): number {
  if (unit < 0x800) return 1;
  if (unit < 0xd800 || unit > 0xdfff) return 2;
  const isHigh = unit <= 0xdbff;
  const other = text.charCodeAt(isHigh ? i + 1 : i - 1);
  const paired = isHigh ? other >= 0xdc00 && other <= 0xdfff : other >= 0xd800 && other <= 0xdbff;
  return paired ? 1 : 2;
}

function walkObject(value: object, depth: number): unknown {
  if (Array.isArray(value)) return walkArray(value, depth);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null)
    return value instanceof Uint8Array ? walkBytes(value) : walkOther(value, depth);
  const source = value as Record<string, unknown>;
  const copy: Record<string, unknown> = {};
  let count = 0;
  // `for … in` is safe here: the prototype has no enumerable properties.
  for (const key in source) {
    count++;
    parts.addField(key);
    addText(key);
    const item = walk(fieldOf(source, key), depth + 1);
    if (INHERITED.has(key)) {
      Object.defineProperty(copy, key, { value: item, writable: true, enumerable: true, configurable: true });
    } else copy[key] = item;
  }
  bytes += 1;
  mixIn(8);
  addLength(count);
  return copy;
}

/** Copies plain data from another realm into ours. */
function intoThisRealm(value: object): unknown {
  try {
    return copyOf(value);
  } catch (error) {
    throw error instanceof NotPlainData ? REFUSED : error;
  }
}

function walkOther(value: object, depth: number): unknown {
  if (!Sentence.isOne(value)) return walk(intoThisRealm(value), depth);
  addPhrase(value);
  return value;
}

/** A sentence counts with its id and its values, so rewording it changes no hash. */
function addPhrase({ id, values }: Phrase): void {
  mixIn(11);
  addText(id);
  for (const name in values) addPhraseValue(values[name]);
}

/** Labs aren't always type-checked, so a value may be anything. */
function addPhraseValue(value: unknown): void {
  if (typeof value === 'number') addNumber(value);
  else if (Array.isArray(value)) {
    addLength(value.length);
    for (const item of value) addPhraseValue(item);
  } else if (isPhrase(value)) addPhrase(value);
  else addText(String(value));
}

function walkArray(value: readonly unknown[], depth: number): unknown[] {
  const length = value.length;
  parts.add(length);
  bytes += 1;
  mixIn(9);
  addLength(length);
  // Most arrays are short. A literal avoids the 17 slots that V8 reserves on the first push.
  const next = depth + 1;
  if (length === 1) return [walk(value[0], next)];
  if (length === 2) return [walk(value[0], next), walk(value[1], next)];
  if (length === 3) return [walk(value[0], next), walk(value[1], next), walk(value[2], next)];
  const copy: unknown[] = [];
  for (let i = 0; i < length; i++) copy.push(walk(value[i], next));
  return copy;
}

function walkBytes(value: Uint8Array): Uint8Array {
  const copy = new Uint8Array(value);
  hasByteArray = true;
  parts.addText(copy.length);
  bytes += 1 + copy.length;
  mixIn(10);
  addLength(copy.length);
  hash = hashBytes(hash, copy, copy.length);
  return copy;
}
