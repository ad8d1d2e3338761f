import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { boundHandovers, timeHandovers } from '../shared/handover-time.ts';
import { CALLS_AT_REST } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { boundIdleCalls } from '../shared/steps.ts';

/** With fewer such groups, a separate budget for each would stay within the limit. */
const LEADERLESS = [2, 3, 4, 5];
const MOVES = 15;

/** Lets groups join that can't elect a leader. Unlike a crashed server, each of theirs rejects a call at once. */
async function boundCallsWithoutLeaders(cluster: Cluster): Promise<void> {
  for (const { servers } of LEADERLESS.map((id) => cluster.group(id))) {
    cluster.crash(...servers);
    for (const [i, server] of servers.entries()) cluster.cut([server], servers.slice(i + 1));
    cluster.restart(...servers);
  }
  await cluster.join(...LEADERLESS);
  await boundIdleCalls(cluster, 'calls per second while a group is down');
  cluster.network.heal();
  await cluster.run(cluster.client(0), 'a look at all shards', readAll());
}

/** Tests that stalled handovers share one budget of calls, without slowing down the ordinary ones. */
export const idleCalls = defineTest<Cluster>({
  id: 'shardkv/C/idle-calls',
  title: 'Stalled handovers make few calls',
  about:
    "Eight shards can't move because two groups are down: first their new owners, and later their old " +
    "owners. Then four groups join that can't elect a leader. No clients are active. No server may make " +
    `more than ${CALLS_AT_REST} calls a second, not counting Raft's. Limit the total rate of a leader's retries. ` +
    'Finally, a shard moves without any fault, and a long pause between retries must not delay it.',
  points: 4.5,
  servers: 1,
  network: reliable,
  settings: { groups: 1 + LEADERLESS.length },
  async run(cluster) {
    const client = cluster.client(0);
    const others = [2, 3].flatMap((group) => cluster.group(group).servers);
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    for (const change of [() => cluster.join(2, 3), () => cluster.leave(2, 3)]) {
      cluster.crash(...others);
      await change();
      await boundIdleCalls(cluster, 'calls per second while a group is down');
      cluster.restart(...others);
      await cluster.run(client, 'a look at all shards', readAll());
    }
    await boundCallsWithoutLeaders(cluster);
    boundHandovers(cluster, await timeHandovers(cluster, MOVES));
  },
});

/** Tests that a group pauses while it can't apply the next configuration. */
export const waitingCalls = defineTest<Cluster>({
  id: 'shardkv/C/waiting-calls',
  title: 'A group that waits for a shard makes few calls',
  about:
    'A group waits for shards from a group that is down, while the controller already has a later ' +
    "configuration. The group can't apply that one yet, so it must not keep asking for it without a pause.",
  points: 0.25,
  servers: 1,
  network: reliable,
  async run(cluster) {
    const client = cluster.client(0);
    const { servers } = cluster.group(1);
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    cluster.crash(...servers);
    await cluster.join(2);
    await cluster.join(3);
    await boundIdleCalls(cluster, 'calls per second while a group is down');
    cluster.restart(...servers);
    await cluster.run(client, 'a look at all shards', readAll());
  },
});
