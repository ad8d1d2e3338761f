import { isText, msg, type Text } from '@lockstep/sentences';
import { ArrayItems, type Item } from './array-items.ts';
import { digitsOf, parseExactly, Times } from './exact-json.ts';
import { FAILED_OPERATION_HINT, looksLikeError, UnknownFields, type Line } from './fields.ts';
import { HISTORY_LIMITS, limitMessage } from './history-limits.ts';
import { timestampProblem } from './history.ts';
import type { Operation } from './model.ts';
import type { Notation } from './models/format.ts';
import type { SomeFormat } from './models/index.ts';

/** A line of a history file is invalid. The message gives the line and the reason. */
export class MalformedLine extends Error {
  override readonly name = 'MalformedLine';
  /** Counted from 1. */
  readonly line: number;
  readonly reason: Text;

  constructor(line: number, reason: Text) {
    super(`Line ${line}: ${String(reason)}.`);
    this.line = line;
    this.reason = reason;
  }
}

const NOTATION: Notation = { arg: 'arg', out: 'out', pair: (type) => `{"from": ${type}, "to": ${type}}` };

/** Common mistakes in JSON. The patterns match the line without its strings. */
const COMMON_MISTAKES: readonly (readonly [RegExp, string])[] = [
  [/^\s*(?:#|\/\/|```)/, 'it looks like a comment or a marker, but a history may contain only operations'],
  [/^\x1f\x8b/, 'the file is compressed; unpack it first'],
  [/^\s*\{\s*'/, 'names and strings need double quotes'],
  [
    /[:[,]\s*(?:-?Infinity|NaN|undefined|None|True|False)\b/,
    'JSON has null, true and false, but not None, NaN or Infinity; use null for a missing `ret`',
  ],
  [/^\s*\{\s*$/, 'each operation must fit on one line'],
  [/\}\s*\{/, 'each operation needs its own line'],
  [/\}\s*[,;]\s*$/, 'nothing may follow the last brace, not even a comma'],
  [/,\s*[}\]]/, 'there is a comma before a closing bracket'],
];

/** How many characters of a line are searched for these mistakes. */
const MAX_SCANNED = 4000;

function notJson(line: string): Text {
  const plain = line.slice(0, MAX_SCANNED).replace(/"(?:[^"\\]|\\.)*"/g, '""');
  const why = COMMON_MISTAKES.find(([look]) => look.test(plain))?.[1];
  return why === undefined ? 'not a JSON object' : msg`not a JSON object: ${why}`;
}

/** Python and Go print an infinite time as a bare word, which JSON doesn't have. */
function parseLine(line: string): unknown {
  try {
    return parseExactly(line);
  } catch {
    return parseExactly(line.replace(/("ret"\s*:\s*)\+?inf(?:inity)?\b/i, '$1null'));
  }
}

/** Many encoders write a 64-bit time as a string. */
function withoutQuotes(record: Line): Line {
  const isQuoted = (name: string): boolean =>
    typeof record[name] === 'string' && /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/.test(record[name]);
  if (!isQuoted('call') && !isQuoted('ret')) return record;
  const times = ['call', 'ret'].filter(isQuoted).map((name) => `"${name}":${String(record[name])}`);
  return { ...record, ...(parseExactly(`{${times.join()}}`) as Line) };
}

/** Just below the largest 64-bit integer. As nanoseconds since 1970, this is the year 2261. */
const END_OF_TIME = 9.2e18;

/** An operation that returns at infinity, or at the largest number of its type, never returned. */
function withoutInfinity(record: Line): Line {
  const timeOf = (value: unknown): number =>
    Number(digitsOf(value) ?? (typeof value === 'number' ? value : NaN));
  const { call, ret } = record;
  const isWord = typeof ret === 'string' && /^\+?(?:inf|infinity|∞)$/i.test(ret);
  const isLargest =
    ret === Number.MAX_SAFE_INTEGER || (timeOf(ret) >= END_OF_TIME && timeOf(call) < END_OF_TIME);
  return isWord || isLargest ? { ...record, ret: null } : record;
}

/** Returns the value, but rejects numbers that would be rounded, since they might then compare equal. */
function plainValue(value: unknown, complain: (reason: Text) => Error, depth = 0): unknown {
  const digits = digitsOf(value);
  if (digits?.includes('.') === true) return Number(digits);
  if (digits !== undefined) throw complain(tooLarge(digits));
  if (typeof value === 'number' && Number.isInteger(value) && !Number.isSafeInteger(value))
    throw complain(tooLarge(String(value)));
  if (typeof value !== 'object' || value === null) return value;
  if (depth === HISTORY_LIMITS.depth)
    throw complain(limitMessage(msg`a value is nested more than ${depth} levels deep`));
  const items = value as Record<string, unknown>;
  for (const [name, item] of Object.entries(items)) items[name] = plainValue(item, complain, depth + 1);
  return items;
}

function tooLarge(digits: string): Text {
  return msg`${shownDigits(digits)} is too large to be represented exactly: write it as a string`;
}

function shownDigits(digits: string): string {
  return digits.length > 50 ? `${digits.slice(0, 50)}…` : digits;
}

function checkLength({ text, line }: Item): void {
  if (text.length > HISTORY_LIMITS.operationCharacters)
    throw new MalformedLine(
      line,
      limitMessage(msg`an operation has more than ${HISTORY_LIMITS.operationCharacters} characters`),
    );
}

/**
 * Reads a history incrementally, with one JSON object per line or as one JSON array. Push text in pieces that may end
 * anywhere. Only the operations are kept.
 */
export class HistoryReader {
  readonly #format: SomeFormat;
  readonly #operations: Operation<unknown, unknown>[] = [];
  /** Interns keys and operation names to save memory. */
  readonly #shared = new Map<string, string>();
  readonly #unknown = new UnknownFields();
  readonly #times = new Times();
  /** The positions of the failed operations in the file. */
  readonly #failed: number[] = [];
  #rest = '';
  #line = 0;
  #characters = 0;
  /** True while the file has had only white space. */
  #isBlank = true;
  /** Set once the first character shows that the file is an array. */
  #array: ArrayItems | undefined;

  constructor(format: SomeFormat) {
    this.#format = format;
  }

  /** Reads the next piece. Throws {@link MalformedLine}. */
  push(text: string): void {
    if (this.#isBlank) {
      const first = /\S/.exec(text)?.[0];
      this.#isBlank = first === undefined;
      if (first === '[') this.#array = new ArrayItems(this.#line + 1);
    }
    if (this.#array === undefined) this.#pushLines(text);
    else for (const item of this.#array.push(text)) this.#takeItem(item);
    // Don't wait for the end of an operation that is already too long.
    const open = this.#array?.openItem ?? { text: this.#rest, line: this.#line + 1 };
    checkLength(open);
    this.#characters += text.length;
    if (this.#characters > HISTORY_LIMITS.characters)
      throw new MalformedLine(
        open.line,
        limitMessage(msg`the file has more than ${HISTORY_LIMITS.characters} characters`),
      );
  }

  #takeItem({ text, line }: Item): void {
    this.#line = line - 1;
    this.#take(text);
  }

  #pushLines(text: string): void {
    let start = 0;
    let end = text.indexOf('\n');
    while (end >= 0) {
      const line = text.slice(start, end);
      this.#take(this.#rest === '' ? line : this.#rest + line);
      this.#rest = '';
      start = end + 1;
      end = text.indexOf('\n', start);
    }
    this.#rest += text.slice(start);
  }

  /**
   * Finishes reading, and returns the operations in file order. Failed operations had no effect, so they are left
   * out. Throws {@link MalformedLine}.
   */
  end(): readonly Operation<unknown, unknown>[] {
    const problem = this.#array?.problem();
    if (problem !== undefined) throw new MalformedLine(problem.line, problem.reason);
    if (this.#rest !== '') this.#take(this.#rest);
    this.#rest = '';
    const complaint = this.#unknown.complaintAtEnd();
    if (complaint !== undefined) throw new MalformedLine(complaint.line, complaint.reason);
    return this.#operations;
  }

  /** The unknown fields that were skipped. */
  get skippedFields(): readonly string[] {
    return this.#unknown.skipped;
  }

  /** How many operations have failed. */
  get failed(): number {
    return this.#failed.length;
  }

  /** Returns an operation's position in the file, from 0, counting failed operations too. */
  placeOf(index: number): number {
    let place = index;
    for (const failed of this.#failed) {
      if (failed > place) break;
      place += 1;
    }
    return place;
  }

  /** Returns a time as it was written in the file. The result is a string if it has too many digits for a number. */
  timeOf(moment: number): number | string {
    return this.#times.show(moment);
  }

  #take(text: string): void {
    this.#line += 1;
    const line = this.#line === 1 ? text.replace(/^\uFEFF/, '') : text;
    checkLength({ text, line: this.#line });
    if (line.trim() === '') return;
    if (this.#operations.length + this.#failed.length === HISTORY_LIMITS.operations)
      throw this.#complaint(
        limitMessage(msg`the file has more than ${HISTORY_LIMITS.operations} operations`),
      );
    let value: unknown;
    try {
      value = parseLine(line);
    } catch {
      throw this.#complaint(notJson(line));
    }
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw this.#complaint('not a JSON object');
    const operation = this.#operationOf(withoutInfinity(withoutQuotes(value as Line)));
    if (operation === undefined) this.#failed.push(this.#operations.length + this.#failed.length);
    else this.#operations.push(operation);
  }

  /** Returns undefined for a failed operation. */
  #operationOf(record: Line): Operation<unknown, unknown> | undefined {
    const { client, key = '', op } = record;
    const unusable = this.#unknown.complaintOf(record, this.#line);
    if (unusable !== undefined) throw this.#complaint(unusable);
    if (typeof client !== 'number' && typeof client !== 'string')
      throw this.#complaint('`client` must be a number or a string');
    if (typeof key !== 'string') throw this.#complaint('`key` must be a string');
    if (typeof op !== 'string') throw this.#complaint('`op` must be a string');
    const [call, ret] = [this.#timeIn(record, 'call'), this.#timeIn(record, 'ret')];
    const complaint = timestampProblem(call, ret);
    if (complaint !== undefined) throw this.#complaint(complaint);
    const [arg, out] = [this.#valueIn(record, 'arg'), this.#valueIn(record, 'out')];
    const returned = ret !== undefined && ret !== null;
    const decoded = this.#format.decode({
      key: this.#share(key),
      op: this.#share(op.trim().toLowerCase()),
      arg,
      out,
      returned,
      notation: NOTATION,
    });
    if (isText(decoded)) throw this.#complaint(decoded);
    // If an operation normally has no result, `false` means that it failed.
    if (returned && decoded.output === undefined) {
      if (out === false) return undefined;
      if (looksLikeError(out))
        throw this.#complaint(msg`\`out\` indicates a failure: ${FAILED_OPERATION_HINT}`);
    }
    return {
      client: digitsOf(client) ?? client,
      call: Number(call),
      ret: returned ? Number(ret) : undefined,
      input: decoded.input,
      output: decoded.output,
    };
  }

  #timeIn(record: Line, name: 'call' | 'ret'): unknown {
    const time = this.#times.read(record[name]);
    const digits = digitsOf(time);
    if (digits === undefined) return time;
    const advice = name === 'ret' ? '. If the operation never returned, write null or leave `ret` out' : '';
    throw this.#complaint(
      msg`\`${name}\` ${shownDigits(digits)} is too far from the first line's \`call\`
        to be represented exactly${advice}`,
    );
  }

  #valueIn(record: Line, name: 'arg' | 'out'): unknown {
    return plainValue(record[name], (reason) => this.#complaint(reason));
  }

  #share(text: string): string {
    return this.#shared.getOrInsert(text, text);
  }

  #complaint(reason: Text): MalformedLine {
    return new MalformedLine(this.#line, reason);
  }
}
