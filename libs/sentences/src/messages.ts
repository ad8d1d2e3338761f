/*
 * A command's messages. Unlike a sentence about a run, a message is written where it's used, and its English template
 * is its id: msg`Wrote ${path}` has the template `Wrote {1}`.
 */
import { Sentence, type Phrase, type Value } from './sentences.ts';

/** Something to show to a user. A string is a fixed text, or it's the user's own. */
export type Text = string | Sentence;

/** Tells a text from another kind of result. */
export function isText(value: unknown): value is Text {
  return typeof value === 'string' || value instanceof Sentence;
}

const MESSAGE = 'message/';

/** The id of {@link joinTexts}'s phrases, whose values are `items` and `separator`. */
export const LIST_ID = 'list';

/** The id of {@link pluralize}'s phrases, whose values are `count` and `noun`. */
export const COUNT_ID = 'count';

/** Makes a message. To wrap a long one, indent its next line: a line break with indentation counts as one space. */
export function msg(source: readonly string[], ...values: readonly (Text | number)[]): Sentence {
  const pieces = source.map((piece) => piece.replace(/\n +/g, ' '));
  const template = pieces.reduce((text, piece, i) => `${text}{${i}}${piece}`);
  const numbered = Object.fromEntries(values.map((value, i) => [i + 1, value]));
  const english = (): string => pieces.reduce((text, piece, i) => `${text}${String(values[i - 1])}${piece}`);
  return new Sentence({ id: MESSAGE + template, values: numbered }, english);
}

/** Returns the English template of a message, or `undefined` for any other phrase. */
export function templateOf({ id }: Phrase): string | undefined {
  return id.startsWith(MESSAGE) ? id.slice(MESSAGE.length) : undefined;
}

/** Like `join`, but each item can still be translated. */
export function joinTexts(items: readonly Text[], separator: string): Sentence {
  return new Sentence({ id: LIST_ID, values: { items, separator } }, () => items.join(separator));
}

/** Joins alternatives, as in `lab3a or lab3b`. They are names, so only the "or" is translated. */
export function eitherOf(names: readonly string[]): Text {
  const [first = '', ...rest] = names;
  return rest.length === 0 ? first : msg`${first} or ${eitherOf(rest)}`;
}

/** Removes repetitions. A `Set` can't, because two messages with the same English are different objects. */
export function distinctTexts(texts: readonly Text[]): Text[] {
  return [...new Map(texts.map((text) => [String(text), text])).values()];
}

/** Formats a count with its noun: `1 test`, `2 tests`. */
export function pluralize(count: number, noun: string): Sentence {
  return new Sentence({ id: COUNT_ID, values: { count, noun } }, `${count} ${noun}${count === 1 ? '' : 's'}`);
}

/** A text as plain data, for another process or a cache. A `Sentence` would arrive there without its English. */
export type PackedText = string | { readonly english: string; readonly phrase: Phrase };

/** Turns a text into plain data. */
export function packText(text: Text): PackedText {
  return typeof text === 'string'
    ? text
    : { english: String(text), phrase: { id: text.id, values: text.values } };
}

/** The inverse of {@link packText}. */
export function unpackText(packed: PackedText): Text {
  return typeof packed === 'string' ? packed : new Sentence(packed.phrase, packed.english);
}

/** Rewrites a text and keeps it translatable: `change` applies to its English, and to each string among its values. */
export function mapText(text: Text, change: (part: string) => string): Text {
  if (typeof text === 'string') return change(text);
  const mapValue = (value: Value): Value => {
    if (typeof value === 'string') return change(value);
    if (typeof value !== 'object') return value;
    if (!('id' in value)) return value.map(mapValue);
    return Sentence.isOne(value) ? mapText(value, change) : mapPhrase(value);
  };
  const mapPhrase = ({ id, values }: Phrase): Phrase => ({
    id,
    values: Object.fromEntries(Object.entries(values).map(([name, value]) => [name, mapValue(value)])),
  });
  return new Sentence(mapPhrase(text), () => change(String(text)));
}

/** An error for a user to read. `message` is the English, and `text` can be translated. */
export class MessageError extends Error {
  readonly text: Text;

  constructor(text: Text, options?: ErrorOptions) {
    super(String(text), options);
    this.text = text;
  }
}

/** Returns the message of anything that was thrown, in a form that can be translated. */
export function textOfError(error: unknown): Text {
  if (error instanceof MessageError) return error.text;
  return Error.isError(error) ? error.message : String(error);
}
