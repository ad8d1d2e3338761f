import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import {
  commit,
  holdPromises,
  playEach,
  retentiveDisk,
  SETTLE_MS,
  STAGED,
  stallDisk,
  standBy,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

const SITUATION = 'a server made a promise, and restarted at once';

/**
 * In `stored-promise`, the voter keeps getting heartbeats. A design that ignores candidates while it has a leader
 * makes no promise there, so it can't lose one. Here the voter has forgotten its leader.
 */
export const keptPromise = defineTest<Cluster>({
  ...STAGED,
  id: 'kept-promise',
  title: 'A promise survives a restart',
  about:
    'While the leader is paused, a server with a slow disk replies to a candidate in phase 1, and restarts ' +
    'at once. The leader resumes and sends it a command. The server must reject that command, because the ' +
    'candidate relies on its reply. So the reply has to wait for the write.',
  points: 0,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play]),
});

async function play(cluster: Cluster, [old, candidate, voter]: Roles): Promise<void> {
  const { network, world } = cluster;
  // A leader that kept running could step down, or get stuck in a call to the voter.
  world.pause(old);
  await cluster.sleep(SETTLE_MS);
  await standBy(cluster, voter);
  stallDisk(cluster, voter, SETTLE_MS / 2);
  const promises = await holdPromises(cluster, candidate, [voter]);
  if (promises.length > 0) cluster.reached(SITUATION);
  await standBy(cluster, voter);
  world.useDisk(voter, retentiveDisk());

  network.partition([old, voter]);
  world.resume(old);
  await commit(cluster, old, 'after the promise', MAX_HEARTBEAT_MS);

  network.partition([candidate, voter]);
  for (const deliver of promises) deliver();
  await waitAtMost(cluster, () => cluster.claimants().includes(candidate), MAX_HEARTBEAT_MS);
  await commit(cluster, candidate, 'in its place');
}
