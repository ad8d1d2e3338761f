import type { Application, Json } from '@lockstep/api';

/* Applications for random jobs. They use unusual keys and values, and some of them throw. */

/** The machine-specific behaviour of an application. */
export interface Machine {
  /** Returns a unique number, which makes a map function nondeterministic. */
  readonly draw: () => number;
  /** How many times a flaky application throws on this machine. 0 means never. */
  readonly failures: number;
}

/**
 * Keys that are easy to mistake for missing keys, numbers, two keys or object members. Some of them sort differently
 * depending on whether code units, characters, bytes or dictionary order are used.
 */
const KEYS: readonly string[] = [
  '',
  ' ',
  '10',
  '9',
  'B',
  'a',
  'a b',
  'a\tb',
  'a\nb',
  '"a",',
  '\\',
  'e\u0301',
  '\u00e9',
  '\u{1d11e}',
  '\ufeffa',
  '\uff61',
  '\ud834',
  '__proto__',
  'constructor',
  'long'.repeat(80),
];

/** The most pairs that one record produces. */
const MAX_PAIRS = 20;

/** The most keys that an odd application uses. */
export const ODD_KEYS = KEYS.length;

const VALUES: readonly Json[] = [
  '',
  0,
  false,
  null,
  [],
  {},
  'a\n"b"\\',
  '\u{1d11e}\uff61',
  -1.5e-9,
  1e21,
  [[1], { a: null }],
  { 'of it': [''] },
];

const at = <T>(items: readonly T[], place: number, other: T): T => items[place % items.length] ?? other;

/** Emits no pairs for some records and many for others. A key produces zero to several lines of output. */
export const odd = (): Application => ({
  map(line, { emit, count }) {
    const [number = '', ...words] = line.split(' ');
    for (const [i, word] of words.slice(0, MAX_PAIRS).entries())
      emit(at(KEYS, Number(number) + i * word.length, ''), at(VALUES, word.length + i, null));
    count('pairs', words.length);
  },
  reduce(key, values, { write, count }) {
    const lines = values.length % 4;
    const texts = values.map((value) => JSON.stringify(value)).sort();
    for (let i = 0; i < lines; i++) write(i === 1 ? '' : `${JSON.stringify(key)} ${texts.join(' ')}`);
    count('lines', lines);
  },
});

interface Merged {
  readonly of: string;
  readonly all: readonly Json[];
}

const isMerged = (value: Json): value is Json & Merged =>
  typeof value === 'object' && value !== null && 'of' in value;

/** {@link odd} with every optional function. A combined value records the key that it was combined for. */
export const oddWithAll = (): Application => {
  const app = odd();
  return {
    ...app,
    combine: (key, values) => ({
      of: key,
      all: values.flatMap((value) => (isMerged(value) ? value.all : [value])),
    }),
    partition: (key, reduceTasks) => reduceTasks - 1 - (key.length % reduceTasks),
    compare: (a, b) => a.length - b.length || (a < b ? 1 : a > b ? -1 : 0),
    reduce(key, values, context) {
      const strange = values.find((value) => isMerged(value) && value.of !== key);
      if (strange !== undefined) context.write(`combined for another key: ${JSON.stringify(strange)}`);
      return app.reduce(
        key,
        values.flatMap((value) => (isMerged(value) ? value.all : [value])),
        context,
      );
    },
  };
};

const fail = (): never => {
  throw new Error('this is bad');
};

/** Throws a string rather than an `Error`, which JavaScript allows. */
export const failWithText = (): never => {
  const thrown: unknown = 'this is bad';
  throw thrown;
};

/** Like {@link odd}, but one of its functions always throws. */
export const failing =
  (where: keyof Application, how = fail) =>
  ({ failures }: Pick<Machine, 'failures'>): Application => ({
    ...odd(),
    ...(failures === 0 ? {} : { [where]: how }),
  });

/** Like {@link odd}, but throws on the first attempts at bad records and at the empty key. */
export const failingAtFirst = ({ failures }: Pick<Machine, 'failures'>): Application => {
  const app = odd();
  const calls = new Map<string, number>();
  const tryOut = (what: string): void => {
    calls.set(what, (calls.get(what) ?? 0) + 1);
    if ((calls.get(what) ?? 0) <= failures) fail();
  };
  return {
    map(line, context) {
      void app.map(line, context);
      if (line.includes('poison')) tryOut(line);
    },
    reduce(key, values, context) {
      void app.reduce(key, values, context);
      if (key === '') tryOut(key);
    },
  };
};
