import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import {
  campaign,
  continueWith,
  playEach,
  regroup,
  SETTLE_MS,
  STAGED,
  stallDisk,
  standBy,
  vary,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

/** How many writes the voter finishes, and whether the candidate is the server that has the command. */
const VARIATIONS = [
  { writes: 2, isHolderLeading: true },
  { writes: 3, isHolderLeading: true },
  { writes: 2, isHolderLeading: false },
];
const SITUATION = 'two servers crashed between the writes of a takeover';

/** Each write of a takeover must leave a state from which any majority can continue. */
export const cutTakeover = defineTest<Cluster>({
  ...STAGED,
  id: 'cut-takeover',
  title: 'The power fails in the middle of a takeover',
  about:
    'Two servers run phases 1 and 2, and only one of them has the last committed command. The other has ' +
    'uncommitted commands in its place. Both crash right after a write, and each round picks a different ' +
    "one. The command must survive. So write what belongs together in one batch, and don't delete a " +
    'command before you have its replacement.',
  points: 0.5,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [...vary(play, VARIATIONS), leaveTerm]),
});

/** A voter crashes as it leaves a term. Then a server that missed this term tries to lead it. */
async function leaveTerm(cluster: Cluster, [leader, voter, absent]: Roles): Promise<void> {
  await continueWith(cluster, leader, voter);
  await standBy(cluster, leader, voter);
  cluster.world.crashAfterEffects(voter, 1);
  await campaign(cluster, leader, () => !cluster.world.isUp(voter));
  await continueWith(cluster, absent, voter);
}

async function play(
  cluster: Cluster,
  [behind, old, holder]: Roles,
  { writes, isHolderLeading }: (typeof VARIATIONS)[number],
): Promise<void> {
  const { world } = cluster;
  const [candidate, voter] = isHolderLeading ? [holder, behind] : [behind, holder];
  cluster.disconnect(behind);
  for (const operation of ['x', 'y', 'z']) await cluster.start(behind, operation);
  await cluster.sleep(SETTLE_MS);
  await continueWith(cluster, old, holder);
  await regroup(cluster, candidate, voter);
  stallDisk(cluster, voter, 1);
  stallDisk(cluster, candidate, SETTLE_MS / 2);
  let left = writes;
  world.watch((arrival) => {
    if (arrival.type !== 'disk' || arrival.node !== voter || --left !== 0) return;
    cluster.reached(SITUATION);
    void arrival.handled().then(() => cluster.crash(candidate, voter));
  });
  await campaign(cluster, candidate, () => left < writes);
  await waitAtMost(cluster, () => !world.isUp(voter) || cluster.claimants().length > 0, MAX_HEARTBEAT_MS);
  await continueWith(cluster, behind, isHolderLeading ? old : holder);
}
