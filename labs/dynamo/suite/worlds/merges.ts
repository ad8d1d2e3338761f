import type { NodeId } from '@lockstep/api';
import { disk, promptDisk, uniformDelay } from '@lockstep/test-harness/faults';
import { drawEach, type Drawn } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { below } from '../shared/steps.ts';
import { updateOf } from './crashes.ts';

/** The situation of these tests. */
export const OVERLAP = "a server crashed while it stored its own and its peer's changes to the same keys";

const ROUND = {
  /** The position of the server that crashes. */
  victim: [0, 1],
  /** True if the victim has already written the keys once. */
  isKnown: [false, true],
  /** When the victim's clients write: before the peer's changes arrive, after that, or at both times. */
  writes: ['before', 'before', 'after', 'both'],
  /** True if the victim writes again right after its restart, before the peer can repair anything. */
  isHasty: [false, false, true],
} as const;

/** A whole run. */
export type Merges = readonly Drawn<typeof ROUND>[];

/** A crash keeps each batch with a probability of one half, so a run needs many keys and crashes. */
const ROUNDS = 8;
const KEYS = 4;
const LINK_MS = 20;
/** No write finishes before the crash. */
const STALLED = disk({ writeMs: [1000, 1000], order: 'reordered' });

/** Draws a run. */
export function drawMerges(draw: Draw): Merges {
  return below(ROUNDS).map(() => drawEach(draw, ROUND));
}

/**
 * Crashes a server while a client's write and a merge of the same key both wait for the disk. Either may survive
 * alone. If that leaves a wrong counter, only the server's next write to the key shows it.
 */
export async function playMerges(cluster: Cluster, rounds: Merges, usesData: boolean): Promise<void> {
  const { world } = cluster;
  const keysOf = (round: number): string[] => below(KEYS).map((i) => `k${round * KEYS + i}`);
  const change = (server: NodeId, key: string): Promise<void> =>
    usesData ? cluster.update(server, key, updateOf(cluster, key)) : cluster.put(server, key);
  const write = (server: NodeId, round: number): Promise<unknown> =>
    Promise.all(keysOf(round).map((key) => change(server, key)));
  cluster.network.use(uniformDelay(LINK_MS, LINK_MS));
  await cluster.ready();
  for (const [i, { victim, isKnown, writes, isHasty }] of rounds.entries()) {
    const [server, peer] = [cluster.at(victim), cluster.at(victim + 1)];
    if (isKnown) await write(server, i);
    const requests = [write(peer, i)];
    const isSent = await untilSent(cluster, peer, `marker${i}`, usesData);
    world.useDisk(server, STALLED);
    if (writes !== 'after') requests.push(write(server, i));
    await world.sleep(2 * LINK_MS);
    if (writes !== 'before') requests.push(write(server, i));
    await world.sleep(LINK_MS);
    if (isSent) cluster.reached(OVERLAP);
    cluster.crash(server);
    world.useDisk(server, promptDisk());
    cluster.restart(server);
    await Promise.all([...requests, cluster.ready()]);
    if (isHasty) await write(server, i);
  }
  await cluster.settle([]);
  for (const [i, { victim }] of rounds.entries()) await write(cluster.at(victim), i);
  const keys = below(rounds.length).flatMap(keysOf);
  await (usesData ? cluster.settleData(keys) : cluster.settle(keys));
}

/**
 * Writes a unique value, and waits until the server sends it. That shows when its latest changes are in flight,
 * whether it pushes them or its peer pulls them. Returns false if no message has the value as text.
 */
async function untilSent(cluster: Cluster, from: NodeId, key: string, usesData: boolean): Promise<boolean> {
  const value = cluster.world.nonce();
  const sent = cluster.next({ from, where: (body) => contains(body, value), withinMs: Infinity });
  await (usesData
    ? cluster.update(from, key, { kind: 'assign', value })
    : cluster.writeText(from, key, value));
  return (await Promise.race([sent, cluster.sleep(SETTLE_MS)])) !== undefined;
}

function contains(body: unknown, text: string): boolean {
  if (typeof body === 'string') return body.includes(text);
  return (
    typeof body === 'object' && body !== null && Object.values(body).some((part) => contains(part, text))
  );
}
