import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { show } from '../../src/commands.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../../src/service.ts';
import { waitedSince } from '../../src/timeouts.ts';
import { broken } from '../../src/words.ts';
import { awaitLead, HASTY, PATIENT, reboot, recover } from '../shared/faults.ts';
import { ATTEMPT_MS } from '../shared/limits.ts';
import { losingLarge, reliable } from '../shared/networks.ts';
import { PADDING } from '../shared/snapshots.ts';
import { AWAY_MS } from '../shared/timing.ts';

const TRYING_MS = 700;
/** How long a lost call takes to fail. By then, the caller is the leader of a later term. */
const HANGING_MS = 1500;
/** By this time the leader has found out what the follower lacks, and has sent it. */
const SENT_MS = 250;
/** Slow enough for the next leader's heartbeat to arrive during the write. */
const WRITE_MS = 300;

interface Absence {
  /** The number of commands that the follower misses. */
  readonly missed: number;
  /** Requests above this size are dropped for a while. They carry entries or a snapshot. */
  readonly bytes: number;
  /** The number of commands started while requests are dropped. */
  readonly meanwhile: number;
}

const ABSENCES: readonly Absence[] = [
  // Too few entries for a snapshot.
  { missed: 3, bytes: 300, meanwhile: 3 },
  { missed: 4 * SNAPSHOT_INTERVAL, bytes: 1500, meanwhile: SNAPSHOT_INTERVAL + 5 },
];

const LED_AGAIN = 'a server led again, and what it had sent in its earlier term had got lost';

export const sentAgain = defineTest<Cluster>({
  id: 'raft/E/sent-again',
  title: 'Retries are consistent',
  about:
    'A follower misses commands, and the entries or snapshots sent to it are lost for 700 ms. Meanwhile ' +
    'the leader accepts more commands and takes new snapshots. Each time the leader retries, the index ' +
    'and term in its request must match the entries or snapshot that it sends (Raft §5.3, §7). Next, a ' +
    'disconnected leader learns of a higher term while it is writing to disk. It must not act as the ' +
    'leader of the new term (§5.1, §5.2). Finally, a leader is deposed while a message is in flight, and ' +
    'is then re-elected. The old call must not block replication in the new term.',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: {
    'the log had grown when a lost message was sent again': 'always',
    'a server that had led heard of a later term while its disk was writing': 'always',
    [LED_AGAIN]: 'always',
  },
  avoidable: true,
  async run(cluster) {
    for (const absence of ABSENCES) {
      await cluster.agree(`before ${absence.missed}`, cluster.size, { retry: true });
      const term = await missAndTry(cluster, absence);
      cluster.network.use(reliable());
      await agreeAtOnce(cluster, `after ${absence.missed}`, term);
    }
    await succeedWhileWriting(cluster);
    recover(cluster);
    for (const absence of ABSENCES) {
      await cluster.agree(`before leading again, ${absence.missed}`, cluster.size, { retry: true });
      await leadAgainWhileSending(cluster, absence);
      recover(cluster);
    }
    await cluster.agree('last', cluster.size, { retry: true });
  },
});

/**
 * The first attempt must succeed if `term` has lasted. With rare heartbeats, losing the large requests may have caused
 * an election, and the new leader may need another command.
 */
async function agreeAtOnce(cluster: Cluster, operation: string, term: number): Promise<void> {
  const from = cluster.world.now;
  await cluster.agree(operation, cluster.size, { retry: true });
  if (cluster.world.now - from <= ATTEMPT_MS || cluster.servers.some((node) => cluster.termOf(node) > term))
    return;
  const values = { ...waitedSince(cluster, from), command: show(operation), limit: ATTEMPT_MS };
  const lead = { kind: 'stall', sinceMs: from };
  cluster.world.fail(broken('agreement/slow commit', values, { kind: 'liveness', lead }));
}

/** Returns the term of the leader that retried. */
async function missAndTry(cluster: Cluster, { missed, bytes, meanwhile }: Absence): Promise<number> {
  const leader = await cluster.checkOneLeader();
  const term = cluster.termOf(leader);
  const follower = cluster.after(leader, 1);
  cluster.disconnect(follower);
  for (let i = 0; i < missed; i++) await startPadded(cluster, leader);
  await cluster.sleep(AWAY_MS);
  cluster.network.use(losingLarge(follower, bytes));
  cluster.connect(follower);
  let hasGrown = false;
  for (let i = 0; i < meanwhile; i++) {
    await cluster.sleep(TRYING_MS / meanwhile);
    if ((await startPadded(cluster, leader)) !== undefined) hasGrown = true;
  }
  if (hasGrown) cluster.reached('the log had grown when a lost message was sent again');
  return term;
}

/** In the end only two servers are left, so the leader needs the follower that was behind. */
async function leadAgainWhileSending(cluster: Cluster, { missed, bytes }: Absence): Promise<void> {
  const { world, network } = cluster;
  const leader = await cluster.checkOneLeader();
  const [behind, successor] = [cluster.after(leader, 1), cluster.after(leader, 2)];
  cluster.crash(behind);
  for (let i = 0; i < missed; i++) await startPadded(cluster, leader);
  await cluster.sleep(AWAY_MS);
  network.use(losingLarge(behind, bytes, HANGING_MS));
  reboot(cluster, PATIENT, behind);
  await cluster.sleep(SENT_MS);
  cluster.disconnect(leader);
  reboot(cluster, HASTY, successor);
  await awaitLead(cluster, successor);
  world.bendClock(leader, { rate: HASTY });
  cluster.connect(leader);
  await cluster.checkTerms();
  cluster.crash(successor);
  if (!(await awaitLead(cluster, leader))) return;
  cluster.reached(LED_AGAIN);
  world.bendClock(leader, { rate: 1 });
  network.use(reliable());
  await cluster.agree('with the one that was behind', cluster.size - 1, { retry: true });
}

async function succeedWhileWriting(cluster: Cluster): Promise<void> {
  const { world } = cluster;
  const old = await cluster.checkOneLeader();
  const [successor, other] = [cluster.after(old, 1), cluster.after(old, 2)];
  cluster.disconnect(old);
  reboot(cluster, PATIENT, other);
  reboot(cluster, HASTY, successor);
  await awaitLead(cluster, successor);
  await cluster.agree('of the successor', 2, { retry: true });
  world.useDisk(old, disk({ writeMs: [WRITE_MS, WRITE_MS] }));
  const from = world.now;
  const started = await cluster.start(old, 'written slowly');
  cluster.connect(old);
  await cluster.sleep(ELECTION_MS / 2);
  const deposed = started === undefined ? undefined : world.driver(old)?.leftTerm(started.term);
  if (deposed !== undefined && deposed.atMs < from + WRITE_MS)
    cluster.reached('a server that had led heard of a later term while its disk was writing');
}

function startPadded(cluster: Cluster, leader: NodeId): Promise<unknown> {
  return cluster.start(leader, 'x'.repeat(PADDING));
}
