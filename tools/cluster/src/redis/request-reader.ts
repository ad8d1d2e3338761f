import { MAX_ARGUMENTS, MAX_LINE_BYTES, MAX_REQUEST_BYTES, MAX_STRING_BYTES } from './limits.ts';
import { RedisError } from './reply.ts';

/** Redis takes a higher number for a protocol error. We skip a command that is only past our own limits. */
const HIGHEST_COUNT = 2 ** 31 - 1;
const HIGHEST_LENGTH = 512 * 1_048_576;

/** Lower limits apply before a client is authenticated, as in Redis. */
const MAX_STRINGS_BEFORE_PASSWORD = 10;
const MAX_STRING_BYTES_BEFORE_PASSWORD = 16_384;

const CR_LF = '\r\n';

/** A command's name and arguments. Each character is one byte. */
export type Request = readonly string[];

/** A command, or the error for a command that is past a limit. */
export type RequestOrError = Request | RedisError;

/**
 * Parses a client's commands, either arrays of strings or inline commands as typed into `telnet`. A command that is
 * too large is returned as an error, and its rest is skipped. Malformed input throws the same error as in Redis. Close
 * the connection then, because the start of the next command is unknown.
 */
export class RequestReader {
  /** The received text that hasn't been parsed yet. */
  #text = '';
  #position = 0;
  /** The strings of the current command, or undefined if it was refused. */
  #strings: string[] | undefined;
  /** How many strings of the current command are still missing. */
  #missing = 0;
  #bytes = 0;
  /** The length of the next string with its terminator, once it is known. */
  #length: number | undefined;
  /** True until the end of an inline command that was refused. */
  #skipsLine = false;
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
  take(most: number): RequestOrError[] {
    const requests: RequestOrError[] = [];
    let bytes = 0;
    try {
      while (requests.length < most && bytes < MAX_STRING_BYTES) {
        if (this.#failure !== undefined) throw this.#failure;
        const request = this.next();
        if (request === undefined) break;
        requests.push(request);
        if (!(request instanceof RedisError)) bytes += request.reduce((sum, { length }) => sum + length, 0);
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
  next(): RequestOrError | undefined {
    while (this.#position < this.#text.length) {
      const before = this.#position;
      const received = this.#step();
      if (received !== undefined || this.#position === before) return received;
    }
    return undefined;
  }

  /** Parses one line or string, if it has arrived. */
  #step(): RequestOrError | undefined {
    if (this.#skipsLine) return this.#skipLine();
    if (this.#length !== undefined) return this.#readString(this.#length);
    if (this.#missing > 0) return this.#readStringLength();
    return this.#text[this.#position] === '*' ? this.#readCount() : this.#readInline();
  }

  #readInline(): RequestOrError | undefined {
    if (this.isTrusted && this.#isLineTooLong) {
      this.#skipsLine = true;
      return new RedisError(`ERR an inline command can't have more than ${MAX_LINE_BYTES} bytes`);
    }
    const words = splitLine(this.#readLine('too big inline request') ?? '');
    if (words.length - 1 > MAX_ARGUMENTS) return tooManyArguments();
    return words.length > 0 ? words : undefined;
  }

  #skipLine(): undefined {
    const end = this.#text.indexOf('\n', this.#position);
    this.#skipsLine = end < 0;
    this.#position = end < 0 ? this.#text.length : end + 1;
  }

  #readCount(): RedisError | undefined {
    const line = this.#readLine('too big mbulk count string');
    if (line === undefined) return undefined;
    const most = this.isTrusted ? HIGHEST_COUNT : MAX_STRINGS_BEFORE_PASSWORD;
    this.#missing = readLength(line, most, 'multibulk', this.isTrusted);
    this.#strings = [];
    this.#bytes = 0;
    return this.#missing - 1 > MAX_ARGUMENTS ? this.#refuse(tooManyArguments()) : undefined;
  }

  #readStringLength(): RedisError | undefined {
    const line = this.#readLine('too big bulk count string');
    if (line === undefined) return undefined;
    if (line[0] !== '$') throw protocolError(`expected '$', got '${line[0] ?? ' '}'`);
    const most = this.isTrusted ? HIGHEST_LENGTH : MAX_STRING_BYTES_BEFORE_PASSWORD;
    const length = readLength(line, most, 'bulk', this.isTrusted);
    if (length < 0) throw protocolError('invalid bulk length');
    this.#length = length + CR_LF.length;
    this.#bytes += length;
    if (this.#strings === undefined) return undefined;
    if (length > MAX_STRING_BYTES)
      return this.#refuse(
        new RedisError(`ERR a key or value can't have more than ${MAX_STRING_BYTES} bytes`),
      );
    if (this.#bytes > MAX_REQUEST_BYTES)
      return this.#refuse(new RedisError(`ERR a command can't have more than ${MAX_REQUEST_BYTES} bytes`));
    return undefined;
  }

  /** @param length the bytes that are left of the string and its terminator. */
  #readString(length: number): Request | undefined {
    if (this.#text.length < this.#position + length) {
      if (this.#strings !== undefined) return undefined;
      // A refused command is dropped as it arrives, so that it takes no memory.
      this.#length = length - (this.#text.length - this.#position);
      this.#position = this.#text.length;
      return undefined;
    }
    this.#strings?.push(this.#text.slice(this.#position, this.#position + length - CR_LF.length));
    this.#position += length;
    this.#length = undefined;
    this.#missing--;
    return this.#missing === 0 ? this.#strings : undefined;
  }

  #refuse(error: RedisError): RedisError {
    this.#strings = undefined;
    return error;
  }

  get #isLineTooLong(): boolean {
    const end = this.#text.indexOf('\n', this.#position);
    return (end < 0 ? this.#text.length : end) - this.#position > MAX_LINE_BYTES;
  }

  /** Returns the next line without its terminator, or undefined if it is incomplete. */
  #readLine(tooLong: string): string | undefined {
    if (this.#isLineTooLong) throw protocolError(tooLong);
    const end = this.#text.indexOf('\n', this.#position);
    if (end < 0) return undefined;
    const line = this.#text.slice(this.#position, end);
    this.#position = end + 1;
    return line.endsWith('\r') ? line.slice(0, -1) : line;
  }
}

function tooManyArguments(): RedisError {
  return new RedisError(`ERR a command can't have more than ${MAX_ARGUMENTS} arguments`);
}

/** Parses the number after the type character. */
function readLength(line: string, most: number, what: 'bulk' | 'multibulk', isTrusted: boolean): number {
  const length = /^-?\d{1,10}$/.test(line.slice(1)) ? Number(line.slice(1)) : Infinity;
  if (length <= most) return length;
  throw protocolError(`${isTrusted || length === Infinity ? 'invalid' : 'unauthenticated'} ${what} length`);
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' };
/** `\s` would also match the byte A0, which is part of letters such as "à" in UTF-8. */
const SPACES = /[ \t-\r]*/y;
const WORD = /(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^ \t-\r"']+))(?![^ \t-\r])/sy;

/** Splits an inline command into words, with the quoting rules of `redis-cli`. */
function splitLine(line: string): string[] {
  const words: string[] = [];
  for (let place = skipSpaces(line, 0); place < line.length; place = skipSpaces(line, WORD.lastIndex)) {
    WORD.lastIndex = place;
    const [found, double, single, plain = ''] = WORD.exec(line) ?? [];
    if (found === undefined) throw protocolError('unbalanced quotes in request');
    words.push(double === undefined ? (single?.replaceAll("\\'", "'") ?? plain) : unescape(double));
  }
  return words;
}

function skipSpaces(line: string, from: number): number {
  SPACES.lastIndex = from;
  SPACES.test(line);
  return SPACES.lastIndex;
}

function unescape(text: string): string {
  return text.replace(/\\(?:x([0-9a-fA-F]{2})|(.))/gs, (_, hex: string | undefined, letter: string) =>
    hex === undefined ? (ESCAPES[letter] ?? letter) : String.fromCharCode(Number.parseInt(hex, 16)),
  );
}

function protocolError(what: string): RedisError {
  return new RedisError(`ERR Protocol error: ${what}`);
}
