import { NO_GROUP, SHARDS } from '@lockstep/api';
import type { GroupId, NodeId, ShardConfiguration } from '@lockstep/api';

/**
 * A summary of all configurations up to a number: the latest one, plus enough history to find each shard. Every group
 * computes the same view for a given number, so groups can share their views.
 */
export interface View {
  readonly number: number;
  /** The group of each shard. */
  readonly owners: readonly GroupId[];
  /** Each shard's first owner, which created it. */
  readonly first: readonly GroupId[];
  /** Each shard's owners so far, without duplicates and with the most recent last. */
  readonly trails: readonly (readonly GroupId[])[];
  /** The servers of every group so far. A group that has left may still hold shards. */
  readonly servers: Readonly<Record<string, readonly NodeId[]>>;
}

export const FIRST_VIEW: View = {
  number: 0,
  owners: new Array<GroupId>(SHARDS).fill(NO_GROUP),
  first: new Array<GroupId>(SHARDS).fill(NO_GROUP),
  trails: new Array<readonly GroupId[]>(SHARDS).fill([]),
  servers: {},
};

/** Returns the view after the next configuration. Configurations must be applied in order. */
export function nextView(view: View, configuration: ShardConfiguration): View {
  const owners = configuration.shards;
  return {
    number: configuration.number,
    owners,
    first: view.first.map((group, shard) => (group === NO_GROUP ? (owners[shard] ?? NO_GROUP) : group)),
    trails: view.trails.map((trail, shard) => longer(trail, owners[shard] ?? NO_GROUP)),
    servers: { ...view.servers, ...configuration.groups },
  };
}

function longer(trail: readonly GroupId[], group: GroupId): readonly GroupId[] {
  return group === NO_GROUP ? trail : [...trail.filter((other) => other !== group), group];
}
