import { deriveNonce } from '../world/streams.ts';

/** How many of a run's nonces get a number. */
const MAX_NONCES = 20_000;

/** A run of digits without a token's marks is usually the code's own id, so the search gives up sooner. */
const MAX_UNMARKED = 1_000;

/** A token that has a name of its own, such as `<v7-1a2b3c4d>`. */
const LABELED = /<([a-z]+\d+)-[0-9a-f]{8}(?:\+\d+)?>(?:\.{8,}…?)?/g;

/** What is left of a token in a text that was cut. */
const STUMP = /<[0-9a-f]{1,6}…(?:[0-9a-f]{1,15}>)?|…[0-9a-f]{1,15}>/g;

/** Suites pad their large values with dots. */
const PADDING = /\.{8,}(?![.>])/g;

/** Hex digits, with the marks of a token if they have any. A text may end in the middle of a token. */
const DIGITS = /([<#]|(?<![\w.]|bytes: ))([0-9a-f]{4,})(?!\w)(\.*>)?/g;

/** A random id: unlike a word, it has digits in several places, and unlike hex, it has later letters. */
const BASE_36 = /\b(?=\w{0,40}\d[a-z]{1,40}\d)(?=\w{0,40}[g-z])[0-9a-z]{16,64}\b/g;

/**
 * Replaces the tokens in a text with short names. A nonce becomes its number in the run, such as `#22`, and any other
 * long id loses its middle. A name depends only on the seed, so it's the same in all reports and pages of a run.
 */
export function withShortNames(text: string, seed?: string): string {
  const shortened = new Map<string, string>();
  const withoutMiddle = (id: string): string => {
    const short = `${id.slice(0, 4)}…${id.slice(-4)}`;
    // Two different values must not look equal.
    if (id.length < 16 || (shortened.get(short) ?? id) !== id) return id;
    shortened.set(short, id);
    return short;
  };
  return text
    .replace(LABELED, '$1')
    .replace(PADDING, '…')
    .replace(STUMP, '…')
    .replace(BASE_36, withoutMiddle)
    .replace(DIGITS, (_, mark: string, digits: string, end = '') => {
      const isToken = mark === '#' ? /[a-f]|.{7}/.test(digits) : digits.length >= (mark === '<' ? 7 : 16);
      const number = isToken && seed !== undefined ? numberOf(digits, seed, mark !== '') : undefined;
      if (number !== undefined) return `#${number}${digits.length > 16 ? '…' : ''}${mark === '<' ? '' : end}`;
      // A time in µs has 16 digits, and needs them all.
      return mark + (/^[1-9]\d{15}$/.test(mark + digits) ? digits : withoutMiddle(digits)) + end;
    });
}

/** Copies plain data, and applies {@link withShortNames} to each string in it. */
export function allWithShortNames<Data>(data: Data, seed: string): Data {
  const copy = (value: unknown): unknown => {
    if (typeof value === 'string') return withShortNames(value, seed);
    if (Array.isArray(value)) return value.map(copy);
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, copy(one)]));
  };
  return copy(data) as Data;
}

/** The latest seed's lookups. A trace has the same tokens thousands of times. */
let known = { seed: '', numbers: new Map<string, number | undefined>() };

function numberOf(digits: string, seed: string, isMarked: boolean): number | undefined {
  if (known.seed !== seed) known = { seed, numbers: new Map() };
  const start = digits.slice(0, 16);
  const key = `${isMarked} ${start}`;
  if (known.numbers.has(key)) return known.numbers.get(key);
  const limit = isMarked ? MAX_NONCES : MAX_UNMARKED;
  let index = 0;
  while (index < limit && !deriveNonce(seed, index).startsWith(start)) index++;
  const number = index < limit ? index + 1 : undefined;
  known.numbers.set(key, number);
  return number;
}
