import type { UnbegunFinder } from '@lockstep/test-harness/explain';
import type { DynamoSeen } from '../src/seen.ts';
import { say } from './words.ts';

/** Recognizes a store that confirms writes, but doesn't use its disk yet. */
export const unbegun: UnbegunFinder<unknown, DynamoSeen> = () => {
  const kinds = new Set<DynamoSeen['kind']>();
  return {
    observe: ({ kind }) => void kinds.add(kind),
    find: ({ test, counters }) =>
      kinds.has('writing') &&
      kinds.has('written') &&
      counters.diskWrites === 0 &&
      !test.startsWith('0/') && { sentence: say('no disk', {}), test: 'A/restart' },
  };
};
