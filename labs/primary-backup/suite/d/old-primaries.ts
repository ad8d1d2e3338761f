import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_WAITING_PACKETS } from '../../src/numbers.ts';
import { stalledSince } from '../../src/kv-clients.ts';
import { awaitedByClients } from '../../src/unfinished.ts';
import { broken } from '../../src/words.ts';
import { REDUNDANT_MS } from '../shared/limits.ts';
import { failOver, REPAIR_MS } from '../shared/redundancy.ts';

export const ghost = defineTest<Cluster>({
  id: 'primary-backup/D/ghost',
  title: 'A primary from two epochs ago returns',
  about:
    'The primary is disconnected or paused while the service goes through two failovers. When it ' +
    'returns, it must not send or write anything, and no server may accept it as the primary. The old ' +
    'primary must then act as a spare, and eventually it takes over again.',
  points: 2,
  servers: 3,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the service came back to it': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    kv.patienceMs = 4_000;
    await kv.appendWords(1, 'a', 2);
    const working = [1, 2].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 4)));
    await world.sleep(world.draw.integer(1, 20));
    const isAsleep = world.draw.chance(0.5);
    if (isAsleep) world.pause('n1');
    else cluster.isolate('n1', 'peers', 'storage', 'clients');
    await cluster.nextLive('n1');
    await Promise.all(working);
    await world.sleep(REPAIR_MS);
    await failOver(cluster);
    world.restart('n2');
    await kv.appendWords(1, 'a', 2);
    await world.sleep(REPAIR_MS);
    const workingOn = [1, 2].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 4)));
    if (isAsleep) world.resume('n1');
    else cluster.heal();
    await Promise.all(workingOn);
    // Two servers are left, and after the failover only n1 remains.
    world.crash('n2');
    await kv.appendWords(1, 'a', 2);
    await world.sleep(REPAIR_MS);
    if ((await failOver(cluster)) === 'n1') world.reached('the service came back to it');
    await kv.appendWords(1, 'a', 2);
    await cluster.settle();
  },
});

/** How many instructions the guest's work takes, and how many the guest may run ahead of its backup. */
const WORK = 2_000_000;
const MAX_LAG = 200_000;

export const liveAgain = defineTest<Cluster>({
  id: 'primary-backup/D/live-again',
  title: 'A server goes live for the second time',
  about:
    'The primary loses contact with its backup, so its guest stalls and its packet queue fills up. Then ' +
    'the backup takes over. Later the first server becomes the backup and goes live again. Packets must ' +
    'reach its guest as usual, despite any state left over from when it was first the primary (§3.2).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: MAX_LAG },
  situations: { 'packets waited when it was live no more': 'always' },
  avoidable: true,
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, gauge, network } = cluster;
    await answered(cluster, 1);
    cluster.isolate('n1', 'peers', 'storage');
    gauge.send(2, WORK);
    await world.sleep(50);
    for (let i = 0; i < 2 * MAX_WAITING_PACKETS; i++) gauge.send(100 + i, 0);
    await world.sleep(20);
    if (network.takenBy('n1') > cluster.recordedBy('n1').packets)
      world.reached('packets waited when it was live no more');
    await cluster.nextLive('n1');
    cluster.heal();
    await answered(cluster, 3);
    await world.sleep(REPAIR_MS);
    await failOver(cluster);
    await answered(cluster, 4);
    await cluster.settle();
  },
});

/** Resends a packet until the guest answers it. */
async function answered(cluster: Cluster, number: number): Promise<void> {
  const { world, gauge } = cluster;
  const deadline = world.now + REDUNDANT_MS;
  while (!gauge.answers.has(number)) {
    if (world.now > deadline) {
      const values = { waited: REDUNDANT_MS, why: awaitedByClients(cluster) };
      world.fail(broken('availability/live', values, stalledSince(deadline - REDUNDANT_MS)));
    }
    gauge.send(number, 1_000);
    await world.sleep(50);
  }
}
