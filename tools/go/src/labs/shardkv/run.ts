import type { NodeId } from '@lockstep/api';
import type { Config } from '@lockstep/lab-reshard/config';
import { groupOf, serversOf } from '@lockstep/lab-reshard/names';
import type { Settings as SharedSettings } from '@lockstep/lab-reshard/settings';
import { freshRun, type StoreRun } from '../kv/run.ts';
import { namesOf } from './names.ts';

/** The settings of a test, with those that only the tests up to 2024 have. */
export type Settings = SharedSettings & {
  /** How many clerks share the reads and writes of all keys. */
  readonly clerks?: number;
  /** True if a Put may replace a value, so a Get may not show every write. */
  readonly overwrites?: boolean;
};

/** What the machines of one run share with the test. The solution can't reach it. */
export interface ShardRun extends StoreRun {
  /** The machines, by the names that the solution uses. */
  readonly nodes: ReadonlyMap<string, NodeId>;
  /** The servers that run the solution when they boot. The others cost nothing. */
  readonly started: Set<NodeId>;
  /** The servers that get an empty disk when they next start. */
  readonly destroyed: Set<NodeId>;
  /** What `Query` has returned, by number. */
  readonly configs: Map<number, Config>;
  /** The controller's methods that the test has called. */
  readonly methods: Set<string>;
  /** A server's RPC to another group waits for as long as this returns true. */
  delays?: ((from: NodeId, method: string) => boolean) | undefined;
  /** The program has only the controller. */
  lacksGroups?: boolean;
}

/** Returns the state at the start of a run. */
export function freshShardRun(all: readonly NodeId[]): ShardRun {
  const gids = all.flatMap((node) => groupOf(node) ?? []);
  const named = gids.flatMap((gid) =>
    serversOf(gid).map((node, me) => [namesOf(gid)[me] ?? '', node] as const),
  );
  const nodes = new Map(named.filter(([, node]) => all.includes(node)));
  const servers = { nodes, started: new Set<NodeId>(), destroyed: new Set<NodeId>() };
  return { ...freshRun(), ...servers, configs: new Map(), methods: new Set() };
}
