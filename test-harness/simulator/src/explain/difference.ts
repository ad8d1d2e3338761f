import type { Sentence } from '@lockstep/sentences';
import { visibleText } from '../text/index.ts';
import { isNested, membersOf, quote } from './values.ts';
import { say } from './words.ts';

/** A token, a word, or any other character. */
const PIECE = /<[^<>\s]+>|[\p{L}\p{N}]+|./gsu;

/** How many tokens, or how many characters of other text, a difference shows. */
const MAX_TOKENS = 3;
const MAX_CHARACTERS = 40;

/**
 * Describes the first difference between two values that aren't equal. The result completes a sentence about
 * `actual`, as in `lacks #7 after #5`.
 */
export function differenceOf(actual: unknown, expected: unknown, path = ''): Sentence {
  if (typeof actual === 'string' && typeof expected === 'string') return ofTexts(actual, expected, path);
  const place = path === '' ? '' : say('difference/in', { path });
  if (!isNested(actual) || !isNested(expected) || Array.isArray(actual) !== Array.isArray(expected))
    return describe(quoted(actual), quoted(expected), place);
  const [own, due] = [new Map(membersOf(actual)), new Map(membersOf(expected))];
  const name = [...due.keys(), ...own.keys()].find((one) => !isEqual(own.get(one), due.get(one))) ?? '';
  const step = typeof name === 'number' ? `[${name}]` : `.${name}`;
  return differenceOf(own.get(name), due.get(name), path + step);
}

function isEqual(a: unknown, b: unknown): boolean {
  if (a instanceof Uint8Array && b instanceof Uint8Array) return a.join() === b.join();
  if (!isNested(a) || !isNested(b) || Array.isArray(a) !== Array.isArray(b)) return Object.is(a, b);
  const [own, other] = [new Map(membersOf(a)), new Map(membersOf(b))];
  return [...own.keys(), ...other.keys()].every((name) => isEqual(own.get(name), other.get(name)));
}

function ofTexts(actual: string, expected: string, path: string): Sentence {
  const [own, due] = [actual.match(PIECE) ?? [], expected.match(PIECE) ?? []];
  const most = Math.min(own.length, due.length);
  let start = 0;
  while (start < most && own[start] === due[start]) start++;
  let end = 0;
  while (start + end < most && own.at(-1 - end) === due.at(-1 - end)) end++;
  const middleOf = (pieces: readonly string[]): string | undefined =>
    show(pieces.slice(start, pieces.length - end));
  const before = show(own.slice(isToken(own[start - 1] ?? '') ? start - 1 : Math.max(0, start - 4), start));
  const where = before === undefined ? say('difference/first', {}) : say('difference/after', { before });
  return describe(
    middleOf(own),
    middleOf(due),
    path === '' ? where : [where, say('difference/in', { path })],
  );
}

function describe(
  actual: string | undefined,
  expected: string | undefined,
  place: Sentence | Sentence[] | '',
): Sentence {
  const id = actual === undefined ? 'lacks' : expected === undefined ? 'extra' : 'other';
  return say(`difference/${id}`, { actual: actual ?? '', expected: expected ?? '', place });
}

function quoted(value: unknown): string | undefined {
  return value === undefined ? undefined : quote(value, MAX_CHARACTERS);
}

function isToken(piece: string): boolean {
  return piece.length > 2 && piece.startsWith('<');
}

function show(pieces: readonly string[]): string | undefined {
  if (pieces.length === 0) return undefined;
  if (pieces.every(isToken))
    return pieces.slice(0, MAX_TOKENS).join(' ') + (pieces.length > MAX_TOKENS ? '…' : '');
  const characters = Array.from(pieces.join(''));
  const text = characters.slice(0, MAX_CHARACTERS).join('') + (characters.length > MAX_CHARACTERS ? '…' : '');
  // The difference may be a character that looks like nothing, or like a plain space.
  return JSON.stringify(text).replace(/[^ -~]/gu, (one) =>
    visibleText(one) === one && !/\s/.test(one) ? one : `\\u{${one.codePointAt(0)?.toString(16)}}`,
  );
}
