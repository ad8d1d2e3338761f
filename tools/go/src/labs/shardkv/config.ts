import { namesOf } from './names.ts';

/** A configuration, with the names of Go's fields. */
export interface Config {
  readonly Num: number;
  readonly Shards: readonly number[];
  readonly Groups: Readonly<Record<number, readonly string[]>>;
}

/** Returns the ids of a configuration's groups, in ascending order. */
export function gidsOf({ Groups }: Config): number[] {
  return Object.keys(Groups).map(Number);
}

/** Returns the field `Groups` for these groups. */
export function groupsOf(gids: readonly number[]): Config['Groups'] {
  return Object.fromEntries(gids.map((gid) => [gid, namesOf(gid)]));
}

/** Returns a group's shards. */
export function shardsOf({ Shards }: Config, gid: number): number[] {
  return [...Shards.keys()].filter((shard) => Shards[shard] === gid);
}

/** Returns the shards whose owners differ. */
export function movedShards(before: Config, after: Config): number[] {
  return [...after.Shards.keys()].filter((shard) => after.Shards[shard] !== before.Shards[shard]);
}

/** Returns the next configuration, which divides the shards evenly among these groups with the fewest moves. */
export function balanced(before: Config, gids: readonly number[]): Config {
  const count = before.Shards.length;
  const places = gids
    .toSorted((a, b) => shardsOf(before, b).length - shardsOf(before, a).length)
    .flatMap((gid, rank) => Array<number>(Math.max(0, Math.ceil((count - rank) / gids.length))).fill(gid));
  const kept = before.Shards.map((gid) =>
    places.includes(gid) ? places.splice(places.indexOf(gid), 1)[0] : undefined,
  );
  return {
    Num: before.Num + 1,
    Shards: kept.map((gid) => gid ?? places.shift() ?? 0),
    Groups: groupsOf(gids),
  };
}

/**
 * Returns the configuration in which a group has joined and taken only these shards, or has left. Few moves keep
 * tests short.
 */
export function toggled(before: Config, gid: number, shards: readonly number[]): Config {
  const Shards = before.Shards.map((owner, shard) =>
    shards.includes(shard) ? (owner === gid ? 1 : gid) : owner,
  );
  return { Num: before.Num + 1, Shards, Groups: groupsOf([...new Set(Shards)]) };
}

/** Formats a configuration. Different ones have different texts. It lists a group's servers only if they're wrong. */
export function showConfig(config: Config): string {
  const groups = gidsOf(config).map((gid) =>
    String(config.Groups[gid]) === String(namesOf(gid))
      ? gid
      : `${gid}:${JSON.stringify(config.Groups[gid])}`,
  );
  return `{Num: ${config.Num}, Shards: [${config.Shards.join(' ')}], Groups: [${groups.join(' ')}]}`;
}
