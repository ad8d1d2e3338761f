import type { Application } from '@lockstep/api';
import { eachWord } from './words.ts';

const union = (lists: readonly (readonly string[])[]): readonly string[] => [...new Set(lists.flat())].sort();

/**
 * Lists the files that contain each word, as `word count file,file,…`. This is the format of the course's indexer.
 */
export const app: Application<readonly string[]> = {
  map(line, { emit, path }) {
    const here = [path];
    eachWord(line, (word) => emit(word, here));
  },
  combine: (_, lists) => union(lists),
  reduce(word, lists, { write }) {
    const files = union(lists);
    write(`${word} ${files.length} ${files.join(',')}`);
  },
};
