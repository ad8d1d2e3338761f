import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import { drawEach, type Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { DynamoSettings, ClientRead } from '../../src/boot.ts';
import type { Cluster } from '../../src/cluster.ts';
import { FORGET_MS } from '../shared/limits.ts';
import { below } from '../shared/steps.ts';

/** What a test's clients do. With `forgets`, they remove their keys after the first round, and then use them again. */
export interface Work {
  readonly does: readonly ('put' | 'replace' | 'put with an old context' | 'remove' | 'update')[];
  readonly rounds: number;
  readonly forgets?: true;
}

const ROUND = {
  /** If true, only a quorum of servers stays together, so no other server can repair what they lose. */
  isSplit: [false, true],
  /** The clients share this many keys. */
  keys: [1, 2, 5],
  /** The probability that a server crashes when the script finds it writing. */
  risk: [0.1, 0.2, 0.3],
} as const;

/** A whole run. */
export type Rounds = readonly Drawn<typeof ROUND>[];

const DISK = disk({ writeMs: [4, 10], order: 'reordered' });
const POLL_MS = 4;
const STEPS = 6;
/** Servers keep crashing this long after the clients are done, while they pass the changes on. */
const SYNC_MS = 400;

/** Draws a run. */
export function drawRounds(draw: Draw, { rounds }: Work): Rounds {
  return below(rounds).map(() => drawEach(draw, ROUND));
}

/** Crashes servers in the middle of their writes, round after round. In the end the replicas must converge. */
export async function playCrashes(cluster: Cluster, rounds: Rounds, { does, forgets }: Work): Promise<void> {
  const { world, servers, draw } = cluster;
  const { quorum = 1 }: DynamoSettings = world.settings;
  const firstReads = new Map<string, ClientRead | undefined>();
  const work = async (server: NodeId, key: string): Promise<void> => {
    for (const kind of below(STEPS).map(() => draw.pick(does))) {
      await cluster.ready([server]);
      const read = kind === 'put' || kind === 'update' ? undefined : await cluster.read(server, key);
      firstReads.set(key, firstReads.get(key)?.values.length ? firstReads.get(key) : read);
      if (kind === 'update') await cluster.update(server, key, updateOf(cluster, key));
      else if (kind === 'remove') await cluster.remove(server, key, read);
      else await cluster.put(server, key, kind === 'put with an old context' ? firstReads.get(key) : read);
    }
  };
  for (const server of servers) {
    world.useDisk(server, DISK);
    world.bendClock(server, { rate: draw.pick([0.95, 1, 1.05]) });
  }
  if (quorum > 1) cluster.expectAnswers([]);
  for (const [i, { isSplit, keys, risk }] of rounds.entries()) {
    const sides = below(Math.floor(servers.length / quorum) - 1);
    cluster.split(...(isSplit ? sides : []).map((side) => servers.slice(side * quorum, (side + 1) * quorum)));
    // New keys in each round, because later writes could hide a loss.
    const keyOf = (place: number): string => `k${(forgets ? 0 : i) * servers.length + (place % keys)}`;
    const clients = servers.map((server, place) => world.spawn(() => work(server, keyOf(place))));
    await crashWriters(
      cluster,
      risk,
      Promise.all(clients).then(() => world.sleep(SYNC_MS)),
    );
    if (forgets && i === 0) await forget(cluster, [...firstReads.keys()]);
  }
  const keys = [...firstReads.keys()];
  await cluster.quietInStages();
  await (does.includes('update') ? cluster.readDataEverywhere(keys) : cluster.readEverywhere(keys));
}

/** Draws an update. The number in the key decides its data type. */
export function updateOf(cluster: Cluster, key: string): Parameters<Cluster['update']>[2] {
  const type = Number(key.slice(1)) % 4;
  if (type === 0) return { kind: 'assign', value: cluster.world.nonce() };
  if (type > 1) return { kind: 'add', amount: cluster.draw.integer(1, 9) };
  return {
    kind: cluster.draw.pick(['insert', 'insert', 'erase']),
    member: cluster.draw.pick(['a', 'b', 'c']),
  };
}

/** Removes keys, and crashes the servers when they delete the tombstones. */
async function forget(cluster: Cluster, keys: readonly string[]): Promise<void> {
  await cluster.settle(keys);
  for (const key of keys) await cluster.remove(cluster.at(0), key, await cluster.read(cluster.at(0), key));
  for (const server of cluster.servers) cluster.world.useDisk(server, DISK);
  await cluster.sleep(FORGET_MS / 4);
  await crashWriters(cluster, 0.5, cluster.sleep(FORGET_MS));
}

async function crashWriters(cluster: Cluster, risk: number, until: Promise<void>): Promise<void> {
  const { world, servers, draw } = cluster;
  const isOver = until.then(() => true);
  while (!(await Promise.race([isOver, world.sleep(POLL_MS)]))) {
    const writers = servers.filter((server) => world.isWriting?.(server) === true && draw.chance(risk));
    if (writers.length > 0) cluster.crash(...writers);
    cluster.restart(...writers);
  }
}
