import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import {
  commit,
  continueWith,
  elect,
  holdPromises,
  playEach,
  SETTLE_MS,
  STAGED,
  stallDisk,
  standBy,
  vary,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

/** A write outlasts the round trips of a takeover. */
const WRITE_MS = 30;
const SITUATION = 'a server tried to lead again after it had stored commands alone';

/** Unlike in `adopted-copy`, the first leader doesn't restart before it leads again. */
export const formerLeader = defineTest<Cluster>({
  ...STAGED,
  id: 'former-leader',
  title: 'A former leader forgets what it had stored',
  about:
    'A disconnected leader stores three commands, while a rival takes over. Then the first server tries ' +
    'to lead again. It must not count its earlier writes toward a majority of the new ballot or epoch. If ' +
    'its log has been repaired meanwhile, it must not rely on the old length either.',
  points: 0.5,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, vary(play, [false, true])),
});

async function play(cluster: Cluster, [leader, rival, voter]: Roles, isRepaired: boolean): Promise<void> {
  const { network } = cluster;
  network.partition([rival, voter]);
  for (const operation of ['x', 'y', 'z']) await cluster.start(leader, operation);
  await standBy(cluster, voter);
  await elect(cluster, rival);
  network.partition(isRepaired ? cluster.servers : [leader, voter]);
  await waitAtMost(cluster, () => cluster.termOf(leader) >= cluster.termOf(rival), MAX_HEARTBEAT_MS);
  await cluster.sleep(SETTLE_MS);
  if (isRepaired) network.partition([rival, voter]);
  await commit(cluster, rival, 'rival', SETTLE_MS);
  cluster.crash(rival);

  await standBy(cluster, voter);
  const promises = await holdPromises(cluster, leader, [voter]);
  if (promises.length > 0) cluster.reached(SITUATION);
  stallDisk(cluster, leader, WRITE_MS);
  for (const deliver of promises) deliver();
  await waitAtMost(cluster, () => cluster.claimants().includes(leader), MAX_HEARTBEAT_MS);
  await commit(cluster, leader, 'again', WRITE_MS / 2);
  await continueWith(cluster, rival, leader);
}
