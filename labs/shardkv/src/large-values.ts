import type { NodeId, ShardConfiguration } from '@lockstep/api';
import type { PendingWork } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';
import type { Group } from './settings.ts';
import { say } from './words.ts';

/**
 * Shards that each have one value, which is far larger than anything else on a disk. If servers take a snapshot after
 * every entry, a disk's size then shows how many of these shards it has, in any design.
 */
export interface LargeValues {
  readonly shards: readonly number[];
  /** The size of each value. */
  readonly bytes: number;
  /** The latest configuration. */
  readonly configuration: ShardConfiguration;
}

/** Finds a server that has more large values than its group owns. It owes a handover, or the deletion after it. */
export function misplacedValue(
  cluster: Cluster,
  present: readonly NodeId[],
  { shards, bytes, configuration }: LargeValues,
): PendingWork | undefined {
  const stored = (server: NodeId): number => Math.floor(cluster.world.diskBytes(server) / bytes);
  const ownedBy = ({ id }: Group): number[] => shards.filter((shard) => configuration.shards[shard] === id);
  const groups = cluster.groups.map(({ id, servers }) => ({
    id,
    servers: servers.filter((server) => present.includes(server)),
  }));
  const leaderOf = ({ servers }: Group): NodeId[] => [cluster.leader(servers) ?? []].flat();

  for (const holder of groups) {
    const server = holder.servers.find((one) => stored(one) > ownedBy(holder).length);
    if (server === undefined) continue;
    const { number } = configuration;
    const lacking = groups.find((group) => group.servers.every((one) => stored(one) < ownedBy(group).length));
    if (lacking !== undefined) {
      const values = { group: lacking.id, shards: ownedBy(lacking), number, holder: holder.id };
      return { what: say('undone/handover', values), actors: [holder, lacking].flatMap(leaderOf) };
    }
    const values = { server, group: holder.id, number, bytes: cluster.world.diskBytes(server) };
    const owners = groups.filter((group) => group !== holder && ownedBy(group).length > 0);
    return { what: say('undone/deletion', values), actors: [holder, ...owners].flatMap(leaderOf) };
  }
  return undefined;
}
