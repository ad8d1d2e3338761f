import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { keyOf } from '../src/keys.ts';
import { leadsAgain } from '../src/leads-again.ts';
import { shardsOf } from '../src/served.ts';
import { appendToAll, readAll, readAndAppend } from '../src/tasks.ts';
import { reliable } from './networks.ts';

const LED_AGAIN = 'the leader that had begun to hand shards over was replaced, and led again';

const ANSWERED = 'a leader handed a shard over when it could not tell its group, and led again';

/** What a leader has begun, and does not go on with by itself. */
export const secondLeadership = defineTest<Cluster>({
  id: 'shardkv/D/leads-again',
  title: 'A leader is replaced, and leads again',
  about:
    'A group’s leader has begun to hand shards over to a group that does not hear it. It is replaced, and later ' +
    'leads again, without a restart. Now the shards can go, and there is another change of the configuration: it has ' +
    'to begin anew what ended with its first leadership. At last a leader is told that a shard has arrived, and ' +
    'cannot tell its group; when it leads again the shard has come back, and is to go once more: the answer was of ' +
    'another time.',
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
    // The group has learnt of it: its leader has begun.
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

/** By then the group knows that the shard is to go. */
const KNOWN_MS = 300;
/** By then the next owner has the shard, and the old leader, which is alone and still leads, knows so. */
const TOLD_MS = 900;

/**
 * A leader hands a shard over, is told that it has arrived, and cannot tell its group. Its successor does, and the
 * shard comes back. Then the old leader leads again, and has to hand it over once more.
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
  // Until then the old owner may answer.
  await cluster.sleep(KNOWN_MS);
  await cluster.run(client, 'a look at what has gone again', readAndAppend(cluster, [keyOf(shard)]));
}
