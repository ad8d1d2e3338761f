import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { ELECTION_MS } from '../src/numbers.ts';
import { SNAPSHOT_INTERVAL } from '../src/service.ts';
import { awaitLead, PATIENT, reboot, recover } from './faults.ts';
import { reliable } from './networks.ts';
import { committedAt, goOnWithout, slow } from './part-e-durability.ts';

/* When the end of a log is replaced, the server must drop everything that it derived from the old entries. */

/** More entries than a server can keep within the bound on Raft's state. */
const MISSED = 40;
const PADDING = 60;
/** How far the old leader's log extends past the snapshot that it receives. */
const BEYOND = [0, 3];

const conflictingSnapshot = defineTest<Cluster>({
  id: 'raft/E/conflicting-snapshot',
  title: 'A snapshot ends at a conflicting entry',
  about:
    'A disconnected leader accepts commands while the others commit forty different ones and take a ' +
    "snapshot. The old leader has an entry at the snapshot's last index, but from a different term. Once " +
    "it installs the snapshot, it must use the snapshot's term for that index. Otherwise it will reject " +
    'every later AppendEntries (Raft §7; Figure 13, receiver rules 6 and 7).',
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

/** The first index, from `index` on, at which the service takes a snapshot. */
function lastBeforeSnapshot(index: number): number {
  return Math.ceil((index + 1) / SNAPSHOT_INTERVAL) * SNAPSHOT_INTERVAL - 1;
}

function installedAt(cluster: Cluster, node: NodeId): number {
  return cluster.world.driver(node)?.service.installed ?? 0;
}

/** Starts commands on a leader until one gets `index`. */
async function startUpTo(cluster: Cluster, leader: NodeId, index: number): Promise<void> {
  for (;;) {
    const started = await cluster.start(leader, 'x'.repeat(PADDING));
    if (started === undefined || started.index >= index) return;
  }
}

/** Commits commands on two servers up to at least `index`. */
async function agreeUpTo(cluster: Cluster, index: number): Promise<void> {
  await cluster.agree('the others', 2, { retry: true });
  await startUpTo(cluster, await cluster.checkOneLeader(), index - 1);
  await cluster.agree('end', 2, { retry: true });
}

const ALONE = 10;
/**
 * The number of commands that the server misses. This is less than the number of entries that were overwritten in its
 * log.
 */
const BEHIND = 3;
/** Long enough for an entry to reach the other disks, and shorter than any election timeout. */
const STORED_MS = 30;

const replacedEnd = defineTest<Cluster>({
  id: 'raft/E/replaced-end',
  title: 'A truncated log leaves no stale state',
  about:
    'A disconnected leader accepts ten commands, which are later replaced by two. The same server then ' +
    'misses three more commands and starts an election. It must report the current length of its log, ' +
    'not the old one (Raft §5.4.1). In a second round, the server is elected and its disk is slow. It ' +
    'commits a command with the help of one follower, and crashes. The server once stored an older entry ' +
    'at the same index, but it must not count itself toward the majority until the new entry is on disk ' +
    '(§5.3).',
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

/** Gives a disconnected leader entries that the others then replace. Returns that server, which has not restarted. */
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
  // If the server was elected without the commands that it missed, this command overwrites them.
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
