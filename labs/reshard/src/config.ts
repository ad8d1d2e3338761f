/* The configurations that the tests compute. */
import type { ShardConfiguration as Config } from '@lockstep/api';
import { serversOf } from './names.ts';

export type { Config };

/** Returns the ids of a configuration's groups, in ascending order. */
export function gidsOf({ groups }: Config): number[] {
  return Object.keys(groups).map(Number);
}

/** Returns the field `groups` for these groups. */
export function groupsOf(gids: readonly number[]): Config['groups'] {
  return Object.fromEntries(gids.map((gid) => [gid, serversOf(gid)]));
}

/** Returns a group's shards. */
export function shardsOf({ shards }: Config, gid: number): number[] {
  return [...shards.keys()].filter((shard) => shards[shard] === gid);
}

/** Returns the shards whose owners differ. */
export function movedShards(before: Config, after: Config): number[] {
  return [...after.shards.keys()].filter((shard) => after.shards[shard] !== before.shards[shard]);
}

/** Returns the next configuration, which divides the shards evenly among these groups with the fewest moves. */
export function balanced(before: Config, gids: readonly number[]): Config {
  const count = before.shards.length;
  const places = gids
    .toSorted((a, b) => shardsOf(before, b).length - shardsOf(before, a).length)
    .flatMap((gid, rank) => Array<number>(Math.max(0, Math.ceil((count - rank) / gids.length))).fill(gid));
  const kept = before.shards.map((gid) =>
    places.includes(gid) ? places.splice(places.indexOf(gid), 1)[0] : undefined,
  );
  return {
    number: before.number + 1,
    shards: kept.map((gid) => gid ?? places.shift() ?? 0),
    groups: groupsOf(gids),
  };
}

/** Returns the next configuration, in which each of these shards has a new owner. A group without shards has left. */
export function reassigned(
  before: Config,
  moving: readonly number[],
  newOwner: (owner: number) => number,
): Config {
  const shards = before.shards.map((owner, shard) => (moving.includes(shard) ? newOwner(owner) : owner));
  return { number: before.number + 1, shards, groups: groupsOf([...new Set(shards)]) };
}

/**
 * Returns the configuration in which a group has joined and taken only these shards, or has left. Few moves keep
 * tests short.
 */
export function toggled(before: Config, gid: number, shards: readonly number[]): Config {
  return reassigned(before, shards, (owner) => (owner === gid ? 1 : gid));
}

/** Lists a configuration's groups. It shows a group's servers, as `nameOf` names them, only if they're wrong. */
export function listGroups(config: Config, nameOf = (server: string): string => server): string[] {
  return Object.entries(config.groups).map(([gid, servers]) =>
    String(servers) === String(serversOf(Number(gid)))
      ? gid
      : `${gid}:${JSON.stringify(servers.map(nameOf))}`,
  );
}
