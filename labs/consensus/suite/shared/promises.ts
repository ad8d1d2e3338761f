import type { NodeId } from '@lockstep/api';
import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_HEARTBEAT_MS, MAX_TIMEOUT_MS, MIN_CALL_TIMEOUT_MS } from '@lockstep/lab-raft/limits';
import { lossyDisk } from '@lockstep/lab-raft/steps';
import { waitShortly } from '@lockstep/lab-raft/wait-shortly';
import { promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { reliable } from './networks.ts';

/* A reply of phase 1 is delayed while the other servers move on. */

const DELAYED = 'a reply to a server that tried to lead was delayed';
/** For each round, how many replies are on time. Some designs ask around before they ask for a promise. */
const PROMPT_REPLIES = [0, 1, 0, 1];

/** In `stale-replies`, phase 2 can't succeed, which hides a late reply of phase 1. */
export const latePromise = defineTest<Cluster>({
  id: 'late-promise',
  title: 'A promise arrives after another server has won',
  about:
    'A server tries to lead, but a reply of phase 1 is delayed. The server tries again, while the others ' +
    'choose a leader without it. Then the network heals, and the old reply arrives. It must not start ' +
    'phase 2 of the new ballot or epoch.',
  points: 1,
  servers: 3,
  network: reliable,
  situations: { [DELAYED]: 'always' },
  avoidable: true,
  async run(cluster) {
    for (const promptReplies of PROMPT_REPLIES) {
      const leader = await cluster.checkOneLeader();
      const candidate = cluster.after(leader, 1);
      const release = await delayPromise(cluster, candidate, leader, promptReplies);
      const term = cluster.termOf(candidate);
      const isLater = (node: NodeId): boolean => cluster.termOf(node) > term;
      await waitShortly(
        cluster,
        () => isLater(candidate) && cluster.claimants().some(isLater),
        MIN_CALL_TIMEOUT_MS,
      );
      await release();
    }
    await cluster.checkOneLeader();
  },
});

export const storedPromise = defineTest<Cluster, unknown>({
  ...latePromise,
  id: 'stored-promise',
  title: 'A server persists its promise before it replies',
  about:
    'A server with a slow disk replies in phase 1, and crashes at once. After its restart, the old leader ' +
    'sends it a command. If the server has lost its promise, it helps to commit that command, and the new ' +
    'leader never learns of it.',
  async run(cluster) {
    for (const promptReplies of PROMPT_REPLIES) {
      await cluster.agree('before');
      const leader = await cluster.checkOneLeader();
      const [candidate, voter] = [cluster.after(leader, 1), cluster.after(leader, 2)];
      cluster.world.useDisk(voter, lossyDisk());
      const release = await delayPromise(cluster, candidate, voter, promptReplies);
      cluster.crash(voter);
      cluster.world.useDisk(voter, promptDisk());
      cluster.restart(voter);
      await waitShortly(cluster, () => cluster.world.driver(voter) !== undefined, MAX_HEARTBEAT_MS);
      const started = await cluster.start(leader, 'after the promise');
      if (started !== undefined)
        await waitShortly(cluster, () => cluster.appliedBy(started.index).length > 0, MAX_HEARTBEAT_MS);
      await release();
    }
    await cluster.agree('last');
  },
});

/**
 * Makes `candidate` time out, lets it reach only `voter`, and holds back one reply. From then on, the candidate is cut
 * off. Returns a function that heals the network, delivers the reply, and lets the servers settle.
 */
async function delayPromise(
  cluster: Cluster,
  candidate: NodeId,
  voter: NodeId,
  promptReplies: number,
): Promise<() => Promise<void>> {
  let replies = 0;
  let deliver: (() => void) | undefined;
  cluster.world.watch((arrival) => {
    const { type, from, node } = arrival;
    const isOpen = deliver === undefined;
    if (type === 'request') {
      if (node === candidate || (from === candidate && !(isOpen && node === voter))) arrival.hold();
    } else if (isOpen && node === candidate && from === voter && replies++ === promptReplies)
      deliver = arrival.hold();
  });
  if (await waitShortly(cluster, () => deliver !== undefined, 2 * MAX_TIMEOUT_MS)) cluster.reached(DELAYED);
  return async () => {
    cluster.world.watch(undefined);
    deliver?.();
    await cluster.sleep(MAX_TIMEOUT_MS);
  };
}
