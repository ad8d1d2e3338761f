import type { UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import { rolesOf } from '../src/roles.ts';
import type { ReshardObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** Recognizes code that doesn't move shards yet: the configuration has changed, but no group has received it. */
export const unbegun: UnstartedWorkFinder<unknown, ReshardObservation> = ({ nodes }) => {
  let hasChanged = false;
  return {
    observe(seen) {
      if (seen.kind === 'told' && seen.config !== undefined && seen.config.number > 1) hasChanged = true;
    },
    find({ crosses }) {
      const { controllers, groups } = rolesOf(nodes);
      if (!hasChanged || crosses([controllers, ...groups.map(({ servers }) => servers)])) return false;
      return { sentence: say('never moved', {}), test: 'A/one-shard' };
    },
  };
};
