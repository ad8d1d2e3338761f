import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { FAILOVER_MS } from '../shared/limits.ts';
import { quietWithSurvivors } from '../shared/quiet.ts';

export const failover = defineTest<Cluster>({
  id: 'primary-backup/C/failover',
  title: 'One of the two servers crashes',
  about:
    'Either server crashes at a random moment while clients are working. The other must win the ' +
    'test-and-set and continue. To clients, the service must look like a single machine (§2.3).',
  points: 3,
  general: true,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the other server went on': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    const victim = world.draw.pick(['n1', 'n1', 'n2']);
    const survivor = victim === 'n1' ? 'n2' : 'n1';
    await kv.appendWords(1, 'before', 2);
    const working = [1, 2, 3].map((client) => world.spawn(() => kv.appendWords(client, `k${client}`, 8)));
    await world.sleep(world.draw.integer(1, 60));
    await cluster.crashAtWork(victim, world.draw.integer(1, 20));
    // In some seeds the clients fall silent at once. In the others, their packets arrive during the failover.
    if (world.draw.chance(0.5)) await Promise.all(working);
    await quietWithSurvivors(cluster, { withinMs: FAILOVER_MS });
    await Promise.all(working);
    await kv.appendWords(1, 'after', 2);
    if (cluster.live === survivor && cluster.storage.epoch > 1) world.reached('the other server went on');
    await cluster.settle();
  },
});

/** The backup's slowdown, which leaves much of the log unreplayed when the primary crashes. */
const SLOWNESS = 4_000;

export const lagging = defineTest<Cluster>({
  id: 'primary-backup/C/lagging',
  title: 'The backup lags behind',
  about:
    'The backup is slow. When the primary crashes, the backup has acknowledged far more of the log than ' +
    'it has replayed. It must replay the whole log before it goes live, because clients have already ' +
    'seen the results (§2.3).',
  points: 2,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'kv' },
  situations: { 'the backup was behind its primary': 'always' },
  avoidable: true,
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, kv } = cluster;
    await cluster.slowMachine('n2', SLOWNESS);
    await kv.appendWords(1, 'a', 8);
    if (cluster.countOf('n2') < cluster.countOf('n1')) world.reached('the backup was behind its primary');
    world.crash('n1');
    await cluster.slowlyLive('n2', 'n1');
    await kv.appendWords(1, 'a', 2);
    await cluster.settle();
  },
});
