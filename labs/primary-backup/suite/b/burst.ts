import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { checkCaughtUp } from '../shared/caught-up.ts';

/** How long nothing reaches the backup, in ms. This is much shorter than a failure timeout. */
const BREAK_MS = 50;

/** The number of packets that arrive meanwhile. Most implementations need several messages for them. */
const BURST = 100;

/** The instructions that the guest runs while they arrive, which take 75 ms. */
const WORK = 1_500_000;

export const burst = defineTest<Cluster>({
  id: 'primary-backup/B/burst',
  title: 'The log has to be resent',
  about:
    "For 50 ms, all of the primary's messages are lost while its guest computes and receives many " +
    'packets. The primary then has to resend the log in several messages. A message must not tell the ' +
    'backup to run beyond a log entry that is still to be sent (§2.1).',
  points: 1,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge' },
  situations: { 'the backup had replayed everything': 'always' },
  timeLimitMs: 30_000,
  async run(cluster) {
    const { world, gauge } = cluster;
    await world.sleep(world.draw.integer(5, 25));
    world.network.block('n1', 'n2');
    gauge.send(1, WORK);
    for (let i = 2; i <= BURST; i++) {
      await world.sleep(BREAK_MS / BURST);
      gauge.send(i, 100);
    }
    world.network.heal();
    await checkCaughtUp(cluster);
  },
});
