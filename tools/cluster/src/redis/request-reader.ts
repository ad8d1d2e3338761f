import { RedisError } from './reply.ts';

/** The largest key or value, in bytes. Redis's own bound is 512 MB; here each write is an entry of a replicated log. */
export const MAX_STRING_BYTES = 1_048_576;

/** The most strings that a command may have. */
const MAX_STRINGS = 1_048_576;

/** The bytes of all strings of a command, or of a transaction. */
export const MAX_REQUEST_BYTES = 16 * 1_048_576;

/** The same bounds for a client that has not given its password yet, as in Redis. */
const MAX_STRINGS_BEFORE_PASSWORD = 10;
const MAX_STRING_BYTES_BEFORE_PASSWORD = 16_384;

/** The longest line: a command in one line, or a length. */
const MAX_LINE_BYTES = 65_536;

const CR_LF = '\r\n';

/** A command: its name and its arguments, each character one byte. */
export type Request = readonly string[];

/**
 * Finds the commands in what a client sends: arrays of strings, or lines as they are typed into `telnet`. Errors are
 * those of Redis; the connection has to be closed after one, for where the next command begins is unknown.
 */
export class RequestReader {
  /** The text that has come and is not read yet. */
  #text = '';
  #position = 0;
  /** Strings of the command that is being read, and how many are still to come. */
  #strings: string[] = [];
  #missing = 0;
  #bytes = 0;
  /** The length of the string that comes next, once it is known. */
  #length: number | undefined;
  /** Why no more can be read. */
  #failure: RedisError | undefined;
  /** The client may use the full bounds. */
  isTrusted = true;

  /** True if no part of a command is waiting to be parsed. */
  get isEmpty(): boolean {
    return this.#missing <= 0 && this.#position === this.#text.length;
  }

  push(chunk: Uint8Array): void {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength).toString('latin1');
    this.#text = this.#position === this.#text.length ? bytes : this.#text.slice(this.#position) + bytes;
    this.#position = 0;
  }

  /**
   * Commands that have come already: up to so many, and no more once they have {@link MAX_STRING_BYTES} together.
   *
   * @throws {@link RedisError} when the next one is none.
   */
  take(most: number): Request[] {
    const requests: Request[] = [];
    let bytes = 0;
    try {
      while (requests.length < most && bytes < MAX_STRING_BYTES) {
        if (this.#failure !== undefined) throw this.#failure;
        const request = this.next();
        if (request === undefined) break;
        requests.push(request);
        bytes += request.reduce((sum, { length }) => sum + length, 0);
      }
    } catch (error) {
      // Those before it are answered first.
      if (requests.length === 0 || !(error instanceof RedisError)) throw error;
      this.#failure = error;
    }
    return requests;
  }

  /**
   * The next command; undefined when more has to come first.
   *
   * @throws {@link RedisError} when what has come is none.
   */
  next(): Request | undefined {
    for (;;) {
      if (this.#missing > 0) return this.#readStrings();
      if (this.#position === this.#text.length) return undefined;
      const isArray = this.#text[this.#position] === '*';
      const line = this.#readLine(isArray ? 'too big mbulk count string' : 'too big inline request');
      if (line === undefined) return undefined;
      if (!isArray) {
        const words = splitLine(line);
        if (words.length > 0) return words;
        continue;
      }
      const most = this.isTrusted ? MAX_STRINGS : MAX_STRINGS_BEFORE_PASSWORD;
      this.#missing = readLength(line, most, 'multibulk', this.isTrusted);
      this.#strings = [];
      this.#bytes = 0;
    }
  }

  #readStrings(): Request | undefined {
    while (this.#missing > 0) {
      const length = (this.#length ??= this.#readStringLength());
      if (length === undefined || this.#text.length < this.#position + length + CR_LF.length)
        return undefined;
      this.#strings.push(this.#text.slice(this.#position, this.#position + length));
      this.#position += length + CR_LF.length;
      this.#length = undefined;
      this.#missing--;
    }
    return this.#strings;
  }

  #readStringLength(): number | undefined {
    const line = this.#readLine('too big bulk count string');
    if (line === undefined) return undefined;
    if (line[0] !== '$') throw protocolError(`expected '$', got '${line[0] ?? ' '}'`);
    const most = this.isTrusted ? MAX_STRING_BYTES : MAX_STRING_BYTES_BEFORE_PASSWORD;
    const length = readLength(line, most, 'bulk', this.isTrusted);
    if (length < 0 || (this.#bytes += length) > MAX_REQUEST_BYTES) throw protocolError('invalid bulk length');
    return length;
  }

  /** A line without its end; undefined when the end has not come yet. */
  #readLine(tooLong: string): string | undefined {
    const end = this.#text.indexOf('\n', this.#position);
    if ((end < 0 ? this.#text.length : end) - this.#position > MAX_LINE_BYTES) throw protocolError(tooLong);
    if (end < 0) return undefined;
    const line = this.#text.slice(this.#position, end);
    this.#position = end + 1;
    return line.endsWith('\r') ? line.slice(0, -1) : line;
  }
}

/** The number behind the first character. */
function readLength(line: string, most: number, what: 'bulk' | 'multibulk', isTrusted: boolean): number {
  const length = /^-?\d{1,10}$/.test(line.slice(1)) ? Number(line.slice(1)) : Infinity;
  if (length <= most) return length;
  throw protocolError(`${isTrusted || length === Infinity ? 'invalid' : 'unauthenticated'} ${what} length`);
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };
const WORD = /\s*(?:"((?:[^"\\]|\\.)*)"(?=\s|$)|'((?:[^'\\]|\\.)*)'(?=\s|$)|([^\s"']+)(?=\s|$))/y;

/** The words of a command that was typed; quotes hold them together as in `redis-cli`. */
function splitLine(line: string): string[] {
  const words: string[] = [];
  WORD.lastIndex = 0;
  while (line.slice(WORD.lastIndex).trim() !== '') {
    const [found, double, single, plain = ''] = WORD.exec(line) ?? [];
    if (found === undefined) throw protocolError('unbalanced quotes in request');
    words.push(double === undefined ? (single?.replaceAll("\\'", "'") ?? plain) : unescape(double));
  }
  return words;
}

function unescape(text: string): string {
  return text.replace(/\\(?:x([0-9a-fA-F]{2})|(.))/g, (_, hex: string | undefined, letter: string) =>
    hex === undefined ? (ESCAPES[letter] ?? letter) : String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

function protocolError(what: string): RedisError {
  return new RedisError(`ERR Protocol error: ${what}`);
}
