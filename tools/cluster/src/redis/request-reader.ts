import { RedisError } from './reply.ts';

/** The maximum size of a key or value. Redis allows 512 MB, but here each write is an entry in a replicated log. */
export const MAX_STRING_BYTES = 1_048_576;

/** The maximum number of strings in a command. */
const MAX_STRINGS = 1_048_576;

/** The maximum total size of a command or transaction. */
export const MAX_REQUEST_BYTES = 16 * 1_048_576;

/** Lower limits apply before a client is authenticated, as in Redis. */
const MAX_STRINGS_BEFORE_PASSWORD = 10;
const MAX_STRING_BYTES_BEFORE_PASSWORD = 16_384;

/** The maximum length of an inline command or a length line. */
const MAX_LINE_BYTES = 65_536;

const CR_LF = '\r\n';

/** A command's name and arguments. Each character is one byte. */
export type Request = readonly string[];

/**
 * Parses a client's commands, either arrays of strings or inline commands as typed into `telnet`. Its errors match
 * those of Redis. Close the connection after an error, because the start of the next command is unknown.
 */
export class RequestReader {
  /** The received text that hasn't been parsed yet. */
  #text = '';
  #position = 0;
  /** The strings of the current command, and how many are still missing. */
  #strings: string[] = [];
  #missing = 0;
  #bytes = 0;
  /** The length of the next string, once it is known. */
  #length: number | undefined;
  /** The error that stopped the parser. */
  #failure: RedisError | undefined;
  /** True if the full limits apply. */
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
   * Returns up to `most` complete commands, stopping once they total {@link MAX_STRING_BYTES}.
   *
   * @throws {@link RedisError} if the next command is malformed.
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
      // Answer the valid commands before reporting the error.
      if (requests.length === 0 || !(error instanceof RedisError)) throw error;
      this.#failure = error;
    }
    return requests;
  }

  /**
   * Returns the next command, or undefined if more data is needed.
   *
   * @throws {@link RedisError} if the input is malformed.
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

  /** Returns the next line without its terminator, or undefined if it is incomplete. */
  #readLine(tooLong: string): string | undefined {
    const end = this.#text.indexOf('\n', this.#position);
    if ((end < 0 ? this.#text.length : end) - this.#position > MAX_LINE_BYTES) throw protocolError(tooLong);
    if (end < 0) return undefined;
    const line = this.#text.slice(this.#position, end);
    this.#position = end + 1;
    return line.endsWith('\r') ? line.slice(0, -1) : line;
  }
}

/** Parses the number after the type character. */
function readLength(line: string, most: number, what: 'bulk' | 'multibulk', isTrusted: boolean): number {
  const length = /^-?\d{1,10}$/.test(line.slice(1)) ? Number(line.slice(1)) : Infinity;
  if (length <= most) return length;
  throw protocolError(`${isTrusted || length === Infinity ? 'invalid' : 'unauthenticated'} ${what} length`);
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };
const WORD = /\s*(?:"((?:[^"\\]|\\.)*)"(?=\s|$)|'((?:[^'\\]|\\.)*)'(?=\s|$)|([^\s"']+)(?=\s|$))/y;

/** Splits an inline command into words, with the quoting rules of `redis-cli`. */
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
