/* As in MIT's applications, no intermediate key or value has a space in it. Solutions rely on that. */
import type { Draw } from '@lockstep/test-harness/suite';

/** A Map and a Reduce. The order of Reduce's values doesn't matter. */
export interface Application {
  map(file: string, contents: string): [key: string, value: string][];
  reduce(values: readonly string[]): string;
}

const wordsIn = (text: string): string[] => text.match(/[a-z]+/gi) ?? [];

/** Counts each word. */
export const wordCount: Application = {
  map: (_, contents) => wordsIn(contents).map((word) => [word, '1']),
  reduce: (values) => String(values.length),
};

/** Lists the files that have each word. */
export const indexer: Application = {
  map: (file, contents) => [...new Set(wordsIn(contents))].map((word) => [word, file]),
  reduce: (values) => `${values.length} ${values.toSorted().join()}`,
};

/** Like {@link indexer}, as if each file had the first letters of the alphabet as its words. */
export function letters(count: number): Application {
  return { ...indexer, map: (file) => Array.from('abcdefghijklm'.slice(0, count), (key) => [key, file]) };
}

const NAMES = 'alder birch cedar douglas_fir elm fig ginkgo holm_oak ironwood juniper kapok larch'.split(' ');
const SYLLABLES = 'ba de fi go hu ja ke li mo nu'.split(' ');

/** Returns input files by name. They are small, because the simulator's time goes into file operations. */
export function drawInputs(draw: Draw, count: number, words: number): Map<string, string> {
  const offset = draw.integer(100, 500);
  // One draw for each file keeps failure files short.
  const textFrom = (state: number): string =>
    Array.from({ length: words }, (_, i) => {
      state = (state * 48_271) % 0x7f_ff_ff_ff;
      const word = String(offset + (state % (2 * words))).replace(/\d/g, (digit) => SYLLABLES[+digit] ?? '');
      return i % 8 === 7 ? `${word.toUpperCase()}.\n` : `${word} `;
    }).join('');
  return new Map(
    NAMES.slice(0, count).map((name, i) => [`pg-${name}.txt`, textFrom(i + draw.integer(1, 1e9))]),
  );
}
