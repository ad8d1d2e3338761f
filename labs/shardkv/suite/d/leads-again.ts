import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { leadsAgain } from '../../src/leads-again.ts';
import { shardsOf } from '../../src/served.ts';
import { appendToAll, readAll, readAndAppend } from '../../src/tasks.ts';
import { reliable } from '../shared/networks.ts';

const LED_AGAIN = 'the leader that had begun to hand shards over was replaced, and led again';

const ANSWERED = 'a leader handed a shard over when it could not tell its group, and led again';

/** Tests that a re-elected leader restarts the work of its earlier term. */
export const secondLeadership = defineTest<Cluster>({
  id: 'shardkv/D/leads-again',
  title: 'A leader is replaced and re-elected',
  about:
    "A group's leader starts a handover to a group that it can't reach. It is replaced and later " +
    're-elected, without a restart. It must then resume the handover and handle the next configuration ' +
    "change. Finally, a leader sends a shard and receives the acknowledgement, but can't commit that " +
    "acknowledgement to its group's log. By the time that server is re-elected, the shard has come back " +
    'and has to move again. The old acknowledgement must not count for the new handover.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  situations: { [LED_AGAIN]: 'always', [ANSWERED]: 'always' },
  avoidable: true,
  async run(cluster) {
    const client = cluster.client(0);
    const [mine, others] = [cluster.group(1).servers, cluster.group(2).servers];
    await cluster.join(1, 2);
    const [first = 0, second = 1, ...staying] = await shardsOf(cluster, 1);
    await cluster.run(client, 'appends', appendToAll(cluster, [keyOf(first), keyOf(second)]));
    const leader = await cluster.waitForLeader(mine);
    cluster.cut(mine, others);
    await cluster.move(first, 2);
    // Wait until the group knows about the move and its leader has started the handover.
    await cluster.run(client, 'a look at what stays', readAll(staying.map((shard) => keyOf(shard))));
    await cluster.sleep(200);
    if (!(await leadsAgain(cluster, mine, leader))) return;
    cluster.reached(LED_AGAIN);
    cluster.mend(mine, others);
    await cluster.run(
      client,
      'a look at the shard that could not go',
      readAndAppend(cluster, [keyOf(first)]),
    );
    await cluster.move(second, 2);
    await cluster.run(client, 'a look at another one', readAndAppend(cluster, [keyOf(second)]));
    const [third = 0] = await shardsOf(cluster, 1);
    await loseAnswer(cluster, third);
    await cluster.run(client, 'a last look', readAll());
  },
});

/** By this time the group knows that the shard has to move. */
const KNOWN_MS = 300;
/** By this time, the new owner has the shard, and its reply has reached the partitioned old leader. */
const TOLD_MS = 900;

/**
 * A leader hands a shard over and gets the reply, but can't replicate that fact. The next leader finishes the
 * handover, and the shard later returns to the group. Then the old leader is re-elected and has to hand it over
 * again.
 */
async function loseAnswer(cluster: Cluster, shard: number): Promise<void> {
  const client = cluster.client(0);
  const [mine, others] = [cluster.group(1).servers, cluster.group(2).servers];
  const leader = await cluster.waitForLeader(mine);
  const followers = mine.filter((server) => server !== leader);
  cluster.cut(mine, others);
  await cluster.move(shard, 2);
  await cluster.sleep(KNOWN_MS);
  cluster.cut([leader], followers);
  cluster.mend([leader], others);
  await cluster.sleep(TOLD_MS);
  cluster.mend(followers, others);
  await cluster.waitForLeader(followers);
  cluster.network.heal();
  await cluster.run(client, 'a look at the next owner', readAndAppend(cluster, [keyOf(shard)]));
  await cluster.move(shard, 1);
  await cluster.run(client, 'a look at what has come back', readAndAppend(cluster, [keyOf(shard)]));
  const present = await cluster.waitForLeader(mine);
  if (present !== leader && !(await leadsAgain(cluster, mine, leader))) return;
  cluster.reached(ANSWERED);
  await cluster.move(shard, 2);
  // Wait until the old owner knows about the move, because it may answer until then.
  await cluster.sleep(KNOWN_MS);
  await cluster.run(client, 'a look at what has gone again', readAndAppend(cluster, [keyOf(shard)]));
}
