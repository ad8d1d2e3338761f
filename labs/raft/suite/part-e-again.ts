import type { NodeId } from '@lockstep/api';
import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../src/service.ts';
import { awaitLead, HASTY, PATIENT, reboot, recover } from './faults.ts';
import { losingLarge, reliable } from './networks.ts';

const PADDING = 60;
/** Less than any election timeout: the follower must not stand for election meanwhile. */
const AWAY_MS = 40;
const TRYING_MS = 700;
/** So long a lost message is under way for who has sent it: it is of another leadership by then. */
const HANGING_MS = 1500;
/** By then the leader knows what the follower lacks, and has sent it. */
const SENT_MS = 250;
/** A heartbeat of the next leader comes while the old one writes. */
const WRITE_MS = 300;

interface Absence {
  /** The commands that the follower misses. */
  readonly missed: number;
  /** Requests of more bytes get lost for a while: those with entries, or those with a snapshot. */
  readonly bytes: number;
  /** Commands that are started meanwhile, one after the other. */
  readonly meanwhile: number;
}

const ABSENCES: readonly Absence[] = [
  // So few that no snapshot comes to the rescue.
  { missed: 3, bytes: 300, meanwhile: 3 },
  { missed: 4 * SNAPSHOT_INTERVAL, bytes: 1500, meanwhile: SNAPSHOT_INTERVAL + 5 },
];

const LED_AGAIN = 'a server led again, and what it had sent in its earlier term had got lost';

const sentAgain = defineTest<Cluster>({
  id: 'raft/E/sent-again',
  title: 'What is sent again is what was meant',
  about:
    'A follower misses commands, so few that it is sent entries, or so many that it is sent a snapshot. Each such ' +
    'message gets lost for 700 ms, while the leader takes more commands, and newer snapshots. Whatever it sends ' +
    'again bears the index and the term of what is in it: of the first attempt, or of now, and never some of both ' +
    '(Raft §5.3, §7). Then a leader that was cut off writes a command, and hears of its successor before that is ' +
    'done: it leads no other term than the one in which it was elected (§5.1, §5.2). At last a leader is replaced ' +
    'while such a message is under way, and leads again: what it waited for in its earlier term keeps nothing from ' +
    'the follower in this one.',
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
      await missAndTry(cluster, absence);
      cluster.network.use(reliable());
      await cluster.agree(`after ${absence.missed}`, cluster.size, { retry: false });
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

async function missAndTry(cluster: Cluster, { missed, bytes, meanwhile }: Absence): Promise<void> {
  const leader = await cluster.checkOneLeader();
  const follower = cluster.after(leader, 1);
  cluster.disconnect(follower);
  for (let i = 0; i < missed; i++) await startPadded(cluster, leader);
  await cluster.sleep(AWAY_MS);
  cluster.network.use(losingLarge(follower, bytes));
  cluster.connect(follower);
  for (let i = 0; i < meanwhile; i++) {
    await cluster.sleep(TRYING_MS / meanwhile);
    await startPadded(cluster, leader);
  }
  cluster.reached('the log had grown when a lost message was sent again');
}

/** The one that was behind is needed in the end: there are two servers left. */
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
  await cluster.start(old, 'written slowly');
  cluster.connect(old);
  cluster.reached('a server that had led heard of a later term while its disk was writing');
  await cluster.sleep(ELECTION_MS / 2);
}

function startPadded(cluster: Cluster, leader: NodeId): Promise<unknown> {
  return cluster.start(leader, 'x'.repeat(PADDING));
}

export const repetitions = [sentAgain];
