/*
 * The sentences of a program about a run are data: an id, and the values in its places. A table for each language has
 * the words, so no code has to read a sentence to know what it says.
 */

/** A value in a place of a sentence; of several, the sentence says what is between them: `{nodes, }`. */
export type Value = string | number | Phrase | readonly Value[];

/** A sentence, or a part of one, as data. */
export interface Phrase {
  /** The table's name and the sentence's: `raft/apply order/twice`. */
  readonly id: string;
  readonly values: Readonly<Record<string, Value>>;
}

type Before<Mark extends string, Place extends string> = Place extends `${infer Name}${Mark}${string}`
  ? Name
  : Place;
type NameOf<Place extends string> = Before<' ', Before<',', Before<';', Before<':', Place>>>>;
type PlacesOf<Text> = Text extends `${string}{${infer Place}}${infer Rest}`
  ? NameOf<Place> | PlacesOf<Rest>
  : never;

/** The words of a sentence, in several pieces where they take more than a line. */
export type Words = string | readonly string[];

/** The values of a sentence: one for each of its places. */
export type ValuesFor<Text extends Words> = Readonly<
  Record<PlacesOf<Text extends readonly string[] ? Text[number] : Text>, Value>
>;

/** A table of sentences in another language. It may lag behind: missing sentences are shown in English. */
export type Translation<Table extends { readonly english: object }> = Readonly<
  Partial<Record<keyof Table['english'], Words>> & Record<string, Words>
>;

/** A phrase that knows its English words; as JSON, it is the phrase alone. */
export class Sentence implements Phrase {
  readonly id: string;
  readonly values: Phrase['values'];
  readonly #render: string | ((isForHash: boolean) => string);
  #english: string | undefined = undefined;

  /** @param english the text, or a function that renders it on demand. Most sentences are never shown. */
  constructor({ id, values }: Phrase, english: string | ((isForHash: boolean) => string)) {
    this.id = id;
    this.values = values;
    this.#render = english;
    Object.freeze(this);
  }

  /** True if it is one of ours: code under test can make nothing that is. */
  static isOne(value: object): value is Sentence {
    return #english in value;
  }

  /** The text that a trace hash covers. It stays the same when the English is reworded. */
  get hashedText(): string {
    return typeof this.#render === 'string' ? this.#render : this.#render(true);
  }

  toString(): string {
    return (this.#english ??= typeof this.#render === 'string' ? this.#render : this.#render(false));
  }
}
Object.freeze(Sentence.prototype);
Object.freeze(Sentence);

/** The English text of a file or a row, with the phrase that it has beside that, if it has one. */
export function worded(english: string, phrase: Phrase | undefined): string | Sentence {
  return phrase === undefined ? english : new Sentence(phrase, english);
}

/** Puts values into the places of a sentence; `say` has the words for each. */
export function fill(
  words: Words,
  values: Phrase['values'],
  say: (value: string | number | Phrase) => string,
): string {
  const sayAll = (value: Value, between: string): string =>
    isSeveral(value) ? value.map((one) => sayAll(one, between)).join(between) : say(value);
  const parts = partsOf(words);
  let text = parts[0] ?? '';
  for (let i = 1; i < parts.length; i += 3)
    text += sayAll(values[parts[i] ?? ''] ?? '', parts[i + 1] ?? '') + (parts[i + 2] ?? '');
  return text;
}

const known = new Map<Words, readonly string[]>();

/** The text up to the first place, the name of the place, what stands between several values, the next text, … */
function partsOf(words: Words): readonly string[] {
  let parts = known.get(words);
  if (parts === undefined) {
    parts = (typeof words === 'string' ? words : words.join('')).split(/\{(\w+)([^{}]*)\}/);
    known.set(words, parts);
  }
  return parts;
}

function isSeveral(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

/** The frozen wording of some of a table's sentences, for trace hashes. */
export type HashedWords<English> = { readonly [Id in keyof English]?: Words };

/** Says a sentence of a table, with a value in each of its places. */
export type Say<English extends Readonly<Record<string, Words>>> = <Id extends keyof English & string>(
  id: Id,
  values: ValuesFor<English[Id]>,
) => Sentence;

/** A table of English sentences, and the way to say them. */
export interface Sentences<English extends Readonly<Record<string, Words>>> {
  readonly english: English;
  readonly say: Say<English>;
}

/**
 * Makes a table of English sentences.
 *
 * @param hashed the wording that trace hashes use. A sentence that is missing here is hashed with its English wording.
 */
export function sentences<const English extends Readonly<Record<string, Words>>>(
  table: string,
  english: English,
  hashed: NoInfer<HashedWords<English>> = {},
): Sentences<English> {
  return {
    english,
    say: (id, values) =>
      new Sentence({ id: `${table}/${id}`, values }, (isForHash) =>
        isForHash
          ? fill(hashed[id] ?? english[id] ?? '', values, hashedTextOf)
          : fill(english[id] ?? '', values, String),
      ),
  };
}

function hashedTextOf(value: unknown): string {
  return value instanceof Sentence ? value.hashedText : String(value);
}
