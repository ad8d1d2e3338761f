import type { Servers } from './servers.ts';

/** The challenges' judges. Each looks only at what the servers did, so any way to the goal counts. */
export const CHALLENGES: Readonly<Record<string, (servers: Servers) => boolean>> = {
  'new-leader': ({ winners }) => winners.size > 1 && new Set(winners.values().flatMap((won) => won)).size > 1,
  'stale-leader': ({ leaders }) => new Set(leaders.map(({ term }) => term)).size > 1,
  'split-vote': ({ candidates, winners, all }) =>
    [...candidates].some(
      ([term, nodes]) =>
        nodes.size > 1 && !winners.has(term) && all.every((one) => !nodes.has(one.node) || one.term > term),
    ),
  // A value that is merely missing from the logs could still come back. Once its index is taken, it can't.
  'lost-write': ({ accepted, committed }) =>
    [...committed].some(([index, command]) => accepted.get(index)?.some((other) => other !== command)),
  'two-leaders': ({ winners }) => winners.values().some(({ size }) => size > 1),
};
