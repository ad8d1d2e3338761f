import type { NodeId } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { lossyDisk } from '../shared/disks.ts';
import { awaitLead, PATIENT, reboot, recover } from '../shared/faults.ts';
import { reliable } from '../shared/networks.ts';
import { committedAt, commitWithout } from '../shared/steps.ts';
import { STORED_MS } from '../shared/timing.ts';

const ALONE = 10;
/**
 * The number of commands that the server misses. This is less than the number of entries that were overwritten in its
 * log.
 */
const BEHIND = 3;

export const replacedEnd = defineTest<Cluster>({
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
  cluster.world.useDisk(server, lossyDisk());
  await committedAt(cluster, server);
  cluster.crash(server);
  cluster.disconnect(near);
  for (const node of [near, far]) cluster.world.bendClock(node, { rate: 1 });
  reboot(cluster, 1, far);
  await commitWithout(cluster, near, [server, far]);
}
