/*
 * Messages about a run are data: an id and the values for its placeholders. Each language has a table of texts, so no
 * code has to parse a message.
 */

/** A placeholder's value. For a list, the placeholder includes the separator: `{nodes, }`. */
export type Value = string | number | Phrase | readonly Value[];

/** A sentence, or a part of one, as data. */
export interface Phrase {
  /** The table's name followed by the sentence's, as in `raft/apply order/twice`. */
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

/** A sentence's text. Long texts are split into several strings. */
export type Words = string | readonly string[];

/** The values for a sentence's placeholders. */
export type ValuesFor<Text extends Words> = Readonly<
  Record<PlacesOf<Text extends readonly string[] ? Text[number] : Text>, Value>
>;

/** A table of sentences in another language. It may lag behind: missing sentences are shown in English. */
export type Translation<Table extends { readonly english: object }> = Readonly<
  Partial<Record<keyof Table['english'], Words>> & Record<string, Words>
>;

/** A phrase with its English text. Only the phrase is serialized to JSON. */
export class Sentence implements Phrase {
  readonly id: string;
  readonly values: Phrase['values'];
  readonly #render: string | (() => string);
  readonly #words: Words | undefined;
  #english: string | undefined = undefined;

  /** @param english the text, or a function that renders it on demand. Most sentences are never shown. */
  constructor({ id, values }: Phrase, english: string | (() => string), words?: Words) {
    this.id = id;
    this.values = values;
    this.#render = english;
    this.#words = words;
    Object.freeze(this);
  }

  /** True for a real `Sentence`. Code under test can't forge one. */
  static isOne(value: object): value is Sentence {
    return #english in value;
  }

  /** The English text with its placeholders, if the sentence comes straight from a table. */
  get words(): Words | undefined {
    return this.#words;
  }

  toString(): string {
    return (this.#english ??= typeof this.#render === 'string' ? this.#render : this.#render());
  }
}
Object.freeze(Sentence.prototype);
Object.freeze(Sentence);

/** Pairs stored English text with its phrase, if there is one. */
export function withPhrase(english: string, phrase: Phrase | undefined): string | Sentence {
  return phrase === undefined ? english : new Sentence(phrase, english);
}

/** Fills in a sentence's placeholders, using `say` to format each value. */
export function fill(
  words: Words,
  values: Phrase['values'],
  say: (value: string | number | Phrase) => string,
): string {
  // An empty key would be invisible, unless the sentence quotes it.
  const isKeyHidden = values['key'] === '' && ![words].flat().join('').includes('"{key}"');
  const shown = isKeyHidden ? { ...values, key: '""' } : values;
  const formatAll = (value: Value, between: string): string =>
    isSeveral(value) ? value.map((one) => formatAll(one, between)).join(between) : say(value);
  const parts = partsOf(words);
  let text = parts[0] ?? '';
  for (let i = 1; i < parts.length; i += 3)
    text += formatAll(shown[parts[i] ?? ''] ?? '', parts[i + 1] ?? '') + (parts[i + 2] ?? '');
  return text;
}

const known = new Map<Words, readonly string[]>();

/** Splits a template into text, placeholder name, separator, text, and so on. */
function partsOf(words: Words): readonly string[] {
  return known.getOrInsertComputed(words, () =>
    (typeof words === 'string' ? words : words.join('')).split(/\{(\w+)([^{}]*)\}/),
  );
}

function isSeveral(value: Value): value is readonly Value[] {
  return Array.isArray(value);
}

/** Creates a sentence from its id and the values for its placeholders. */
export type Say<English extends Readonly<Record<string, Words>>> = <Id extends keyof English & string>(
  id: Id,
  values: ValuesFor<English[Id]>,
) => Sentence;

/** A table of English sentences and its `say` function. */
export interface Sentences<English extends Readonly<Record<string, Words>>> {
  readonly english: English;
  readonly say: Say<English>;
}

/** Makes a table of English sentences. */
export function sentences<const English extends Readonly<Record<string, Words>>>(
  table: string,
  english: English,
): Sentences<English> {
  return {
    english,
    say: (id, values) =>
      new Sentence(
        { id: `${table}/${id}`, values },
        () => fill(english[id] ?? unworded(id, values), values, String),
        english[id],
      ),
  };
}

/** A suite that wasn't type-checked may use an id that its table lacks. It still shows its facts. */
function unworded(id: string, values: object): string {
  return [id, ...Object.keys(values).map((name) => `${name}: {${name}, }`)].join('; ');
}
