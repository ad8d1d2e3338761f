import type { KvClerk, NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { again, readAll } from '../../src/load.ts';
import type { KvSettings } from '../../src/settings.ts';
import { ELECTION_MS } from '../shared/choices.ts';
import { bringToLead, nextRaftMessage, succession } from '../shared/leaders.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { PinnedReader, KEY } from '../shared/reads.ts';

const ROUNDS = 3;
const READERS = 5;
/** Disk writes on the next leader are slow, so it learns late what is committed. */
const SLUGGISH_MS = [120, 160] as const;
const LEARNT_LATE = 'a put was answered that the next leader did not know to be committed';

/**
 * Waits for the leader to answer a put, and then drops its messages before it can announce the commit. Returns
 * whether it answered.
 */
async function silence(cluster: Cluster, put: Task, leader: NodeId, successor: NodeId): Promise<boolean> {
  const started = await cluster.begin(cluster.client(0), 'a put', put);
  await nextRaftMessage(cluster, successor);
  for (const server of cluster.servers) if (server !== leader) cluster.network.block(leader, server);
  await cluster.sleep(5);
  const isAnswered = cluster.hasEnded(started);
  cluster.network.disconnect(leader);
  return isAnswered;
}

/** Uses one clerk for all rounds, because a new clerk may send other requests before its put. */
function putsOfOneClerk(cluster: Cluster): Task {
  let clerk: KvClerk | undefined;
  return async (client) => {
    clerk ??= client.makeClerk();
    await clerk.put(KEY, cluster.token());
  };
}

/** Sends reads to a new leader with a slow disk, right after the old leader has answered a put. */
async function succeed(cluster: Cluster, put: Task, place: number): Promise<void> {
  await cluster.run(cluster.client(0), 'a first put', put);
  const { leader, successor, restore } = await succession(cluster, place);
  const isAnswered = await silence(cluster, put, leader, successor);
  if (isAnswered) cluster.reached(LEARNT_LATE);
  cluster.world.useDisk(successor, disk({ writeMs: SLUGGISH_MS }));
  const reading = again((clerk) => clerk.get(KEY), { width: READERS, restMs: 10 });
  const reads = await cluster.begin(cluster.client(1), 'reads', reading);
  await cluster.sleep(ELECTION_MS);
  await cluster.stop();
  cluster.world.useDisk(successor, disk());
  restore();
  cluster.network.heal();
  await cluster.ended([reads], SETTLE_MS, 'a majority of the servers was reachable');
}

/** Tests a new leader whose slow disk delays its first commit. */
function successorTest({
  reads,
  ...rest
}: Pick<Test<Cluster>, 'id' | 'title' | 'about' | 'points'> & {
  readonly reads: Pick<KvSettings, 'reads' | 'clockDriftBound'>;
}): Test<Cluster> {
  return defineTest<Cluster, number[]>({
    ...rest,
    servers: 3,
    network: reliable,
    settings: { clients: 2, ...reads },
    situations: { [LEARNT_LATE]: { atLeast: 8, of: 10 } },
    avoidable: true,
    plan: (draw) => Array.from({ length: ROUNDS }, () => draw.integer(1, 2)),
    async run(cluster, places) {
      const put = putsOfOneClerk(cluster);
      for (const place of places) await succeed(cluster, put, place);
      await cluster.run(cluster.client(0), 'a last look', readAll(1), 2 * SETTLE_MS);
    },
  });
}

const successors = [
  successorTest({
    id: 'kv/D/new-leader',
    title: "A new leader doesn't know the commit index yet",
    about:
      'The leader answers a put and is disconnected before it can announce the commit. The new leader has ' +
      "the entry, but doesn't know that it is committed. It must not serve reads until it has committed an " +
      'entry from its own term (Raft dissertation §6.4).',
    points: 0.5,
    reads: { reads: 'index' },
  }),
  successorTest({
    id: 'kv/D/lease-new-leader',
    title: "A new leader with a lease doesn't know the commit index yet",
    about:
      "Like kv/D/new-leader, but with leases. A lease rules out other leaders, but it doesn't mean that " +
      'this leader is up to date. It must not serve reads until it has committed an entry from its own ' +
      'term.',
    points: 0.5,
    reads: { reads: 'lease', clockDriftBound: 0.01 },
  }),
];

/** Shorter than a partitioned leader takes to step down. */
const LATE_READ_MS = 100;

/**
 * Partitions a leader from the other servers, but not from the clients. One client's put has to complete at the next
 * leader. The other client reaches only the old leader, and must not get a stale read.
 */
async function loseLeadership(cluster: Cluster, leader: NodeId, put: Task): Promise<void> {
  const [writer, reader] = [cluster.client(0), cluster.client(1)];
  const others = cluster.servers.filter((server) => server !== leader);
  const faithful = new PinnedReader();
  await cluster.run(writer, 'a put at the leader', put);
  await cluster.run(reader, 'a read at the leader', faithful.once);
  cluster.cut([leader, reader], others);
  const started = await cluster.begin(writer, 'a put that it cannot do', put);
  await cluster.ended(
    [started],
    SETTLE_MS,
    'the client could reach the other servers, which were a majority',
  );
  const late = await cluster.begin(reader, 'a read at the old leader', faithful.once);
  await cluster.sleep(LATE_READ_MS);
  cluster.network.heal();
  await cluster.ended([late], SETTLE_MS, 'the network had healed');
}

const LED_BEFORE = 'the next leader had led before';

const secondTerm = defineTest<Cluster, number>({
  id: 'kv/D/leads-again',
  title: "A re-elected leader doesn't know the commit index either",
  about:
    'A server commits entries as leader and is replaced. Its successor answers a put and is disconnected ' +
    'before it can announce the commit. The first server is re-elected, and must not serve reads until ' +
    'it has committed an entry from its new term (Raft dissertation §6.4). Finally, that server is cut ' +
    'off from the others while it is still the leader. Clients must move on to the next leader, and ' +
    'confirmations from an earlier term must not count for new reads.',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { clients: 2, reads: 'index' },
  situations: { [LED_BEFORE]: { atLeast: 8, of: 10 } },
  avoidable: true,
  plan: (draw) => draw.integer(1, 2),
  async run(cluster, place) {
    const put = putsOfOneClerk(cluster);
    await cluster.run(cluster.client(0), 'a put', put);
    await cluster.run(cluster.client(1), 'a read', readAll(1));
    const first = await cluster.waitForLeader();
    const second = cluster.at(cluster.servers.indexOf(first) + place);
    if (!(await bringToLead(cluster, second))) return;
    await cluster.sleep(ELECTION_MS / 2);
    const leader = await cluster.waitForLeader();
    if (leader !== first) cluster.reached(LED_BEFORE);
    await succeed(cluster, put, cluster.servers.indexOf(first) + 3 - cluster.servers.indexOf(leader));
    const leadsOnceMore = (await bringToLead(cluster, second)) && (await bringToLead(cluster, first));
    if (leadsOnceMore) await loseLeadership(cluster, first, put);
    await cluster.run(cluster.client(0), 'a last look', readAll(1), 2 * SETTLE_MS);
  },
});

/** Tests of reads at a leader that doesn't know the commit index yet. */
export const newLeader = [...successors, secondTerm];
