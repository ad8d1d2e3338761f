import type { UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import type { DynamoObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** Recognizes a store that confirms writes, but doesn't use its disk yet. */
export const unbegun: UnstartedWorkFinder<unknown, DynamoObservation> = () => {
  const kinds = new Set<DynamoObservation['kind']>();
  return {
    observe({ kind }) {
      kinds.add(kind);
    },
    find({ test, counters }) {
      // The tests of part 0 don't need a disk.
      if (test.startsWith('0/')) return false;
      const hasConfirmed = kinds.has('writing') && kinds.has('written');
      if (!hasConfirmed || counters.diskWrites > 0) return false;
      return { sentence: say('no disk', {}), test: 'A/restart' };
    },
  };
};
