/* Converts between the tests' configurations and those in Go. */
import { listGroups, type Config } from '@lockstep/lab-reshard/config';
import { nameOf, namesOf, nodeOf } from './names.ts';

/** A configuration, with the names of Go's fields. A nil slice is null. */
export interface GoConfig {
  readonly Num: number;
  readonly Shards: readonly number[];
  readonly Groups: Readonly<Record<number, readonly string[] | null>>;
}

/** Returns the field `Groups` for these groups. */
export function namedGroups(gids: readonly number[]): GoConfig['Groups'] {
  return Object.fromEntries(gids.map((gid) => [gid, namesOf(gid)]));
}

/** Converts a configuration for the solution. */
export function toGo({ number, shards, groups }: Config): GoConfig {
  const named = Object.entries(groups).map(([gid, servers]) => [gid, servers.map(nameOf)] as const);
  return { Num: number, Shards: shards, Groups: Object.fromEntries(named) };
}

/** Converts a configuration that the solution has returned. */
export function fromGo({ Num, Shards, Groups }: Partial<GoConfig>): Config {
  const groups = Object.entries(Groups ?? {}).map(([gid, names]) => [gid, names?.map(nodeOf) ?? []] as const);
  return { number: Num ?? 0, shards: Shards ?? [], groups: Object.fromEntries(groups) };
}

/** Formats a configuration as a value in Go. */
export function showConfig(config: Config): string {
  const groups = listGroups(config, nameOf).join(' ');
  return `{Num: ${config.number}, Shards: [${config.shards.join(' ')}], Groups: [${groups}]}`;
}
