import type { Application, Json } from '@lockstep/api';
import { failing, failingAtFirst, failWithText, odd, oddWithAll } from './odd-apps.ts';
import type { Machine } from './odd-apps.ts';
import { scaled, scaledWithAll } from './scaled-apps.ts';

export type { Machine } from './odd-apps.ts';

/*
 * The applications that this lab's tests run. Each record starts with a unique number. Word counts skip it, because
 * words contain only letters.
 */

export type AppName = keyof typeof APPS;

const WORD = /[A-Za-zÀ-ÿΑ-ω一-龥]+/gu;

const words = (line: string): readonly string[] => line.match(WORD) ?? [];

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const wordCount = (): Application<number> => ({
  map(line, { emit, count }) {
    for (const word of words(line)) emit(word, 1);
    count('records');
  },
  reduce(key, values, { write, count }) {
    write(`${key} ${sum(values)}`);
    count('words');
  },
});

/** Adds a combiner that sums the values. */
const combined = (app: Application<number>): Application<number> => ({
  ...app,
  combine: (_, values) => sum(values),
});

/** Sums the numbers of the records that contain each word, so that a key's values differ. */
const sumOfRecords = (): Application<number> => ({
  ...wordCount(),
  map(line, { emit }) {
    for (const word of new Set(words(line))) emit(word, Number(line.split(' ')[0]));
  },
});

/** Lists the files that contain each word, as in the course. */
const indexer = (): Application<string> => ({
  map(line, { emit, path }) {
    for (const word of words(line)) emit(word, path);
  },
  reduce(key, values, { write }) {
    const paths = [...new Set(values)].sort();
    write(`${key} ${paths.length} ${paths.join()}`);
  },
});

/** Sorts longer words before shorter ones, and partitions them by their first letter. */
const ordered = (): Application<number> => ({
  ...wordCount(),
  partition: (key, reduceTasks) => (key.charCodeAt(0) | 32) % reduceTasks,
  compare: (a, b) => b.length - a.length || (a < b ? 1 : a > b ? -1 : 0),
});

/** Like {@link ordered}, but also counts the records under the empty key. */
const orderedWithEmptyKey = (): Application<number> => {
  const app = ordered();
  return {
    ...app,
    map(line, context) {
      context.emit('', 1);
      return app.map(line, context);
    },
  };
};

/** Throws on records that contain the word `poison`, and on the key `venom`. */
const poisoned = (): Application<number> => {
  const app = wordCount();
  return {
    ...app,
    map(line, context) {
      if (line.includes('poison')) throw new Error('this record is bad');
      return app.map(line, context);
    },
    reduce(key, values, context) {
      if (key === 'venom') throw new Error('this key is bad');
      return app.reduce(key, values, context);
    },
  };
};

/** Values that are easy to mistake for missing: the empty string, 0, `false`, `null` and an empty list. */
const EMPTY_VALUES: readonly Json[] = ['', 0, false, null, []];

/** Emits the empty key once per record, and one of the {@link EMPTY_VALUES} for each word. */
const corners = (): Application => ({
  map(line, { emit, count }) {
    const number = Number(line.split(' ')[0]);
    emit('', number);
    for (const word of words(line)) emit(word, EMPTY_VALUES[number % EMPTY_VALUES.length] ?? null);
    count('records');
  },
  reduce(key, values, { write, count }) {
    write(
      `${key}: ${values
        .map((value) => JSON.stringify(value))
        .sort()
        .join(' ')}`,
    );
    count('keys');
  },
});

/** Like {@link corners}, but throws after it has processed a record with the word `poison`, or the empty key. */
const poisonedCorners = (): Application => {
  const app = corners();
  return {
    map(line, context) {
      void app.map(line, context);
      if (line.includes('poison')) throw new Error('this record is bad');
    },
    reduce(key, values, context) {
      void app.reduce(key, values, context);
      if (key === '') throw new Error('this key is bad');
    },
  };
};

/**
 * A nondeterministic application: each execution of map gives a record a different tag. All tags from one file go
 * under the same key, so an output shows which executions produced it.
 */
const tagged = (machine: Machine): Application<readonly string[]> => ({
  map(line, { emit, path }) {
    const tag = `${machine.draw()}`;
    const [record = ''] = line.split(' ', 1);
    for (const word of words(line)) emit(word, [path, record, tag]);
  },
  reduce(key, values, { write }) {
    for (const value of values) write([key, ...value].join(' '));
  },
});

const APPS = {
  'word-count': wordCount,
  'combined-word-count': () => combined(wordCount()),
  sum: sumOfRecords,
  'combined-sum': () => combined(sumOfRecords()),
  indexer,
  ordered,
  'ordered-with-empty-key': orderedWithEmptyKey,
  poisoned,
  'poisoned-corners': poisonedCorners,
  tagged,
  odd,
  'odd-with-all': oddWithAll,
  'failing-reduce': failing('reduce'),
  'failing-partition': failing('partition'),
  'failing-at-first': failingAtFirst,
  'failing-combine': failing('combine'),
  'failing-compare': failing('compare'),
  'map-throwing-text': failing('map', failWithText),
  'reduce-throwing-text': failing('reduce', failWithText),
  scaled,
  'scaled-with-all': scaledWithAll,
} as const;

/** Creates the named application for one machine. */
export function makeApp(name: AppName, machine: Machine): Application {
  return APPS[name](machine) as Application<Json>;
}
