import { compose, duplication, labrpc, reordering, silentLoss } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { untilAnswered } from '../shared/answered.ts';
import { checkCaughtUp } from '../shared/caught-up.ts';
import { checkIdleMessages } from '../shared/costs.ts';
import { FAILOVER_MS } from '../shared/limits.ts';

export const unreliable = defineTest<Cluster>({
  id: 'primary-backup/A/unreliable',
  title: 'The channel loses, duplicates and reorders messages',
  about:
    'Messages between the servers are silently lost, duplicated and reordered. The backup must still get ' +
    'the whole log in order, and neither server may declare the other dead.',
  points: 3,
  servers: 2,
  network: () => compose(silentLoss(0.05), duplication(0.2, 8), reordering(0.3, 8)),
  settings: { guest: 'kv' },
  situations: { 'the backup had replayed everything': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await Promise.all([1, 2, 3].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 10))));
    await checkCaughtUp(cluster);
  },
});

/** The guest computes for 3 ms, so a packet that follows 1 ms later interrupts it. */
const WORK_INSTRUCTIONS = 60_000;

/**
 * Every message arrives in this time. Under a steady load the backup is always behind, so it would never run far
 * enough to miss an interrupt.
 */
const REST_MS = 50;

const INTERRUPTS = 20;

export const reordered = defineTest<Cluster>({
  id: 'primary-backup/A/reordered',
  title: 'The channel reorders messages',
  about:
    'No messages are lost, but most arrive out of order. A packet interrupts the guest while it computes, ' +
    'and later messages can overtake the one with that interrupt. The backup must still deliver it at the ' +
    'same instruction as the primary did (§2.1).',
  points: 1,
  servers: 2,
  network: () => reordering(0.6, 20),
  settings: { guest: 'gauge' },
  situations: { 'the backup had replayed everything': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, gauge } = cluster;
    for (let round = 1; round <= INTERRUPTS; round++) {
      gauge.send(2 * round - 1, WORK_INSTRUCTIONS);
      await world.sleep(1);
      gauge.send(2 * round, 0);
      await world.sleep(REST_MS);
    }
    await untilAnswered(cluster, 2 * INTERRUPTS, FAILOVER_MS);
    await checkCaughtUp(cluster);
  },
});

export const lostCall = defineTest<Cluster>({
  id: 'primary-backup/A/lost-call',
  title: 'Resending comes to an end',
  about:
    'A few messages to the backup are lost. Their calls fail later, which must not crash the primary. ' +
    'Once the backup has caught up, the resending must stop.',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  situations: { 'the backup had replayed everything': 'always' },
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 10);
    world.network.block('n1', 'n2');
    kv.remind(1);
    await world.sleep(10);
    world.network.heal();
    await checkCaughtUp(cluster);
    await checkIdleMessages(cluster, 1);
  },
});
