import type { Application } from '@lockstep/api';

const union = (lists: readonly (readonly string[])[]): readonly string[] => [...new Set(lists.flat())].sort();

/**
 * The paper's reverse web-link graph (§2.3). An input line is a page followed by the pages that it links to,
 * separated by spaces or tabs. An output line is a page followed by the pages that link to it.
 */
export const app: Application<readonly string[]> = {
  map(line, { emit }) {
    const [source, ...targets] = line.split(/\s+/).filter((page) => page !== '');
    if (source === undefined) return;
    const from = [source];
    for (const target of targets) emit(target, from);
  },
  combine: (_, lists) => union(lists),
  reduce(target, lists, { write }) {
    write(`${target} ${union(lists).join(' ')}`);
  },
};
