import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_WAITING_PACKETS } from '../../src/numbers.ts';
import { unanswered, untilAnswered } from '../shared/answered.ts';
import { FAILOVER_MS, LAGGING_WORK_MS } from '../shared/limits.ts';

/** A number of packets that fits into the guest and its network card. */
const WORKING_PACKETS = 60;

export const lag = defineTest<Cluster>({
  id: 'primary-backup/B/lag',
  title: 'A slow backup',
  about:
    "The guest keeps computing, and the backup's machine is slower than the primary's. The primary must " +
    'slow down before the backup falls too far behind, and must leave excess packets on its network card ' +
    "(§2.2, §3.2). The guest must keep running at the backup's pace, without a failover.",
  points: 2,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: 200_000 },
  situations: { 'the backup was far behind': 'always' },
  avoidable: true,
  timeLimitMs: 60_000,
  async run(cluster) {
    const { world, gauge, network } = cluster;
    await cluster.slowMachine('n2', 20);
    for (let number = 1; number <= WORKING_PACKETS; number++) gauge.send(number, 30_000);
    let most = 0;
    let flood = 0;
    const isDone = (): boolean => {
      most = Math.max(most, network.takenBy('n1') - cluster.recordedBy('n1').packets);
      const isBehind = cluster.countOf('n1') - cluster.countOf('n2') > 150_000;
      if (isBehind) world.reached('the backup was far behind');
      // Send more than any queue holds. Some are lost, as on a real network.
      for (let i = 0; isBehind && flood < 1_000 && i < 20; i++) gauge.send(1_000 + ++flood, 0);
      return Array.from({ length: WORKING_PACKETS }).every((_, i) => gauge.answers.has(i + 1));
    };
    await world.until(isDone, {
      withinMs: LAGGING_WORK_MS,
      everyMs: 2,
      violation: () => unanswered(cluster, WORKING_PACKETS, LAGGING_WORK_MS),
    });
    world.bound('packets waiting for the guest', most, { atMost: MAX_WAITING_PACKETS });
    cluster.checkNobodyWentLive();
  },
});

/** The slow backup replays this many instructions in 20 ms. */
const SHORT_LAG = 20_000;

/** The backup catches up in this time, and neither server suspects the other yet. */
const BREAK_MS = 50;

export const lostProgress = defineTest<Cluster>({
  id: 'primary-backup/B/lost-progress',
  title: "The backup's progress report is lost",
  about:
    'The primary waits at the lag limit. The backup catches up, but its messages are lost for 50 ms. The ' +
    'primary must still learn that it may run again (§3.2).',
  points: 0.5,
  servers: 2,
  network: () => labrpc(),
  settings: { guest: 'gauge', maxLag: SHORT_LAG },
  async run(cluster) {
    const { world, gauge } = cluster;
    await cluster.slowMachine('n2', 20);
    gauge.send(1, 4 * SHORT_LAG);
    await world.sleep(world.draw.integer(5, 15));
    world.network.block('n2', 'n1');
    await world.sleep(BREAK_MS);
    world.network.heal();
    await untilAnswered(cluster, 1, FAILOVER_MS);
    cluster.checkNobodyWentLive();
  },
});
