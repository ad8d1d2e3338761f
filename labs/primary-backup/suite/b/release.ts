/* Which acknowledgement releases an output: neither an earlier one, nor a later one. */

import { compose, labrpc, slowDirection } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { untilAnswered } from '../shared/answered.ts';
import { FAILOVER_MS, PROMPT_MS, SETTLED_MS } from '../shared/limits.ts';

/** A request arrives before the previous one is acknowledged, so the backup never seems to have the whole log. */
const REQUEST_EVERY_MS = 20;
const REPLY_MS = 50;

/** The answers that the test waits for. The first one may have had the channel to itself. */
const ANSWERS = 3;

export const growingLog = defineTest<Cluster>({
  id: 'primary-backup/B/growing-log',
  title: 'The log keeps growing while an output waits',
  about:
    'A request arrives every 20 ms, and an acknowledgement takes 50 ms. So the newest entries are never ' +
    'acknowledged. An output must wait only for the entries that led to it, and not for later ones (§2.2).',
  points: 0.5,
  servers: 2,
  network: () => compose(labrpc(), slowDirection('n2', 'n1', REPLY_MS)),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge } = cluster;
    const deadline = world.now + ANSWERS * REQUEST_EVERY_MS + SETTLED_MS;
    for (let number = 1; gauge.answers.size < ANSWERS; number++) {
      if (world.now >= deadline) {
        const values = { made: cluster.outputsOf('n1'), sent: cluster.network.sent, waited: SETTLED_MS };
        world.fail(broken('availability/held while the log grows', values, { kind: 'liveness' }));
      }
      gauge.send(number, 100);
      await world.sleep(REQUEST_EVERY_MS);
    }
    cluster.checkNobodyWentLive();
  },
});

export const earlierEntryLost = defineTest<Cluster>({
  id: 'primary-backup/B/earlier-entry-lost',
  title: 'An entry before an output is lost',
  about:
    "The message with one packet's entry is lost. The guest answers the next packet, and those entries " +
    'arrive. The answer must still wait until the gap is filled, because the backup needs all earlier ' +
    'entries (§2.2). The primary crashes as soon as the answer is out.',
  points: 0,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  async run(cluster) {
    const { world, gauge, disk } = cluster;
    await world.sleep(world.draw.integer(5, 25));
    world.network.block('n1', 'n2');
    disk.greet();
    await world.sleep(3);
    world.network.heal();
    gauge.send(1, 100);
    await untilAnswered(cluster, 1, PROMPT_MS);
    const needed = cluster.recordedBy('n1').packets;
    const events = [{ node: 'n1', atMs: world.now }];
    world.crash('n1');
    // Only its replay shows which entries the backup has.
    const replayed = (): number => cluster.recordedBy('n2').packets;
    await world.until(() => replayed() >= needed, {
      withinMs: FAILOVER_MS,
      violation: () =>
        broken('output rule/not replayed', { needed, replayed: replayed() }, { kind: 'liveness', events }),
    });
  },
});
