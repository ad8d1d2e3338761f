import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { untilServed } from '../shared/answered.ts';
import { IN_DOUBT_MS, PROMPT_MS } from '../shared/limits.ts';

export const inDoubt = defineTest<Cluster>({
  id: 'primary-backup/C/in-doubt',
  title: 'Packets in doubt',
  about:
    'The backup receives the inputs that led to an answer, but its acknowledgement is lost. The primary ' +
    "crashes while it is holding back that answer. The backup can't know whether the primary sent the " +
    'answer, so the backup must send it (§2.2, end). However, it must not resend packets that were sent ' +
    'long ago.',
  points: 2,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'an answer was held when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 3);
    await world.sleep(IN_DOUBT_MS + 1_000);
    cluster.storage.cut('n1');
    world.network.block('n2', 'n1');
    const before = cluster.outputsOf('n1');
    const working = world.spawn(() => kv.appendWords(2, 'a', 2));
    await world.sleep(world.draw.integer(5, 40));
    if (cluster.outputsOf('n1') > before) world.reached('an answer was held when the primary died');
    world.crash('n1');
    cluster.heal();
    await working;
    await cluster.settle();
  },
});

export const firstPacket = defineTest<Cluster>({
  id: 'primary-backup/C/first-packet',
  title: 'Failover before the first packet is sent',
  about:
    'The primary loses its connection to the clients right after the first request arrives. The guest ' +
    "produces an answer, but the primary can't send it and then crashes. The backup must know that no " +
    "packet has been sent yet, and start by sending the guest's first packet (§2.2).",
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the first packet was not out when the primary died': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv, network } = cluster;
    const working = world.spawn(() => kv.appendWords(1, 'a', 1));
    await untilServed(cluster, 'availability/not taken', () => network.takenBy('n1') > 0, {
      withinMs: PROMPT_MS,
      everyMs: 0.01,
    });
    network.cut('n1');
    await world.sleep(world.draw.integer(80, 150));
    if (cluster.outputsOf('n1') > 0) world.reached('the first packet was not out when the primary died');
    world.crash('n1');
    await cluster.nextLive('n1');
    await working;
    await cluster.settle();
  },
});

export const failedSend = defineTest<Cluster>({
  id: 'primary-backup/C/failed-send',
  title: 'The backup knows which packets have gone out',
  about:
    'With some seeds, the switch keeps rejecting one packet and accepts the next. With others, the guest ' +
    'is idle for a long time after its last packet. Then the primary crashes. The backup must send the ' +
    'rejected packet, but no packet that went out long ago (§2.2).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge, network } = cluster;
    const isRejected = world.draw.chance(0.5);
    if (isRejected) network.rejectedPacket = 2;
    for (let number = 1; number <= 3; number++) gauge.send(number, 1_000);
    await world.sleep(isRejected ? PROMPT_MS : IN_DOUBT_MS + PROMPT_MS);
    world.crash('n1');
    network.rejectedPacket = undefined;
    await cluster.nextLive('n1');
    await cluster.settle();
  },
});

export const lateSend = defineTest<Cluster>({
  id: 'primary-backup/C/late-send',
  title: 'Sends finish out of order',
  about:
    'The switch confirms one packet only after it has confirmed later ones. The guest is then idle for a long ' +
    'time, and the primary crashes. The backup must know that all of those packets have gone out (§2.2).',
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge, network } = cluster;
    network.confirmMs = 2 * PROMPT_MS;
    gauge.send(1, 1_000);
    await world.sleep(PROMPT_MS);
    network.confirmMs = 0;
    const last = world.draw.integer(3, 6);
    for (let number = 2; number <= last; number++) gauge.send(number, 1_000);
    await world.sleep(2 * PROMPT_MS + IN_DOUBT_MS + PROMPT_MS);
    world.crash('n1');
    await cluster.nextLive('n1');
    await cluster.settle();
  },
});
