import type { Application, Json } from '@lockstep/api';
import type { Machine } from './odd-apps.ts';

/*
 * Applications whose records say what to emit, so that a small input can produce much intermediate data. A record is
 * `NUMBER KEY COPIES TEXT`. Map emits the text if there is one, and then the numbers from 1 to COPIES.
 */

/** Map always throws on a record with this text, after it has emitted its pairs. */
export const MAP_POISON = 'poison';

/** Reduce always throws on a key that starts with this. */
export const REDUCE_POISON = 'venom';

/** Map throws on a record with this text once on each machine. */
export const FLAKY = 'flaky';

/** For a record with this text, map increments a counter that is named after the record's key. */
export const COUNTED = 'counted';

/** A text that starts with this is emitted inside a list. */
export const LISTED = '[';

/** This value doesn't fit in 32 bits, and its fraction catches code that rounds. */
const LARGE_COUNT = 5_000_000_000.5;

/** A summary of several values: their count, the sum of the numbers, and the texts. */
type Summary = readonly [count: number, sum: number, ...texts: string[]];

function summarize(values: readonly Json[]): Summary {
  let count = 0;
  let sum = 0;
  const texts: string[] = [];
  for (const value of values) {
    if (typeof value === 'object') {
      const [more, added, ...others] = value as Summary;
      count += more;
      sum += added;
      for (const text of others) texts.push(text);
      continue;
    }
    count++;
    if (typeof value === 'number') sum += value;
    else texts.push(String(value));
  }
  return [count, sum, ...texts.sort()];
}

/** Writes each key with the number and the sum of its values, followed by a line for each text. */
export const scaled = ({ failures }: Machine): Application => {
  const failed = new Set<string>();
  return {
    map(line, { emit, count }) {
      const [, key = '', copies = '', text = ''] = line.split(' ');
      if (text !== '') emit(key, text.startsWith(LISTED) ? [1, 0, text] : text);
      for (let i = Number(copies); i > 0; i--) emit(key, i);
      count('records');
      if (text === COUNTED) {
        for (const by of [LARGE_COUNT, 0, -1]) count(key, by);
      }
      if (text === MAP_POISON) throw new Error('this record is bad');
      if (text !== FLAKY || failures === 0 || failed.has(line)) return;
      failed.add(line);
      throw new Error('this record is bad for now');
    },
    reduce(key, values, { write, count }) {
      const [all, sum, ...texts] = summarize(values);
      write(`${key} ${all} ${sum}`);
      for (const text of texts) write(text);
      count('keys');
      if (key.startsWith(REDUCE_POISON)) throw new Error('this key is bad');
    },
  };
};

/**
 * Like {@link scaled}, but with a combiner, a partition function that starts at the last task, and keys in reverse
 * order.
 */
export const scaledWithAll = (machine: Machine): Application => ({
  ...scaled(machine),
  combine: (_, values) => summarize(values),
  partition: (key, reduceTasks) => reduceTasks - 1 - (key.charCodeAt(key.length - 1) % reduceTasks),
  compare: (a, b) => (a < b ? 1 : a > b ? -1 : 0),
});
