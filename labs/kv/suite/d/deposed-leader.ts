import { mend } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { reliable, unreliable } from '../shared/networks.ts';
import { PinnedReader, KEY, READ_EVERY_MS } from '../shared/reads.ts';
import { askMinority } from '../shared/steps.ts';

const minority = defineTest<Cluster>({
  id: 'kv/D/index-minority',
  title: "A leader in a minority can't confirm reads",
  about:
    "The leader and one of its four followers are cut off from the rest. It can't confirm its leadership " +
    'with a majority, so it must not answer any reads. The other servers have a new leader by then.',
  points: 0.5,
  servers: 5,
  network: unreliable,
  settings: { clients: 2, reads: 'index' },
  run: askMinority,
});

const ROUNDS = 3;
/**
 * The clock rate of the old leader and its one remaining follower. Their clocks are so slow that they barely notice
 * the partition.
 */
const ASLEEP = 0.05;
/** Long enough for the leader to start confirming a read or two, and to get one reply. */
const HALF_ASKED_MS = 50;
/** Long enough for the reconnected old leader to retry and get a reply from another server. */
const AWAKE_MS = ELECTION_MS / 3;
const REPLACED = 'another leader took a put while the old one slept, and reads came for that one afterwards';

const asleep = defineTest<Cluster, number[]>({
  id: 'kv/D/sleeping-leader',
  title: 'A leader is paused while it confirms its leadership',
  about:
    'In a cluster of five, the leader asks its followers to confirm its leadership. It gets one reply ' +
    'and is then paused. Three other servers elect a new leader, which commits a put. The old leader ' +
    'wakes up and receives new reads. The fifth server missed the election, so it still accepts the old ' +
    'leader and sends a confirmation. The first reply must not count for the new reads. A confirmation ' +
    'is valid only if the leader requested it after the read began (Raft dissertation §6.4).',
  points: 0.5,
  servers: 5,
  network: reliable,
  settings: { clients: 2, reads: 'index' },
  situations: { [REPLACED]: 'always' },
  plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(1, 4)),
  async run(cluster, places) {
    const { world, network } = cluster;
    const [reader, writer] = [cluster.client(0), cluster.client(1)];
    const faithful = new PinnedReader();
    const put: Task = async (client) => {
      await client.makeClerk().put(KEY, cluster.token());
    };
    for (const place of places) {
      await cluster.run(writer, 'a put', put);
      await cluster.run(reader, 'a read', faithful.once);
      const leader = await cluster.waitForLeader();
      const loyal = cluster.at(cluster.servers.indexOf(leader) + place);
      const [first = '', ...rest] = cluster.servers.filter((server) => server !== leader && server !== loyal);
      cluster.cut([reader], [loyal, first, ...rest]);
      cluster.cut([writer], [leader, loyal]);
      world.bendClock(loyal, { rate: ASLEEP });
      // The new clock rate takes effect at the next heartbeat.
      await cluster.sleep(ELECTION_MS / 5);
      const reads = await cluster.begin(reader, 'reads at the leader', faithful.again);
      cluster.cut([leader], [loyal, ...rest]);
      await cluster.sleep(HALF_ASKED_MS);
      cluster.cut([leader], [first]);
      cluster.cut([loyal], [first, ...rest]);
      world.pause(leader);
      world.bendClock(leader, { rate: ASLEEP });
      await cluster.run(writer, 'a put that another leader takes', put);
      await cluster.sleep(2 * READ_EVERY_MS);
      if (!cluster.hasEnded(reads)) cluster.reached(REPLACED);
      mend(network, [leader], [loyal]);
      world.bendClock(leader, { rate: 1 });
      world.resume(leader);
      await cluster.sleep(AWAKE_MS);
      await cluster.stop();
      world.bendClock(loyal, { rate: 1 });
      network.heal();
      await cluster.ended([reads], SETTLE_MS, 'the network had healed');
      await cluster.sleep(ELECTION_MS / 2);
    }
    await cluster.run(writer, 'a last look', readAll(1));
  },
});

/** Tests of reads at a leader that has been replaced. */
export const deposedLeader = { minority, asleep };
