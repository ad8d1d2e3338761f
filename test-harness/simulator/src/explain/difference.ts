/* Says how a wrong value differs from the right one. Two long values that look alike may differ by one lost append. */
import type { Sentence } from '@lockstep/sentences';
import { visibleText } from '../text/index.ts';
import { isNested, membersOf, quote } from './values.ts';
import { say } from './words.ts';

/** A token, a word, or any other character. */
const PIECE = /<[^<>\s]+>|[\p{L}\p{N}]+|./gsu;

/** How many tokens, or how many characters of other text, a difference shows. */
const MAX_TOKENS = 3;
const MAX_CHARACTERS = 40;

/** How many words or characters before a difference say where it is. */
const CONTEXT_PIECES = 4;

/**
 * Describes the first difference between two values that aren't equal. The result completes a sentence about
 * `actual`, as in `lacks #7 after #5`.
 */
export function differenceOf(actual: unknown, expected: unknown, path = ''): Sentence {
  if (typeof actual === 'string' && typeof expected === 'string') return ofTexts(actual, expected, path);
  if (!haveSameShape(actual, expected)) {
    const place = path === '' ? '' : say('difference/in', { path });
    return describe(quoted(actual), quoted(expected), place);
  }
  const actualMembers = new Map(membersOf(actual));
  const expectedMembers = new Map(membersOf(expected));
  const names = [...expectedMembers.keys(), ...actualMembers.keys()];
  const differs = (name: string | number): boolean =>
    !isEqual(actualMembers.get(name), expectedMembers.get(name));
  const name = names.find(differs) ?? '';
  const step = typeof name === 'number' ? `[${name}]` : `.${name}`;
  return differenceOf(actualMembers.get(name), expectedMembers.get(name), path + step);
}

/** True for two arrays, and for two objects. */
function haveSameShape(a: unknown, b: unknown): boolean {
  return isNested(a) && isNested(b) && Array.isArray(a) === Array.isArray(b);
}

function isEqual(a: unknown, b: unknown): boolean {
  if (a instanceof Uint8Array && b instanceof Uint8Array) return a.join() === b.join();
  if (!haveSameShape(a, b)) return Object.is(a, b);
  const membersOfA = new Map(membersOf(a));
  const membersOfB = new Map(membersOf(b));
  const names = [...membersOfA.keys(), ...membersOfB.keys()];
  return names.every((name) => isEqual(membersOfA.get(name), membersOfB.get(name)));
}

/** Drops what two texts share at the start and at the end, and describes the rest. */
function ofTexts(actual: string, expected: string, path: string): Sentence {
  const actualPieces = actual.match(PIECE) ?? [];
  const expectedPieces = expected.match(PIECE) ?? [];
  const prefixLength = commonPrefixLength(actualPieces, expectedPieces);
  const actualRest = actualPieces.slice(prefixLength);
  const expectedRest = expectedPieces.slice(prefixLength);
  const suffixLength = commonPrefixLength(actualRest.toReversed(), expectedRest.toReversed());
  const middleOf = (rest: readonly string[]): string | undefined =>
    show(rest.slice(0, rest.length - suffixLength));

  const position = describePosition(actualPieces.slice(0, prefixLength));
  const place = path === '' ? position : [position, say('difference/in', { path })];
  return describe(middleOf(actualRest), middleOf(expectedRest), place);
}

function commonPrefixLength(a: readonly string[], b: readonly string[]): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}

/** Says where a difference is, by the pieces that come before it. */
function describePosition(prefix: readonly string[]): Sentence {
  // A token is unique, so it needs no more context.
  const count = isToken(prefix.at(-1) ?? '') ? 1 : CONTEXT_PIECES;
  const before = show(prefix.slice(-count));
  return before === undefined ? say('difference/first', {}) : say('difference/after', { before });
}

function describe(
  actual: string | undefined,
  expected: string | undefined,
  place: Sentence | Sentence[] | '',
): Sentence {
  const values = { actual: actual ?? '', expected: expected ?? '', place };
  if (actual === undefined) return say('difference/lacks', values);
  if (expected === undefined) return say('difference/extra', values);
  return say('difference/other', values);
}

function quoted(value: unknown): string | undefined {
  return value === undefined ? undefined : quote(value, MAX_CHARACTERS);
}

function isToken(piece: string): boolean {
  return piece.length > 2 && piece.startsWith('<');
}

function show(pieces: readonly string[]): string | undefined {
  if (pieces.length === 0) return undefined;
  if (pieces.every(isToken)) return joinFirst(pieces, MAX_TOKENS, ' ');
  const characters = Array.from(pieces.join(''));
  const text = JSON.stringify(joinFirst(characters, MAX_CHARACTERS, ''));
  return text.replace(/[^ -~]/gu, escapeIfInvisible);
}

function joinFirst(items: readonly string[], count: number, separator: string): string {
  const text = items.slice(0, count).join(separator);
  return items.length > count ? `${text}…` : text;
}

/** The difference may be a character that looks like nothing, or like a plain space. */
function escapeIfInvisible(character: string): string {
  const isVisible = visibleText(character) === character && !/\s/.test(character);
  return isVisible ? character : `\\u{${character.codePointAt(0)?.toString(16)}}`;
}
