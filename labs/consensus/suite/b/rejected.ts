import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import {
  commit,
  elect,
  holdPromises,
  playEach,
  raiseTerm,
  SETTLE_MS,
  STAGED,
  standBy,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

const SITUATION = 'an outdated server got a reply, and then lost contact with its sender';

/** Usually, the server that rejects phase 1 also ends phase 2, which hides the mistake. */
export const rejected = defineTest<Cluster>({
  ...STAGED,
  id: 'rejected',
  title: "A rejection or a late reply doesn't count",
  about:
    'A server that lacks a committed command tries to lead. It gets one reply, from a server in a much ' +
    'higher ballot or epoch. Then it reaches only the third server. If it counts the rejection, it starts ' +
    'phase 2 without the command. In a second round, it gets a promise, but its next replies arrive only ' +
    'after another server has won. It must ignore those too.',
  points: 0.5,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [play, delayHistory]),
});

async function play(cluster: Cluster, [leader, behind, ahead]: Roles): Promise<void> {
  cluster.network.partition([leader, ahead]);
  await commit(cluster, leader, 'kept');
  cluster.network.partition([leader]);
  await raiseTerm(cluster, ahead, cluster.termOf(leader) + 2 * cluster.size);
  await standBy(cluster, leader);

  const replies = await holdPromises(cluster, behind, [ahead]);
  if (replies.length > 0) cluster.reached(SITUATION);
  cluster.network.heal();
  cluster.network.block(behind, ahead);
  for (const deliver of replies) deliver();
  await waitAtMost(cluster, () => cluster.claimants().includes(behind), MAX_HEARTBEAT_MS);
  await commit(cluster, behind, 'in its place');
}

/** Some designs fetch the missing commands after phase 1, so an attempt can also end during that call. */
async function delayHistory(cluster: Cluster, [leader, behind, ahead]: Roles): Promise<void> {
  const { network, world } = cluster;
  network.partition([leader, ahead]);
  await commit(cluster, leader, 'missed');
  await standBy(cluster, leader, ahead);
  const promises = await holdPromises(cluster, behind, [ahead]);
  const replies: (() => void)[] = [];
  // The promise passes the watcher again when it's delivered.
  let arrived = 0;
  world.watch((arrival) => {
    if (arrival.type === 'reply' && arrival.node === behind && ++arrived > promises.length)
      replies.push(arrival.hold());
  });
  for (const deliver of promises) deliver();
  await cluster.sleep(SETTLE_MS);

  network.heal();
  if (await elect(cluster, ahead)) await commit(cluster, ahead, 'newer');
  world.watch(undefined);
  for (const deliver of replies) deliver();
  await cluster.sleep(SETTLE_MS);
  await commit(cluster, behind, 'in its place');
}
