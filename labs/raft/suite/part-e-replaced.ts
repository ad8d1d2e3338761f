import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../src/service.ts';
import { awaitLead, PATIENT, reboot, recover } from './faults.ts';
import { reliable } from './networks.ts';
import { committedAt, goOnWithout, slow } from './part-e-durability.ts';

/*
 * Logs whose end was replaced: what a server remembers of the old end, and what it keeps of it, must go with it.
 */

/** More than the bound on Raft's state lets a server keep for those that are away. */
const MISSED = 40;
const PADDING = 60;
/** How far the old leader's own entries reach beyond the snapshot that it is sent. */
const BEYOND = [0, 3];

const conflictingSnapshot = defineTest<Cluster>({
  id: 'raft/E/conflicting-snapshot',
  title: 'A snapshot that ends at an entry of another term',
  about:
    'A leader is cut off and takes commands alone, while the others agree on forty others and drop them behind a ' +
    'snapshot. Its last index is one at which the old leader has an entry of its own, of another term: what counts ' +
    'from then on is the term of the snapshot, or everything that follows is refused (Raft §7; Figure 13, receiver ' +
    'rules 6 and 7).',
  points: 0.5,
  servers: 3,
  network: reliable,
  settings: { snapshots: true },
  situations: { 'a server was sent a snapshot that ends where it had an entry of its own': 'always' },
  async run(cluster) {
    for (const beyond of BEYOND) {
      const first = await cluster.agree(`before ${beyond}`, cluster.size, { retry: true });
      const old = await cluster.checkOneLeader();
      const end = lastBeforeSnapshot(first + MISSED);
      cluster.disconnect(old);
      await startUpTo(cluster, old, end + beyond);
      const installed = installedAt(cluster, old);
      await agreeUpTo(cluster, end + 1);
      cluster.connect(old);
      await cluster.agree(`after ${beyond}`, cluster.size, { retry: true });
      if (installedAt(cluster, old) > installed)
        cluster.reached('a server was sent a snapshot that ends where it had an entry of its own');
    }
  },
});

/** The first index from `index` on behind which the service takes a snapshot. */
function lastBeforeSnapshot(index: number): number {
  return Math.ceil((index + 1) / SNAPSHOT_INTERVAL) * SNAPSHOT_INTERVAL - 1;
}

function installedAt(cluster: Cluster, node: NodeId): number {
  return cluster.world.driver(node)?.service.installed ?? 0;
}

/** Has a leader take commands, one behind the other, until one is at `index`. */
async function startUpTo(cluster: Cluster, leader: NodeId, index: number): Promise<void> {
  for (;;) {
    const started = await cluster.start(leader, 'x'.repeat(PADDING));
    if (started === undefined || started.index >= index) return;
  }
}

/** Two servers agree on commands up to `index`, and perhaps on a few more. */
async function agreeUpTo(cluster: Cluster, index: number): Promise<void> {
  await cluster.agree('the others', 2, { retry: true });
  await startUpTo(cluster, await cluster.checkOneLeader(), index - 1);
  await cluster.agree('end', 2, { retry: true });
}

const ALONE = 10;
/** Commands that a server misses, fewer than those that it has lost before. */
const BEHIND = 3;
/** Long enough for an entry to reach others and their disks, and less than any election timeout. */
const STORED_MS = 30;

const replacedEnd = defineTest<Cluster>({
  id: 'raft/E/replaced-end',
  title: 'Nothing remembers the end of a log that was replaced',
  about:
    'A leader takes ten commands alone, and has them replaced by two. Then it misses three that the others agree ' +
    'on, and asks for votes: its log is as long as it is now, not as it was once (Raft §5.4.1). The same again, and ' +
    'it leads, on a slow disk, with one follower: its own copy of a new command counts once that one is on disk, ' +
    'though it has had another entry there (§5.3). In that moment it crashes, and the follower is cut off.',
  points: 0.5,
  servers: 3,
  network: reliable,
  situations: { 'a server whose log had become shorter asked for votes, and led': 'always' },
  avoidable: true,
  async run(cluster) {
    await askWithShorterLog(cluster, await replaceEnd(cluster, 'asks'));
    recover(cluster);
    await leadWithShorterLog(cluster, await replaceEnd(cluster, 'leads'));
  },
});

/** Has a leader take commands alone, and the others replace them; gives that server, which has not restarted. */
async function replaceEnd(cluster: Cluster, what: string): Promise<NodeId> {
  await cluster.agree(`before it ${what}`, cluster.size, { retry: true });
  const server = await cluster.checkOneLeader();
  cluster.disconnect(server);
  for (let i = 0; i < ALONE; i++) await cluster.start(server, `alone ${i}`);
  await cluster.sleep(STORED_MS);
  await cluster.agree('the others', 2, { retry: true });
  cluster.connect(server);
  await cluster.agree('all', cluster.size, { retry: true });
  return server;
}

async function askWithShorterLog(cluster: Cluster, server: NodeId): Promise<void> {
  const others = cluster.servers.filter((node) => node !== server);
  const leader = await cluster.checkOneLeader();
  cluster.disconnect(server);
  for (let i = 0; i < BEHIND; i++) await cluster.start(leader, `missed ${i}`);
  await cluster.sleep(STORED_MS);
  reboot(cluster, PATIENT, ...others);
  cluster.connect(server);
  await cluster.sleep(ELECTION_MS);
  // One that leads without those commands gives their places to others.
  await cluster.start(server, 'in their place');
  reboot(cluster, 1, ...others);
}

async function leadWithShorterLog(cluster: Cluster, server: NodeId): Promise<void> {
  const [near, far] = [cluster.after(server, 1), cluster.after(server, 2)];
  reboot(cluster, PATIENT, near, far);
  if (await awaitLead(cluster, server))
    cluster.reached('a server whose log had become shorter asked for votes, and led');
  cluster.disconnect(far);
  cluster.world.useDisk(server, slow());
  await committedAt(cluster, server);
  cluster.crash(server);
  cluster.disconnect(near);
  for (const node of [near, far]) cluster.world.bendClock(node, { rate: 1 });
  reboot(cluster, 1, far);
  await goOnWithout(cluster, near, [server, far]);
}

export const replaced = [conflictingSnapshot, replacedEnd];
