import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { say } from '../../src/words.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { bringToLead } from '../shared/leaders.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { reliable, unreliable } from '../shared/networks.ts';
import { appendOnce, askMinority, startConcurrentOperations, CONCURRENT_APPENDS } from '../shared/steps.ts';

const failure = defineTest<Cluster>({
  id: 'kv/B/leader-failure',
  title: 'The leader is disconnected and returns',
  about:
    'The leader is disconnected several times, and the other servers must keep serving. When it returns, ' +
    'it must catch up.',
  points: 1,
  servers: 3,
  course: ['TestLeaderFailure4A', 'TestBasic4A'],
  network: reliable,
  async run(cluster) {
    for (let i = 0; i < 4; i++) {
      await cluster.run(cluster.client(0), 'an append', appendOnce(cluster));
      const leader = await cluster.waitForLeader();
      cluster.network.disconnect(leader);
      await cluster.run(cluster.client(0), 'an append without the leader', appendOnce(cluster));
      cluster.network.connect(leader);
      await cluster.sleep(200);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(1));
  },
});

const minority = defineTest<Cluster>({
  id: 'kv/B/minority',
  title: 'A minority never answers',
  about:
    'The leader and one other server are cut off from the rest, and a client sends them many requests at ' +
    'once. For two seconds, these two servers must not answer any request, not even a read. Meanwhile ' +
    'the majority keeps serving. After the partition heals, every request must be applied exactly once.',
  points: 2,
  servers: 5,
  course: ['TestOnePartition4B', 'TestOnePartition3A', 'TestLeaderPartition4A'],
  network: unreliable,
  settings: { clients: 2 },
  run: askMinority,
});

const abandoned = defineTest<Cluster, number[]>({
  id: 'kv/B/leadership-lost',
  title: 'The leader is deposed while clients wait',
  about:
    'Many operations are in flight when the leader loses contact with the other servers. Clients can ' +
    'still reach the old leader, but it will never be able to answer them. Every operation must complete ' +
    'at the new leader before the partition heals.',
  points: 2,
  servers: 3,
  course: ['TestLeaderPartition4A', 'TestShutdown4A'],
  network: reliable,
  settings: { clients: 2 },
  situations: { 'operations were under way at the leader that was cut off': 'always' },
  avoidable: true,
  plan: (draw) => Array.from({ length: 3 }, () => draw.integer(0, 3)),
  async run(cluster, pauses) {
    for (const pause of pauses) {
      await cluster.run(cluster.client(1), 'an append', appendOnce(cluster));
      const leader = await cluster.waitForLeader();
      const others = cluster.servers.filter((server) => server !== leader);
      const started = [await startConcurrentOperations(cluster, cluster.client(0), 'k0', false)];
      started.push(await startConcurrentOperations(cluster, cluster.client(1), 'k2', false));
      await cluster.sleep(pause / 10);
      cluster.cut([leader], others);
      started.push(await startConcurrentOperations(cluster, cluster.client(0), 'k2', false));
      if (started.some((task) => !cluster.hasEnded(task))) {
        cluster.reached('operations were under way at the leader that was cut off');
      }
      await cluster.ended(started, SETTLE_MS, 'a majority of the servers was reachable');
      cluster.network.heal();
      await cluster.sleep(ELECTION_MS);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(3));
  },
});

const deposed = defineTest<Cluster>({
  id: 'kv/B/deposed-leader',
  title: 'A deposed leader comes back',
  about:
    'A partitioned leader accepts commands that will never commit, while a new leader commits others at ' +
    'the same indexes. When the old leader returns, it must not report its lost commands as applied. It ' +
    'must not serve stale reads either.',
  points: 2,
  servers: 5,
  network: reliable,
  settings: { clients: 3 },
  async run(cluster) {
    for (let round = 0; round < 4; round++) {
      await cluster.run(cluster.client(2), 'an append', appendOnce(cluster));
      const leader = await cluster.waitForLeader();
      const others = cluster.servers.filter((server) => server !== leader);
      // One client reaches only the old leader. The others reach every server except the old leader.
      cluster.cut([leader, cluster.client(0)], [...others]);
      cluster.cut([cluster.client(1), cluster.client(2)], [leader]);
      const stuck = await startConcurrentOperations(cluster, cluster.client(0), 'k2', true);
      await cluster.sleep(ELECTION_MS * 0.6);
      await cluster.waitForLeader(others);
      const started = await startConcurrentOperations(cluster, cluster.client(1), 'k4', false);
      await cluster.ended([started], SETTLE_MS, 'a majority of the servers was reachable');
      await cluster.run(cluster.client(2), 'another append', appendOnce(cluster));
      // The old leader may not know yet that it has been deposed.
      const late = await cluster.begin(cluster.client(0), 'a late look', readAll(5));
      await cluster.sleep(20);
      cluster.network.heal();
      await cluster.ended([stuck, late], SETTLE_MS, 'the network had healed');
    }
    await cluster.run(cluster.client(1), 'a last look', readAll(5));
  },
});

const LEADS_AGAIN = 'the deposed leader led again';

const again = defineTest<Cluster>({
  id: 'kv/B/leads-again',
  title: 'A deposed leader is re-elected',
  about:
    'A client can reach only the leader. The leader is cut off from the other servers and accepts many ' +
    'operations, which a new leader later overwrites. Then the first server is re-elected. The client ' +
    'retries its operations, and this time they must be applied.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { clients: 2 },
  situations: { [LEADS_AGAIN]: 'always' },
  avoidable: true,
  async run(cluster) {
    const [faithful, other] = [cluster.client(0), cluster.client(1)];
    await cluster.run(other, 'an append', appendOnce(cluster));
    const leader = await cluster.waitForLeader();
    const others = cluster.servers.filter((server) => server !== leader);
    cluster.cut([leader, faithful], others);
    cluster.cut([other], [leader]);
    const stuck = await startConcurrentOperations(cluster, faithful, 'k2', false);
    await cluster.sleep(ELECTION_MS / 2);
    await cluster.waitForLeader(others);
    await cluster.run(other, 'appends', async (client) => {
      const clerk = client.makeClerk();
      for (let i = 0; i < CONCURRENT_APPENDS; i++) await clerk.append('k4', cluster.token());
    });
    cluster.network.heal();
    cluster.cut([faithful], others);
    await cluster.sleep(ELECTION_MS / 2);
    if (!(await bringToLead(cluster, leader))) return;
    cluster.reached(LEADS_AGAIN);
    await cluster.ended([stuck], SETTLE_MS, say('leads again', { leader }));
    cluster.network.heal();
    await cluster.run(other, 'a last look', readAll(5));
  },
});

/** Tests of operations in flight during a leader change. */
export const leaderChanges = [failure, minority, abandoned, deposed, again];
