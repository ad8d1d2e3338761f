import { HISTORY_LIMITS, limitMessage } from '@lockstep/linearizability';
import { MessageError, msg, type Text } from '@lockstep/sentences';
import { shapeOfJson } from '@lockstep/test-harness/text';
// The package's index has only the parser for whole strings, which reports neither lines nor unclosed brackets.
import { EDNListParser } from 'edn-data/dist/parse.js';

/** The limits that only a Jepsen history has, because it's parsed as a whole. */
export const JEPSEN_LIMITS = {
  lines: 10_000_000,
  /** The length of a keyword, symbol or number in EDN. Its parser needs time with the square of that. */
  wordCharacters: 1000,
} as const;

/** How many characters the EDN parser gets before we check the limits again. */
const PIECE_CHARACTERS = 4096;

/** One map of a Jepsen history: an invocation, a completion or an action of the nemesis. */
export interface Entry {
  /** Where it is in the file, such as `line 4`. */
  readonly place: Text;
  readonly fields: ReadonlyMap<unknown, unknown>;
}

/** Something in a Jepsen history that we can't read or judge. */
export class UnusableEntry extends MessageError {
  override readonly name = 'UnusableEntry';
  readonly place: Text;

  constructor(place: Text, reason: Text) {
    super(reason);
    this.place = place;
  }
}

/** The ways in which Jepsen's histories are written. `log` is the table in `history.txt` and `jepsen.log`. */
export type Syntax = 'edn' | 'json' | 'log';

/** Recognizes a Jepsen history by its beginning. Every line of our own format has a `call`. */
export function jepsenSyntax(head: string): Syntax | undefined {
  if (/"call"\s*:/.test(head)) return undefined;
  if (/"type"\s*:\s*":?(?:invoke|ok|fail|info)"/i.test(head)) return 'json';
  if (/\d\s+:invoke\s+:(?!f\b|process\b|value\b|time\b|index\b)\w/.test(head)) return 'log';
  return /:type[\s,]+:\w/.test(head) ? 'edn' : undefined;
}

/** Parses a history, which is a series of maps or one collection of them. Keywords become strings. */
export function entriesOf(text: string, syntax: Syntax): Entry[] {
  if (syntax === 'log')
    throw new UnusableEntry(msg`line ${1}`, "this is Jepsen's log; check the history.edn in the same folder");
  const lines = text.split(/\r\n|\r|\n/, JEPSEN_LIMITS.lines + 1);
  if (lines.length > JEPSEN_LIMITS.lines)
    throw new UnusableEntry(
      msg`line ${lines.length}`,
      limitMessage(msg`the file has more than ${JEPSEN_LIMITS.lines} lines`),
    );
  if (syntax === 'edn') return ednEntries(withoutBrackets(lines));
  const isArray =
    lines
      .find((line) => line.trim() !== '')
      ?.trimStart()
      .startsWith('[') === true;
  return isArray
    ? arrayEntries(lines.join('\n'))
    : lines.flatMap((line, i) => lineEntry(line, msg`line ${i + 1}`));
}

function lineEntry(line: string, place: Text): Entry[] {
  return line.trim() === '' ? [] : [entryOf(parseJson(line, place, 1), place)];
}

function arrayEntries(text: string): Entry[] {
  const items = parseJson(text, 'the array', 2) as readonly unknown[];
  return items.map((item, i) => entryOf(item, msg`entry ${i + 1}`));
}

const TOO_DEEP = limitMessage(msg`a value is nested more than ${HISTORY_LIMITS.depth} levels deep`);

/** @param around how many brackets are open where an entry's value begins. */
function parseJson(text: string, place: Text, around: number): unknown {
  if (shapeOfJson(text).depth > around + HISTORY_LIMITS.depth) throw new UnusableEntry(place, TOO_DEEP);
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new UnusableEntry(place, msg`not valid JSON (${(error as Error).message})`);
  }
}

/** Removes the vector or list around the maps, so that the parser returns each map on the line where it ends. */
function withoutBrackets(lines: readonly string[]): readonly string[] {
  const hasData = (line: string): boolean => /^[\s,]*[^\s,;]/.test(line);
  const [first, last] = [lines.findIndex(hasData), lines.findLastIndex(hasData)];
  const opening = /^\s*[[(]/;
  if (!opening.test(lines[first] ?? '')) return lines;
  const closing = closingIn(lines[last] ?? '');
  if (closing === undefined)
    throw new UnusableEntry(msg`line ${last + 1}`, 'the file ends before its first bracket is closed');
  const cut = lines.with(last, lines[last]?.slice(0, closing) ?? '');
  return cut.with(first, cut[first]?.replace(opening, '') ?? '');
}

/** Returns the position of the bracket that ends a line, apart from a comment. */
function closingIn(line: string): number | undefined {
  const afterStrings = line.lastIndexOf('"') + 1;
  const at = line.slice(afterStrings).search(/[\])]\s*(?:;|$)/);
  return at === -1 ? undefined : afterStrings + at;
}

/** The EDN parser has met a limit. It doesn't know the line. */
class EdnLimit extends MessageError {}

/** Also reads the numbers that Clojure adds to EDN, and enforces our limits. */
class ClojureParser extends EDNListParser {
  /** The mode outside of strings and comments, in which `state` is the current word. */
  readonly #wordMode = this.mode;

  override next(text: string): ReturnType<EDNListParser['next']> {
    const values: ReturnType<EDNListParser['next']> = [];
    for (let at = 0; at < text.length && !this.isDone(); at += PIECE_CHARACTERS) {
      values.push(...super.next(text.slice(at, at + PIECE_CHARACTERS)));
      if (this.mode === this.#wordMode) this.#checkLimits();
    }
    return values;
  }

  #checkLimits(): void {
    // The entry's map is open too.
    if (this.stack.length > HISTORY_LIMITS.depth + 1) throw new EdnLimit(TOO_DEEP);
    if (this.state.length > JEPSEN_LIMITS.wordCharacters)
      throw new EdnLimit(limitMessage(msg`a word has more than ${JEPSEN_LIMITS.wordCharacters} characters`));
  }

  override match(): void {
    this.#checkLimits();
    // `##Inf` and `##NaN` aren't tags. They stay text, because a NaN that was read must equal the one that was written.
    const value = this.state.startsWith('##') ? this.state : clojureNumber(this.state);
    if (value === undefined) super.match();
    else [this.result, this.state] = [value, ''];
  }
}

/** Reads `0x10`, `020`, `2r10000`, `32/2`, `16.` or `1.6e+01`. */
function clojureNumber(token: string): number | undefined {
  const [, sign, hex, octal, radix, digits] =
    /^([-+]?)(?:0x([\da-f]+)N?|0([0-7]+)N?|([1-9]\d?)r([\da-z]+))$/i.exec(token) ?? [];
  if (sign !== undefined) {
    const [text, base] = [hex ?? octal ?? digits ?? '', Number(radix ?? (hex === undefined ? 8 : 16))];
    const isValid = Array.from(text).every((digit) => Number.parseInt(digit, base) >= 0);
    return isValid ? Number.parseInt(sign + text, base) : undefined;
  }
  if (/^[-+]?\d+\/[1-9]\d*$/.test(token)) return Number.parseFloat(token) / Number(token.split('/')[1]);
  return /^[-+]?\d+(?=[.e])(?:\.\d*)?(?:e[-+]?\d+)?M?$/i.test(token) ? Number.parseFloat(token) : undefined;
}

function ednEntries(lines: readonly string[]): Entry[] {
  const parser = new ClojureParser({
    mapAs: 'map',
    keywordAs: 'string',
    listAs: 'array',
    setAs: 'set',
    // Knossos and newer versions of Jepsen print an operation as a record.
    tagHandlers: { 'jepsen.history.Op': (map) => map, 'knossos.op.Op': (map) => map },
  });
  const parse = (text: string, place: Text): unknown[] => {
    try {
      return parser.next(text) as unknown[];
    } catch (error) {
      throw new UnusableEntry(place, error instanceof EdnLimit ? error.text : 'not valid EDN');
    }
  };
  const entries: Entry[] = [];
  let unfinished = 1;
  parser.next('(');
  for (const [i, line] of lines.entries()) {
    const place = msg`line ${i + 1}`;
    for (const value of parse(`${line}\n`, place)) {
      entries.push(entryOf(value, place));
      unfinished = i + 2;
    }
    if (parser.isDone()) throw new UnusableEntry(place, 'not valid EDN');
  }
  parse(')', msg`line ${unfinished}`);
  if (!parser.isDone())
    throw new UnusableEntry(msg`line ${unfinished}`, 'a bracket or a string is never closed');
  return entries;
}

function entryOf(value: unknown, place: Text): Entry {
  const isObject = typeof value === 'object' && value !== null;
  const fields: Entry['fields'] =
    value instanceof Map ? value : new Map(isObject ? Object.entries(value) : []);
  if (['type', 'process', 'f'].every((name) => fields.has(name))) return { place, fields };
  throw new UnusableEntry(place, 'expected a map with `type`, `process` and `f`, as Jepsen writes it');
}
