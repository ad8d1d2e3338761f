import { PartCount } from './part-count.ts';
import { isBytes, isPlainPrototype, MAX_VALUE_DEPTH, NotPlainData, TAG, wrongType } from './value.ts';
import type { Value } from './value.ts';

/** Returns the size in bytes of a non-negative safe integer, encoded as a base-128 varint. */
export function varintSize(n: number): number {
  let size = 1;
  while (n >= 128) {
    n = Math.floor(n / 128);
    size++;
  }
  return size;
}

/**
 * Returns the size in bytes of an encoded integer, excluding its tag. Zigzag encoding maps n to 2n or -2n-1, which is
 * no longer a safe integer if n is above 2^52. To avoid that overflow, this function works with the magnitude of n.
 */
export function integerSize(n: number): number {
  const magnitude = n >= 0 ? n : -(n + 1);
  if (magnitude < 64) return 1;
  return 1 + varintSize(Math.floor(magnitude / 64));
}

/** A long value is measured again for every message, log entry and snapshot, so we remember the last one. */
const REMEMBERED_LENGTH = 4096;
const NOT_ASCII = /[\u0080-\uffff]/;
let lastLong = { text: '', size: 0 };

/** Returns the length of a string in UTF-8 bytes. */
export function utf8Size(text: string): number {
  if (text.length < REMEMBERED_LENGTH) return countUtf8(text);
  if (text !== lastLong.text) lastLong = { text, size: NOT_ASCII.test(text) ? countUtf8(text) : text.length };
  return lastLong.size;
}

function countUtf8(text: string): number {
  let size = text.length;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) continue;
    if (unit < 0x800) size += 1;
    else if (isPair(text, i)) {
      size += 2;
      i++;
    } else size += 2;
  }
  return size;
}

/**
 * Returns the canonical encoding of `value`. The length of this encoding is the value's size, both in messages and on
 * disk.
 */
export function encode(value: unknown, what = 'value'): Uint8Array {
  // Clear `idle` while we use the writer, because a getter on the value may call `encode` again.
  const out = idle ?? new Writer();
  idle = undefined;
  write(out, value, '', 0, new PartCount(value, what));
  const bytes = out.finish();
  if (bytes.length <= MAX_IDLE_BYTES) idle = out;
  return bytes;
}

/** Reverses {@link encode}. Throws a `RangeError` unless `bytes` holds exactly one encoded value. */
export function decode(bytes: Uint8Array): Value {
  const reader = new Reader(bytes);
  const value = read(reader, 0);
  if (!reader.atEnd) throw new RangeError('trailing bytes after the encoded value');
  return value;
}

function isPair(text: string, i: number): boolean {
  const high = text.charCodeAt(i);
  if (high < 0xd800 || high > 0xdbff || i + 1 >= text.length) return false;
  const low = text.charCodeAt(i + 1);
  return low >= 0xdc00 && low <= 0xdfff;
}

function write(out: Writer, value: unknown, path: string, depth: number, parts: PartCount): void {
  if (depth > MAX_VALUE_DEPTH) {
    const { what } = parts;
    const message = `${what}${path} is nested deeper than ${MAX_VALUE_DEPTH} levels, or cyclic`;
    throw new NotPlainData(message, { flaw: { kind: 'too deep', what, path, limit: MAX_VALUE_DEPTH } });
  }
  switch (typeof value) {
    case 'undefined':
      return out.byte(TAG.undefined);
    case 'boolean':
      return out.byte(value ? TAG.true : TAG.false);
    case 'number':
      return writeNumber(out, value);
    case 'string':
      parts.addText(value.length);
      out.byte(TAG.string);
      return out.text(value);
    case 'bigint':
      out.byte(TAG.bigint);
      return out.text(value.toString());
    case 'object':
      return writeObject(out, value, path, depth, parts);
    default:
      throw wrongType(value, parts.what, path);
  }
}

function writeNumber(out: Writer, value: number): void {
  if (Number.isSafeInteger(value) && !Object.is(value, -0)) {
    out.byte(TAG.integer);
    out.integer(value);
  } else {
    out.byte(TAG.float);
    out.float(value);
  }
}

function writeObject(out: Writer, value: object | null, path: string, depth: number, parts: PartCount): void {
  if (value === null) return out.byte(TAG.null);
  if (Array.isArray(value)) {
    parts.add(value.length);
    out.byte(TAG.array);
    out.varint(value.length);
    for (let i = 0; i < value.length; i++) write(out, value[i], `${path}[${i}]`, depth + 1, parts);
    return;
  }
  if (isBytes(value)) {
    parts.addText(value.length);
    out.byte(TAG.bytes);
    out.varint(value.length);
    return out.bytes(value);
  }
  if (!isPlainPrototype(Object.getPrototypeOf(value))) {
    throw wrongType(value, parts.what, path);
  }
  const record = value as Record<string, unknown>;
  const keys = Object.keys(record);
  out.byte(TAG.object);
  out.varint(keys.length);
  for (const key of keys) {
    parts.addField(key);
    out.text(key);
    write(out, record[key], `${path}.${key}`, depth + 1, parts);
  }
}

/** A writer that is kept for reuse, unless its buffer has grown too large. */
let idle: Writer | undefined;
const MAX_IDLE_BYTES = 65_536;

/** For strings of at least this length, it's faster to call the platform's encoder or decoder. */
const LONG_TEXT = 32;

/**
 * Strings are decoded in chunks of this many code units. Shorter chunks would waste memory, because the engine keeps
 * a record of each concatenated chunk until the string is read.
 */
const PIECE_UNITS = 4_096;

/** Matches half of a surrogate pair, which the platform's encoder would replace. */
const LONE_SURROGATE = /\p{Surrogate}/u;

/** The encoder that a submission gets may lack `encodeInto`. */
const platformEncoder: TextToBytes | (TextToBytes & PlatformEncoder) = new TextEncoder();
const platformDecoder = new TextDecoder();

type TextToBytes = InstanceType<typeof TextEncoder>;

interface PlatformEncoder {
  encodeInto(text: string, into: Uint8Array): { readonly read: number };
}

/** The bits of a quiet NaN. */
const CANONICAL_NAN = 0x7ff8_0000_0000_0000n;

class Writer {
  #buffer = new Uint8Array(256);
  #view = new DataView(this.#buffer.buffer);
  #length = 0;

  byte(b: number): void {
    if (this.#length === this.#buffer.length) this.#reserve(1);
    this.#buffer[this.#length++] = b;
  }

  varint(n: number): void {
    while (n >= 128) {
      this.byte((n % 128) + 128);
      n = Math.floor(n / 128);
    }
    this.byte(n);
  }

  /** Zigzag-encodes n without overflowing. The first byte holds the sign and the lowest six bits of the magnitude. */
  integer(n: number): void {
    const sign = n >= 0 ? 0 : 1;
    const magnitude = n >= 0 ? n : -(n + 1);
    const low = (magnitude % 64) * 2 + sign;
    const rest = Math.floor(magnitude / 64);
    if (rest === 0) return this.byte(low);
    this.byte(low + 128);
    this.varint(rest);
  }

  /** Writes every NaN as the same bytes. The JavaScript engine's bit pattern for NaN can differ from run to run. */
  float(n: number): void {
    this.#reserve(8);
    if (Number.isNaN(n)) this.#view.setBigUint64(this.#length, CANONICAL_NAN, true);
    else this.#view.setFloat64(this.#length, n, true);
    this.#length += 8;
  }

  text(text: string): void {
    if ((text.length >= LONG_TEXT && this.#byPlatform(text)) || this.#ascii(text)) return;
    this.varint(utf8Size(text));
    for (let i = 0; i < text.length; i++) {
      const unit = text.charCodeAt(i);
      if (unit < 0x80) this.byte(unit);
      else if (unit < 0x800) {
        this.byte(0xc0 | (unit >> 6));
        this.byte(0x80 | (unit & 0x3f));
      } else if (isPair(text, i)) {
        this.#codePoint(0x10000 + ((unit & 0x3ff) << 10) + (text.charCodeAt(++i) & 0x3ff));
      } else {
        this.byte(0xe0 | (unit >> 12));
        this.byte(0x80 | ((unit >> 6) & 0x3f));
        this.byte(0x80 | (unit & 0x3f));
      }
    }
  }

  /** Writes an ASCII string in one pass. For any other string, it writes nothing and returns false. */
  #ascii(text: string): boolean {
    const start = this.#length;
    const { length } = text;
    this.varint(length);
    this.#reserve(length);
    const buffer = this.#buffer;
    const from = this.#length;
    let bits = 0;
    for (let i = 0; i < length && bits < 0x80; i++) {
      const unit = text.charCodeAt(i);
      buffer[from + i] = unit;
      bits |= unit;
    }
    this.#length = bits < 0x80 ? from + length : start;
    return bits < 0x80;
  }

  /**
   * Writes a string with the platform's encoder. Returns false if the platform has no encoder, or if its encoder
   * would alter the string.
   */
  #byPlatform(text: string): boolean {
    // Most strings are ASCII, so try one byte per character first. Any other string won't fit.
    return this.#fits(text, text.length) || (!LONE_SURROGATE.test(text) && this.#fits(text, utf8Size(text)));
  }

  /** Encodes the string with the platform's encoder, and returns whether it fit into `size` bytes. */
  #fits(text: string, size: number): boolean {
    if (!('encodeInto' in platformEncoder)) return false;
    const start = this.#length;
    this.varint(size);
    this.#reserve(size);
    const end = this.#length + size;
    const { read } = platformEncoder.encodeInto(text, this.#buffer.subarray(this.#length, end));
    this.#length = read === text.length ? end : start;
    return read === text.length;
  }

  #codePoint(c: number): void {
    this.byte(0xf0 | (c >> 18));
    this.byte(0x80 | ((c >> 12) & 0x3f));
    this.byte(0x80 | ((c >> 6) & 0x3f));
    this.byte(0x80 | (c & 0x3f));
  }

  bytes(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#buffer.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  finish(): Uint8Array {
    const bytes = this.#buffer.slice(0, this.#length);
    this.#length = 0;
    return bytes;
  }

  #reserve(n: number): void {
    if (this.#length + n <= this.#buffer.length) return;
    const larger = new Uint8Array(Math.max(this.#buffer.length * 2, this.#length + n));
    larger.set(this.#buffer);
    this.#buffer = larger;
    this.#view = new DataView(larger.buffer);
  }
}

function read(reader: Reader, depth: number): Value {
  if (depth > MAX_VALUE_DEPTH) throw new RangeError(`nested deeper than ${MAX_VALUE_DEPTH} levels`);
  const tag = reader.byte();
  switch (tag) {
    case TAG.undefined:
      return undefined;
    case TAG.null:
      return null;
    case TAG.false:
      return false;
    case TAG.true:
      return true;
    case TAG.integer:
      return reader.integer();
    case TAG.float:
      return reader.float();
    case TAG.string:
      return reader.text();
    case TAG.bytes:
      return reader.bytes();
    case TAG.bigint:
      return readBigint(reader.text());
    case TAG.array:
      return readArray(reader, depth);
    case TAG.object:
      return readObject(reader, depth);
    default:
      throw new RangeError(`unknown tag ${tag} in an encoded value`);
  }
}

function readBigint(digits: string): bigint {
  if (!/^-?\d+$/.test(digits)) throw new RangeError('an encoded bigint is not decimal');
  return BigInt(digits);
}

function readArray(reader: Reader, depth: number): Value {
  const result: Value[] = [];
  for (let left = reader.count(); left > 0; left--) result.push(read(reader, depth + 1));
  return result;
}

function readObject(reader: Reader, depth: number): Value {
  const result: Record<string, Value> = {};
  for (let left = reader.count(); left > 0; left--) {
    const key = reader.text();
    const value = read(reader, depth + 1);
    // Assigning to `__proto__` would set the prototype, so define it as an ordinary property.
    if (key === '__proto__') {
      Object.defineProperty(result, key, { value, writable: true, enumerable: true, configurable: true });
    } else result[key] = value;
  }
  return result;
}

class Reader {
  readonly #buffer: Uint8Array;
  readonly #view: DataView;
  #position = 0;

  constructor(buffer: Uint8Array) {
    this.#buffer = buffer;
    this.#view = new DataView(buffer.buffer, buffer.byteOffset, buffer.byteLength);
  }

  get atEnd(): boolean {
    return this.#position === this.#buffer.length;
  }

  byte(): number {
    const b = this.#buffer[this.#position++];
    if (b === undefined) throw new RangeError('the encoded value ends too early');
    return b;
  }

  varint(): number {
    let result = 0;
    let scale = 1;
    for (;;) {
      const b = this.byte();
      result += (b % 128) * scale;
      if (!Number.isSafeInteger(result)) throw new RangeError('a varint exceeds the safe integers');
      if (b < 128) return result;
      scale *= 128;
    }
  }

  /**
   * Reads the number of items that follow. Each item takes at least one byte, so the count can't exceed the number of
   * remaining bytes.
   */
  count(): number {
    const n = this.varint();
    if (n > this.#buffer.length - this.#position) throw new RangeError('the encoded value ends too early');
    return n;
  }

  integer(): number {
    const first = this.byte();
    const low = first % 128;
    const rest = first < 128 ? 0 : this.varint();
    const magnitude = rest * 64 + Math.floor(low / 2);
    return low % 2 === 0 ? magnitude : -magnitude - 1;
  }

  float(): number {
    if (this.#position + 8 > this.#buffer.length) throw new RangeError('the encoded value ends too early');
    const n = this.#view.getFloat64(this.#position, true);
    this.#position += 8;
    return n;
  }

  bytes(): Uint8Array {
    const length = this.count();
    return this.#buffer.slice(this.#position, (this.#position += length));
  }

  text(): string {
    const length = this.count();
    const end = this.#position + length;
    if (length >= LONG_TEXT && this.#isAscii(end)) {
      const bytes = this.#buffer.subarray(this.#position, end);
      this.#position = end;
      return platformDecoder.decode(bytes);
    }
    let text = '';
    let units: number[] = [];
    while (this.#position < end) {
      const b = this.byte();
      if (b < 0x80) units.push(b);
      else if (b < 0xe0) units.push(((b & 0x1f) << 6) | this.#tail());
      else if (b < 0xf0) units.push(((b & 0x0f) << 12) | (this.#tail() << 6) | this.#tail());
      else {
        const above = (((b & 7) << 18) | (this.#tail() << 12) | (this.#tail() << 6) | this.#tail()) - 0x10000;
        units.push(0xd800 + (above >> 10), 0xdc00 + (above & 0x3ff));
      }
      if (units.length < PIECE_UNITS) continue;
      text += String.fromCharCode(...units);
      units = [];
    }
    text += String.fromCharCode(...units);
    if (this.#position !== end) throw new RangeError('a string ends within a character');
    return text;
  }

  #isAscii(end: number): boolean {
    const buffer = this.#buffer;
    let i = this.#position;
    while (i < end && (buffer[i] ?? 0x80) < 0x80) i++;
    return i === end;
  }

  #tail(): number {
    return this.byte() & 0x3f;
  }
}
