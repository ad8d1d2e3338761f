import type { UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import type { ShardObservation } from '../src/seen.ts';
import { say } from './words.ts';

/** Recognizes groups that don't hand over shards yet: the configuration changed under their data, and none sent any. */
export const unbegun: UnstartedWorkFinder<unknown, ShardObservation> = ({ nodes }) => {
  let hasData = false;
  let hasChanged = false;
  let wasEmpty = false;
  const members = new Set<number>();
  const changeRequests = new Set<string>();

  function trackRequest({ id, controller, input }: ShardObservation & { kind: 'asked' }): void {
    // The groups don't follow a second controller, whose servers are m1, m2 and so on.
    if (controller.startsWith('m')) return;
    if (input.op !== 'query') changeRequests.add(id);
    if (input.op === 'join') {
      for (const group of Object.keys(input.groups)) members.add(Number(group));
    }
    if (input.op === 'leave') {
      for (const group of input.groups) members.delete(group);
    }
    if (hasData && members.size === 0) wasEmpty = true;
  }

  return {
    observe(seen) {
      if (seen.kind === 'returned') hasData = true;
      if (seen.kind === 'asked') trackRequest(seen);
      if (seen.kind === 'told' && hasData && changeRequests.has(seen.id)) hasChanged = true;
    },
    find({ violation, crosses }) {
      // A wrong answer ends the run at once, perhaps just before the first handover.
      if (violation.kind !== 'liveness') return false;
      // Shards that have had no owner are a later step's problem.
      if (!hasChanged || wasEmpty) return false;

      // A server's name starts with "g" and the number of its group.
      const servers = nodes.filter((node) => node.startsWith('g'));
      const groups = [...Map.groupBy(servers, (node) => /\d+/.exec(node)?.[0]).values()];
      if (groups.length <= 1 || crosses(groups)) return false;
      return { sentence: say('no handover', {}), test: 'B/join-leave' };
    },
  };
};
