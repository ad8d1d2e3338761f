import { explainShards } from '@lockstep/lab-reshard/explain';
import { isInShardGroup } from '@lockstep/lab-reshard/explain/calls';
import { movedByController } from '@lockstep/lab-reshard/explain/design';
import { groupOf } from '@lockstep/lab-reshard/names';
import type { FailedRun, Finding, UnstartedWorkFinder } from '@lockstep/test-harness/explain';
import { withoutSnapshots } from '../../run/unstarted-work.ts';
import { GO } from '../../run/words.ts';
import { movedByGroups } from './explain/handovers.ts';
import type { ShardRun } from './run.ts';

/** Explains a failure in the design of the solution's year. */
export function explainInYear(failed: FailedRun, run: ShardRun): Iterable<Finding> {
  const configs = [...run.configs.values()];
  const design = run.year.hasVersions ? movedByController(configs) : movedByGroups(configs);
  return explainShards(failed, [...run.started], design);
}

/** Recognizes groups that take no snapshots yet, or up to 2024 that don't hand over shards. */
export function findUnstartedWork(run: ShardRun, nodes: readonly string[]): ReturnType<UnstartedWorkFinder> {
  /** How many configurations the test knew when a clerk first got an answer. Until then, no shard has any data. */
  let configsAtFirstAnswer: number | undefined;
  return {
    observe({ kind }) {
      if (kind === 'returned') configsAtFirstAnswer ??= run.configs.size;
    },
    find(ended) {
      const groups = [...Map.groupBy(nodes.filter(isInShardGroup), groupOf).values()];
      // From 2025 on, the controller moves the shards, and groups never call each other.
      const needsHandover = !run.year.hasVersions && hasShardMoved(run, configsAtFirstAnswer);
      if (needsHandover && !ended.crosses(groups))
        return { sentence: GO.say('no handover', {}), test: 'B/join-leave' };
      return withoutSnapshots(run, ended, 'B/snapshots');
    },
  };
}

/** Reports whether a shard went from one group to another after the first `count` configurations. */
function hasShardMoved(run: ShardRun, count: number | undefined): boolean {
  if (count === undefined) return false;
  const configs = [...run.configs.values()].slice(Math.max(0, count - 1));
  let previous: readonly number[] = [];
  for (const { shards: owners } of configs) {
    for (const [shard, owner] of owners.entries()) {
      // Group 0 means that the shard has no owner.
      const previousOwner = previous[shard] ?? 0;
      if (owner > 0 && previousOwner !== 0 && previousOwner !== owner) return true;
    }
    previous = owners;
  }
  return false;
}
