import type { Application } from '@lockstep/api';
import { eachWord, sum } from './words.ts';

/** Counts words, and outputs one `word count` line for each. A word is a run of letters. */
export const app: Application<number> = {
  map(line, { emit }) {
    eachWord(line, (word) => emit(word, 1));
  },
  combine: (_, counts) => sum(counts),
  reduce(word, counts, { write }) {
    write(`${word} ${sum(counts)}`);
  },
};
