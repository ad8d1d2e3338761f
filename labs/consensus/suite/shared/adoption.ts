import type { NodeId } from '@lockstep/api';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import { AGREE_MS, LEADER_MS, MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import { PATIENT, reboot } from '@lockstep/lab-raft/steps';
import { waitShortly } from '@lockstep/lab-raft/wait-shortly';
import { disk, promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from './networks.ts';

/* Figure 8 of the Raft paper, for algorithms whose leaders commit old commands without waiting for a new one. */

const ADOPTED = "a new leader committed an earlier leader's command";
/** Designs differ in how many round trips a takeover needs, so we interrupt it after each of them. */
const REPLIES = [1, 2, 3, Infinity];
/** Enough for a prompt disk to finish all its writes. */
const STORED_MS = 20;
/** A write outlasts a takeover's round trips, and a crash loses it. */
const SLOW = { writeMs: [120, 120], survival: 0 } as const;

export const adopted = defineTest<Cluster>({
  id: 'adopted',
  title: 'An old command is committed by a later leader',
  about:
    'A disconnected leader accepts a command. A rival is disconnected while it takes over, and may accept ' +
    'another command. A third leader may then commit the first command, which must survive when the rival ' +
    'returns. So compare the ballots or epochs in which servers last accepted a command or a history, not ' +
    'those in which the commands were submitted.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { [ADOPTED]: 'always' },
  avoidable: true,
  run: (cluster) => playRounds(cluster, false),
});

export const adoptedCopy = defineTest<Cluster, unknown>({
  ...adopted,
  id: 'adopted-copy',
  title: 'An old command counts only once its new ballot or epoch is durable',
  about:
    'Like B/adopted, but the first leader now has a slow disk, and crashes as soon as its old command is ' +
    "applied. Having that command on disk isn't enough. As a leader or a follower, the server counts toward " +
    'the majority only after it has stored the command or the history with the new ballot or epoch.',
  run: (cluster) => playRounds(cluster, true),
});

async function playRounds(cluster: Cluster, losesWrite: boolean): Promise<void> {
  for (const replies of REPLIES)
    for (const leadsAgain of [true, false]) await playRound(cluster, replies, { leadsAgain, losesWrite });
}

/** What happens to the first leader while its command is adopted. */
interface Fate {
  readonly leadsAgain: boolean;
  readonly losesWrite: boolean;
}

async function playRound(cluster: Cluster, replies: number, { leadsAgain, losesWrite }: Fate): Promise<void> {
  const { world, servers } = cluster;
  await cluster.agree('before');
  const first = await cluster.checkOneLeader();
  cluster.disconnect(first);
  const old = await cluster.start(first, 'old');
  const rival = await interruptTakeover(cluster, replies);
  await cluster.sleep(STORED_MS);
  await cluster.start(rival, 'rival');
  const third = servers.filter((node) => node !== first && node !== rival);

  reboot(cluster, leadsAgain ? 1 : PATIENT, first);
  reboot(cluster, leadsAgain ? PATIENT : 1, ...third);
  if (losesWrite) world.useDisk(first, disk(SLOW));
  const isApplied = (): boolean => old !== undefined && cluster.appliedBy(old.index).length > 0;
  await waitShortly(cluster, () => isApplied() || cluster.claimants().length > 0, LEADER_MS);
  if (await waitShortly(cluster, isApplied, MAX_HEARTBEAT_MS)) cluster.reached(ADOPTED);
  if (!losesWrite) await cluster.sleep(STORED_MS);

  cluster.crash(first, ...third);
  world.useDisk(first, promptDisk());
  reboot(cluster, 1, first);
  const term = cluster.termOf(rival);
  cluster.connect(rival);
  // If the rival accepted a second command, that could outlive its predecessor. Paxos handles this in a later step.
  await waitShortly(cluster, () => cluster.claimants().some((node) => cluster.termOf(node) > term), AGREE_MS);
  await cluster.agree('after');
  reboot(cluster, 1, ...third);
}

/** Disconnects the server that is taking over, once it leads or has handled this many replies. Returns that server. */
async function interruptTakeover(cluster: Cluster, replies: number): Promise<NodeId> {
  let left = replies;
  let rival: NodeId | undefined;
  cluster.world.watch((arrival) => {
    const { type, from, node } = arrival;
    if (type !== 'reply' || from === undefined || !cluster.isConnected(from) || !cluster.isConnected(node))
      return;
    if (--left !== 0) return;
    rival = node;
    void arrival.handled().then(() => cluster.disconnect(node));
  });
  await waitShortly(cluster, () => rival !== undefined || cluster.claimants().length > 0, LEADER_MS);
  cluster.world.watch(undefined);
  if (rival !== undefined) return rival;
  const leader = await cluster.waitForLeader();
  cluster.disconnect(leader);
  return leader;
}
