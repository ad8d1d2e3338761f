import type { Cluster } from '@lockstep/lab-raft/cluster';
import { MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import {
  commit,
  continueWith,
  elect,
  playEach,
  raiseTerm,
  regroup,
  SETTLE_MS,
  STAGED,
  stallDisk,
  standBy,
  timeOut,
  vary,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { promptDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';

/** Enough for a takeover and a heartbeat. */
const STALL_MS = 700;
/** The server's role when its write begins, and when it ends. A lone leader's command reaches no follower. */
const VARIATIONS = [
  { before: 'leader', after: 'candidate' },
  { before: 'lone leader', after: 'follower' },
  { before: 'candidate', after: 'follower' },
] as const;
const SITUATION = 'a server entered a later term during its write';

/** A write is an `await` like any other, but it's rarely slow enough for a term to end. */
export const stalledWrite = defineTest<Cluster>({
  ...STAGED,
  id: 'stalled-write',
  title: 'A write finishes after its ballot or epoch is over',
  about:
    'The disk of a leader or a candidate stalls, and another server takes over. When the write finishes, ' +
    'the first server is a follower, or is trying to lead again. It must not continue its old work, so ' +
    'check the ballot or epoch after you wait for the disk.',
  points: 1,
  servers: 3,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [...vary(play, VARIATIONS), voteDuringWrite]),
});

/** A candidate supports a rival during its write. The third server knows nothing of that rival. */
async function voteDuringWrite(cluster: Cluster, [slow, rival, voter]: Roles): Promise<void> {
  const { world, network } = cluster;
  await regroup(cluster, slow, rival, voter);
  network.partition([slow, voter]);
  await raiseTerm(cluster, rival, cluster.termOf(slow) + cluster.size);
  stallDisk(cluster, slow, 1.5 * SETTLE_MS);
  await timeOut(cluster, slow);
  world.useDisk(slow, promptDisk());
  const promises: (() => void)[] = [];
  world.watch((arrival) => {
    if (arrival.node !== rival) return;
    if (arrival.type === 'reply') promises.push(arrival.hold());
    if (arrival.type === 'request') arrival.hold();
  });
  network.heal();
  network.block(rival, voter);
  network.block(voter, rival);
  await timeOut(cluster, rival);
  await cluster.sleep(SETTLE_MS);
  await commit(cluster, slow, 'too late', SETTLE_MS);
  world.watch(undefined);
  network.heal();
  for (const deliver of promises) deliver();
  await cluster.sleep(SETTLE_MS);
  await commit(cluster, rival, 'in its place', SETTLE_MS);
}

async function play(
  cluster: Cluster,
  [slow, successor, voter]: Roles,
  { before, after }: (typeof VARIATIONS)[number],
): Promise<void> {
  const { world, network } = cluster;
  if (before === 'candidate') await regroup(cluster, ...cluster.servers);
  await cluster.sleep(SETTLE_MS);
  stallDisk(cluster, slow, STALL_MS);
  const from = world.now;
  if (before === 'lone leader') network.partition([successor, voter]);
  if (before === 'candidate') await timeOut(cluster, slow);
  else await commit(cluster, slow, 'being written', SETTLE_MS);

  // Only the write that is under way stays slow.
  world.useDisk(slow, promptDisk());
  const term = cluster.termOf(slow);
  network.partition([slow]);
  await raiseTerm(cluster, successor, term);
  await standBy(cluster, voter);
  network.partition([successor, voter]);
  await elect(cluster, successor);
  network.heal();
  if (await waitAtMost(cluster, () => cluster.termOf(slow) > term, MAX_HEARTBEAT_MS))
    cluster.reached(SITUATION);
  await cluster.sleep(from + STALL_MS - 2 * SETTLE_MS - world.now);
  if (after === 'candidate') {
    network.partition([successor, voter]);
    await raiseTerm(cluster, slow, cluster.termOf(successor));
  }

  await cluster.sleep(3 * SETTLE_MS);
  await cluster.start(slow, 'too late');
  await commit(cluster, successor, 'kept', SETTLE_MS);
  await continueWith(cluster, voter, slow);
}
