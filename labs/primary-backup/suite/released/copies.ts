import { compose, labrpc, limitedBandwidth, repetition } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { broken } from '../../src/words.ts';
import { REDUNDANT_MS } from '../shared/limits.ts';
import { LINK_BYTES_PER_MS } from '../shared/networks.ts';
import { failOver, goOnAlone, REPAIR_MS } from '../shared/redundancy.ts';

export const halfCopied = defineTest<Cluster>({
  id: 'primary-backup/D/half-copied',
  title: 'A crash in the middle of a copy',
  about:
    'The primary or the new backup crashes in the middle of a copy. If the backup crashes, the primary ' +
    'must create another backup. If the primary crashes, the service is lost, and the server with an ' +
    'incomplete copy must not go live.',
  points: 3,
  replacedBy: 'primary-backup/D/scale-worlds',
  servers: 3,
  network: () => compose(labrpc(), limitedBandwidth(LINK_BYTES_PER_MS)),
  settings: { guest: 'kv' },
  situations: { 'a machine was being copied': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 8);
    world.crash('n2');
    await goOnAlone(cluster);
    await kv.appendWords(1, 'a', 1);
    const before = cluster.channelBytes;
    await world.until(() => cluster.channelBytes - before > 20_000 || cluster.countOf('n3') > 0, {
      withinMs: REDUNDANT_MS,
      everyMs: 1,
      violation: () => broken('redundancy/no copy', {}, { kind: 'liveness' }),
    });
    world.reached('a machine was being copied');
    await kv.appendWords(2, 'b', world.draw.integer(1, 3));
    const victim = world.draw.pick(['n1', 'n3', 'n3']);
    world.crash(victim);
    if (victim === 'n1') {
      await world.sleep(REPAIR_MS);
      if (cluster.live !== 'n1') await kv.appendWords(2, 'b', 1);
      return;
    }
    await kv.appendWords(2, 'b', 1);
    world.restart(world.draw.pick(['n2', 'n3']));
    await world.sleep(REPAIR_MS);
    await failOver(cluster);
    await kv.appendWords(1, 'a', 2);
    await cluster.settle();
  },
});

/**
 * The delays of each message's two duplicates, in ms. One arrives among the next messages, and the other long after
 * the copy is complete.
 */
const AGAIN_MS = [5, 1_500] as const;

/**
 * The bandwidth of a link in bytes per ms. It is low enough that a duplicate of one piece arrives while the next
 * piece is in flight.
 */
const PIECE_BYTES_PER_MS = 1_000;

/** The time between two requests of a client, in ms. */
const PAUSE_MS = 300;

export const repeating = defineTest<Cluster>({
  id: 'primary-backup/D/repeating',
  title: 'Copying over a channel that duplicates messages',
  about:
    'Every message between the servers is duplicated twice: one duplicate arrives soon, and the other ' +
    'much later. There are two failovers, each to a freshly copied backup. Duplicate chunks of a ' +
    "machine's snapshot must have no effect. The same goes for log entries that belong to an earlier " +
    'copy (§3.1).',
  points: 1,
  replacedBy: 'primary-backup/D/disk-worlds',
  servers: 3,
  network: () => compose(labrpc(), limitedBandwidth(PIECE_BYTES_PER_MS), ...AGAIN_MS.map(repetition)),
  settings: { guest: 'kv' },
  situations: { 'the service was on all servers': 'always' },
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await kv.appendWords(1, 'a', 2);
    world.crash('n2');
    const seen = new Set([cluster.live]);
    for (let failovers = 0; failovers < 2; failovers++) {
      // Keep the guest busy, so that the log keeps growing after the copy.
      const until = world.now + REPAIR_MS;
      while (world.now < until) {
        await kv.get(3, 'a');
        await world.sleep(PAUSE_MS);
      }
      const working = world.spawn(() => kv.appendWords(2, 'b', 3));
      await world.sleep(world.draw.integer(1, 15));
      const before = cluster.live;
      seen.add(await failOver(cluster));
      await working;
      world.restart(before === 'n1' ? 'n2' : before);
    }
    if (seen.size === 3) world.reached('the service was on all servers');
    await kv.appendWords(1, 'a', 1);
    await cluster.settle();
  },
});
