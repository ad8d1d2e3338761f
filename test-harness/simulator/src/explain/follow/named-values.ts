/* Matches the values in a report's sentences with the changes that the code made. */
import type { CodeNote } from '../../trace/change-log.ts';
import type { Part } from '../store/data.ts';
import { fieldOf } from './fields.ts';

/** The start of a nonce. Each value that a test writes has its own. */
const TOKEN = /\b[0-9a-f]{8}/g;

/** Returns the changes of a token among these values, or else of the key's entry, or else of a field that they name. */
export function writersOf(
  notes: readonly CodeNote[],
  values: readonly Part[],
  key: unknown,
): readonly CodeNote[] {
  // Code may put a prefix before its keys.
  const isOfKey = ({ name = '' }: CodeNote): boolean =>
    typeof key === 'string' && name.split(/["/:][^\w"]*/).includes(key, 1);
  // A sentence quotes the command `"x#TOKEN"` as `"x"`, and names the wrong one first.
  const [label] = values.flatMap(({ value }) => /^".+(?="$)/.exec(String(value)) ?? []);
  const moves = movesToken(values);
  const ofToken = notes.filter((note) => moves(note) || (label && note.after?.includes(`${label}#`)));
  if (ofToken.length > 0) return preferring(ofToken, isOfKey);
  return notes.filter(notes.some(isOfKey) ? isOfKey : (note) => setsValue(note, values));
}

/** Returns the names under which the sentences have a note's value. */
export function namesOf(text: string | undefined, values: readonly Part[]): string[] {
  return values
    .filter(({ value }) => (typeof value === 'string' ? `"${value}"` : String(value)) === text)
    .map(({ path }) => String(path.at(-1)));
}

/** Keeps the notes that pass a test, unless none does. */
export function preferring(
  notes: readonly CodeNote[],
  test: (note: CodeNote) => boolean,
): readonly CodeNote[] {
  return notes.some(test) ? notes.filter(test) : notes;
}

/** Returns a test for the changes that added or dropped a token of these values. A cut text may still hold it. */
function movesToken(values: readonly Part[]): (note: CodeNote) => boolean {
  const texts = values.map(({ value }) => value).filter((value) => typeof value === 'string');
  const tokens = new Set(texts.join(' ').match(TOKEN));
  const tokensIn = (text = ''): string => (text.match(TOKEN) ?? []).filter((one) => tokens.has(one)).join();
  return ({ before, after = '' }) => {
    const [old, now] = [tokensIn(before), tokensIn(after)];
    return old !== now && !(old.includes(now) && /…|items?]/.test(after));
  };
}

/** True for `currentTerm 1 → 0` if a sentence's `term` is 0, or if its `before` is 1 and another value is 0. */
function setsValue({ name = '', before, after }: CodeNote, values: readonly Part[]): boolean {
  return namesOf(after, values).some(
    (own) => fieldOf(name).toLowerCase().endsWith(own) || namesOf(before, values).includes('before'),
  );
}
