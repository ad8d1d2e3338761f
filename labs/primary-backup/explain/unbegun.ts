import type { UnbegunFinder } from '@lockstep/test-harness/explain';
import type { Driver } from '../src/driver.ts';
import type { Seen } from '../src/seen.ts';
import { say } from './words.ts';

/** Recognizes a primary that has lost its backup and has a spare, but doesn't copy its machine yet. */
export const unbegun: UnbegunFinder<Driver, Seen> = (world) => {
  const kinds = new Set<Seen['kind']>();
  return {
    observe: ({ kind }) => void kinds.add(kind),
    find({ test, violation }) {
      const hasSpare = world.servers.some((server) => world.driver(server)?.role === 'spare');
      const isDue = test.startsWith('D/') && violation.kind === 'liveness' && kinds.has('won') && hasSpare;
      return isDue && !kinds.has('saved') && { sentence: say('no copy', {}), test: 'D/replacement' };
    },
  };
};
