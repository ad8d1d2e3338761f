/* Damages valid inputs for the fuzzers. Purely random text rarely gets past a parser's first check. */
import * as fc from 'fast-check';

/** A piece is repeated this often at most. A quadratic parser then needs more time than a long run allows. */
const MAX_REPEATS = process.env['LOCKSTEP_FUZZ_MINUTES'] === undefined ? 3000 : 150_000;

const repeats = fc.oneof(
  { weight: 10, arbitrary: fc.integer({ min: 0, max: 2 }) },
  { weight: 2, arbitrary: fc.integer({ min: 3, max: 1000 }) },
  { weight: 1, arbitrary: fc.constant(MAX_REPEATS) },
);

/** A text that fast-check prints as its recipe, because the text itself may have megabytes. */
export interface Damaged {
  readonly text: string;
}

function madeFrom(recipe: unknown, text: string): Damaged {
  const shown = { [fc.toStringMethod]: () => fc.stringify(recipe).slice(-3000) };
  return { text, ...shown };
}

/**
 * Draws a valid text, and then cuts, inserts and repeats a few pieces.
 *
 * @param words the pieces that mean something in this format.
 */
export function damagedText(valid: fc.Arbitrary<string>, words: readonly string[]): fc.Arbitrary<Damaged> {
  const word = fc.oneof(
    { weight: 5, arbitrary: fc.constantFrom(...words) },
    { weight: 1, arbitrary: fc.string({ unit: 'binary', maxLength: 2 }) },
  );
  const edit = fc.record({
    at: fc.noBias(fc.nat()),
    cut: fc.oneof({ weight: 9, arbitrary: fc.nat(3) }, { weight: 1, arbitrary: fc.nat(1000) }),
    piece: fc.array(word, { minLength: 1, maxLength: 2 }).map((parts) => parts.join('')),
    repeats,
  });
  return fc.tuple(valid, fc.array(edit, { maxLength: 3 })).map(([original, edits]) => {
    let text = original;
    for (const { at, cut, piece, repeats: times } of edits) {
      const place = at % (text.length + 1);
      text = text.slice(0, place) + piece.repeat(times) + text.slice(place + cut);
    }
    return madeFrom([original, edits], text);
  });
}

/** Values of the wrong type or size, as JSON. */
const oddJson = fc.oneof(
  fc.json({ maxDepth: 2 }),
  fc.constantFrom('null', '-1', '0.5', '1e15', '1e999', '""', '[]', '{}', '"constructor"', '"__proto__"'),
  fc.constantFrom('{"toString":1}', '{"__proto__":{}}', '123456789012345678901'),
  repeats.map((times) => `${'['.repeat(times)}0${']'.repeat(times)}`),
  repeats.map((times) => `[${'{},'.repeat(times)}0]`),
  repeats.map((times) => `"${'x'.repeat(times)}"`),
);

/** Draws a valid value, and replaces a few of its parts. The text is still JSON. */
export function damagedJson(valid: fc.Arbitrary<unknown>): fc.Arbitrary<Damaged> {
  const edit = fc.record({
    path: fc.array(fc.noBias(fc.nat(999)), { minLength: 1, maxLength: 6 }),
    json: oddJson,
  });
  return fc.tuple(valid, fc.array(edit, { maxLength: 2 })).map(([original, edits]) => {
    const marked = edits.reduce((value, { path }, i) => replaced(value, path, `@edit${i}`), original);
    const text = JSON.stringify(marked).replace(
      /"@edit(\d)"/g,
      (_, i: string) => edits[Number(i)]?.json ?? '',
    );
    return madeFrom([original, edits.map(({ path, json }) => [path, json.slice(0, 80), json.length])], text);
  });
}

function replaced(value: unknown, [step, ...rest]: readonly number[], mark: string): unknown {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  if (step === undefined || entries.length === 0) return mark;
  const changed = entries.map(([name, item], i): [string, unknown] => [
    name,
    i === step % entries.length ? replaced(item, rest, mark) : item,
  ]);
  return Array.isArray(value) ? changed.map(([, item]) => item) : Object.fromEntries(changed);
}

/** The pieces of JSON. */
export const JSON_WORDS = [
  ...'{}[],:"\\ \n\r1.-e'.split(''),
  '\\"',
  'null',
  '"a":',
  '\\u',
  '1234567890123456',
];
