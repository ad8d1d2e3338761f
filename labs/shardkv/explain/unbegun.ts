import { groupBy, type UnbegunFinder } from '@lockstep/test-harness/explain';
import type { ShardSeen } from '../src/seen.ts';
import { say } from './words.ts';

/** Recognizes groups that don't hand over shards yet: the configuration changed under their data, and none sent any. */
export const unbegun: UnbegunFinder<unknown, ShardSeen> = ({ nodes }) => {
  let [hasData, hasChanged, wasEmpty] = [false, false, false];
  const members = new Set<number>();
  const changes = new Set<string>();
  return {
    observe(seen) {
      hasData ||= seen.kind === 'returned';
      // The groups don't follow a second controller, whose servers are m1, m2 and so on.
      if (seen.kind === 'asked' && !seen.controller.startsWith('m')) {
        const { input } = seen;
        if (input.op !== 'query') changes.add(seen.id);
        if (input.op === 'join') for (const id of Object.keys(input.groups)) members.add(Number(id));
        if (input.op === 'leave') for (const id of input.groups) members.delete(id);
        // Shards that have had no owner are a later step's problem.
        wasEmpty ||= hasData && members.size === 0;
      }
      hasChanged ||= hasData && seen.kind === 'told' && changes.has(seen.id);
    },
    find({ violation, crosses }) {
      const groups = groupBy(
        nodes.filter((node) => node.startsWith('g')),
        (node) => /\d+/.exec(node)?.[0],
      );
      // A wrong answer ends the run at once, perhaps just before the first handover.
      const isMissing =
        hasChanged && !wasEmpty && violation.kind === 'liveness' && groups.length > 1 && !crosses(groups);
      return isMissing && { sentence: say('no handover', {}), test: 'B/join-leave' };
    },
  };
};
