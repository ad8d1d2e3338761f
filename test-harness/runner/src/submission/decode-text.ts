import { msg, type Text } from '@lockstep/sentences';
import {
  getBOMEncoding,
  legacyHookDecode,
  normalizeEncoding,
  TextDecoder,
} from '@exodus/bytes/encoding-browser.js';

/*
 * Bytes become text by the web's rule: the byte order mark decides, else the encoding that the user named, else UTF-8.
 * Nothing is detected, because a short text is plausible in many code pages. In a browser, this entry of the library
 * uses the built-in decoder, which keeps 200 kB of tables out of the site.
 */

/** Why a file isn't text in its encoding. */
export type TextProblem =
  /** It has bytes that the encoding doesn't allow. */
  | 'invalid'
  /** The same, but a byte order mark gave the encoding, so naming another one won't help. */
  | 'damaged'
  /** It has a NUL character. UTF-16 without a byte order mark is valid in most other encodings. */
  | 'nul'
  /** The user named another encoding, but the file is also valid UTF-8, and the two readings differ. */
  | 'ambiguous';

/** Thrown for a file that can't be read without the risk of a wrong character. */
export class UnreadableText extends Error {
  override readonly name = 'UnreadableText';
  readonly problem: TextProblem;
  /** The first line with the problem, counted from 1. */
  readonly line: number;
  readonly encoding: string;

  constructor(problem: TextProblem, line: number, encoding: string) {
    super(`Line ${line} can't be read as ${encoding}.`);
    this.problem = problem;
    this.line = line;
    this.encoding = encoding;
  }

  /**
   * Describes the problem and its fix to the user.
   *
   * @param setting what the user writes before an encoding's name, such as `--encoding`, if there is such a setting.
   */
  describe(file: string, setting?: string): Text {
    const { problem, line, encoding } = this;
    const named = `${setting} ${encoding}`;
    if (problem === 'damaged')
      return msg`${file}, line ${line}, isn't valid ${encoding}. Retype that line, and save the file.`;
    if (problem === 'ambiguous')
      return msg`${file}, line ${line}, could be UTF-8 or ${encoding}. Save all files as UTF-8, and remove "${named}".`;
    if (problem === 'invalid' && encoding !== 'utf-8')
      return msg`${file}, line ${line}, isn't valid ${encoding}. Correct "${named}", or remove it and save all files as
        UTF-8.`;
    const message =
      problem === 'nul'
        ? msg`${file}, line ${line}, has a NUL character. Save the file as UTF-8.`
        : msg`${file}, line ${line}, isn't valid UTF-8. Save the file as UTF-8.`;
    if (setting === undefined) return message;
    return problem === 'nul'
      ? msg`${message} Or, if all of it is UTF-16, add "${setting} utf-16le" (or utf-16be).`
      : msg`${message} Or, if all of it is in another encoding, name that with "${setting}". Its language
          usually tells: gbk for Chinese, shift_jis for Japanese, windows-1251 for Russian, windows-1252 for
          Western Europe.`;
  }
}

/** Returns an encoding's standard name, such as `windows-1252` for `latin1`, or `undefined` if it is unknown. */
export function encodingNamed(label: string): string | undefined {
  const name = normalizeEncoding(label);
  // The standard gives this name to the encodings that it refuses to decode.
  return name === null || name === 'replacement' ? undefined : name;
}

/** Returns the encoding of a file that starts with these bytes. */
export function encodingOf(start: Uint8Array, named = 'utf-8'): string {
  return getBOMEncoding(start) ?? encodingNamed(named) ?? named;
}

/** Decodes a file in which a wrong character does no harm, such as source code. Invalid bytes become U+FFFD. */
export function decodeLossy(bytes: Uint8Array): string {
  return legacyHookDecode(bytes);
}

/** Decodes a whole file of data. Throws {@link UnreadableText}. */
export function decodeText(bytes: Uint8Array, named?: string): string {
  const decoder = new StrictDecoder(bytes, named);
  return decoder.push(bytes) + decoder.end();
}

/** Options for {@link decodeStream}. */
export interface StreamOptions {
  /** The encoding that the user named. */
  readonly encoding?: string | undefined;
  /** Read invalid bytes as U+FFFD, and refuse nothing. */
  readonly isLossy?: boolean | undefined;
}

/** The length of the longest byte order mark. */
const MARK_BYTES = 3;

/**
 * Decodes a file of data piece by piece. Throws {@link UnreadableText}, perhaps only at the end, so don't act on the
 * text before then.
 */
export async function* decodeStream(
  source: AsyncIterable<Uint8Array>,
  { encoding, isLossy = false }: StreamOptions = {},
): AsyncGenerator<string, void> {
  const open = (start: Uint8Array): Decoder =>
    isLossy ? lossyDecoder(encodingOf(start, encoding)) : new StrictDecoder(start, encoding);
  let start = Buffer.alloc(0);
  let decoder: Decoder | undefined;
  for await (const piece of source) {
    if (decoder !== undefined) {
      yield decoder.push(piece);
      continue;
    }
    // A pipe may deliver the byte order mark in parts.
    start = Buffer.concat([start, piece]);
    if (start.length < MARK_BYTES) continue;
    decoder = open(start);
    yield decoder.push(start);
  }
  if (decoder === undefined) {
    decoder = open(start);
    yield decoder.push(start);
  }
  yield decoder.end();
}

interface Decoder {
  push(bytes: Uint8Array): string;
  end(): string;
}

function lossyDecoder(encoding: string): Decoder {
  const decoder = new TextDecoder(encoding);
  return { push: (bytes) => decoder.decode(bytes, { stream: true }), end: () => decoder.decode() };
}

/** Decodes a file, and refuses it if it has a {@link TextProblem}. */
class StrictDecoder implements Decoder {
  readonly #decoder: LineDecoder;
  /**
   * Reads the file as UTF-8 too, until that fails. One setting covers several files, and most code pages accept any
   * bytes, so a UTF-8 file among them would be garbled without an error.
   */
  #asUtf8: LineDecoder | undefined;
  #differingLine: number | undefined;

  constructor(start: Uint8Array, named: string | undefined) {
    const encoding = encodingOf(start, named);
    const isMarked = getBOMEncoding(start) !== null;
    this.#decoder = new LineDecoder(encoding, isMarked ? 'damaged' : 'invalid');
    if (!isMarked && encoding !== 'utf-8') this.#asUtf8 = new LineDecoder('utf-8', 'invalid');
  }

  push(bytes: Uint8Array): string {
    const { line } = this.#decoder;
    const text = this.#decoder.push(bytes);
    const other = this.#readAsUtf8((decoder) => decoder.push(bytes));
    if (other !== undefined && other !== text)
      this.#differingLine ??= line + lineEnds(commonStart(text, other));
    return text;
  }

  end(): string {
    const text = this.#decoder.end();
    const isUtf8 = this.#readAsUtf8((decoder) => decoder.end()) !== undefined;
    if (isUtf8 && this.#differingLine !== undefined)
      throw new UnreadableText('ambiguous', this.#differingLine, this.#decoder.encoding);
    return text;
  }

  #readAsUtf8(read: (decoder: Decoder) => string): string | undefined {
    try {
      return this.#asUtf8 && read(this.#asUtf8);
    } catch {
      this.#asUtf8 = undefined;
      return undefined;
    }
  }
}

/** Decodes one encoding, and throws {@link UnreadableText} with the line of the first invalid byte or NUL. */
class LineDecoder implements Decoder {
  readonly encoding: string;
  /** The line of the next character. */
  line = 1;
  #endsWithReturn = false;
  readonly #problem: TextProblem;
  readonly #decoder: InstanceType<typeof TextDecoder>;
  /** A decoder doesn't report where it failed. This one stays a piece behind, so it can repeat that piece slowly. */
  readonly #behind: InstanceType<typeof TextDecoder>;

  constructor(encoding: string, problem: TextProblem) {
    this.encoding = encoding;
    this.#problem = problem;
    this.#decoder = new TextDecoder(encoding, { fatal: true });
    this.#behind = new TextDecoder(encoding, { fatal: true });
  }

  push(bytes: Uint8Array): string {
    const text = unlessInvalid(() => this.#decoder.decode(bytes, { stream: true }));
    if (text === undefined) {
      this.#pass(this.#validStart(bytes));
      throw new UnreadableText(this.#problem, this.line, this.encoding);
    }
    this.#behind.decode(bytes, { stream: true });
    this.#pass(text);
    return text;
  }

  end(): string {
    const text = unlessInvalid(() => this.#decoder.decode());
    if (text === undefined) throw new UnreadableText(this.#problem, this.line, this.encoding);
    return text;
  }

  #validStart(bytes: Uint8Array): string {
    let text = '';
    for (let i = 0; i < bytes.length; i++) {
      const more = unlessInvalid(() => this.#behind.decode(bytes.subarray(i, i + 1), { stream: true }));
      if (more === undefined) break;
      text += more;
    }
    return text;
  }

  /** Counts the text's lines, and stops at a NUL. */
  #pass(text: string): void {
    const nul = text.indexOf('\0');
    const isSplitLineEnd = this.#endsWithReturn && text.startsWith('\n');
    this.line += lineEnds(nul === -1 ? text : text.slice(0, nul)) - (isSplitLineEnd ? 1 : 0);
    if (nul !== -1) throw new UnreadableText('nul', this.line, this.encoding);
    if (text !== '') this.#endsWithReturn = text.endsWith('\r');
  }
}

function unlessInvalid(decode: () => string): string | undefined {
  try {
    return decode();
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

/** Counts the line ends of Unix, of Windows and of spreadsheets on a Mac. */
function lineEnds(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) count++;
  for (let at = text.indexOf('\r'); at !== -1; at = text.indexOf('\r', at + 1))
    if (text[at + 1] !== '\n') count++;
  return count;
}

function commonStart(one: string, other: string): string {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length++;
  return one.slice(0, length);
}
