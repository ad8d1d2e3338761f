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
  timeOut,
  vary,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

const SITUATION = "servers committed a command between a candidate's two attempts";

/** Unlike in `late-promise`, the later attempt has the highest term, so no server rejects its phase 2. */
export const oldPromises = defineTest<Cluster>({
  ...STAGED,
  id: 'old-promises',
  title: 'A promise counts only for its own attempt',
  about:
    'A server tries to lead, but some of its promises are delayed or lost. The servers that made them go ' +
    'on to commit a command without it. The server then tries a higher ballot or epoch. It must not count ' +
    "the old promises, because they don't mention that command.",
  points: 0.5,
  servers: 5,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, [...vary(play, [true, false]), standAtOnce]),
});

/** The old promises arrive during the later attempt, or one of them arrives on time and the other never. */
async function play(cluster: Cluster, roles: Roles, isLate: boolean): Promise<void> {
  const { network } = cluster;
  const [rival, candidate, outdated, ...voters] = roles;
  await standBy(cluster, rival, outdated, ...voters);
  const promises = await holdPromises(cluster, candidate, voters);
  // One promise is one too few for a majority.
  if (!isLate) promises[0]?.();
  await cluster.sleep(SETTLE_MS);
  network.partition([rival, ...voters]);
  if ((await elect(cluster, rival)) && (await commit(cluster, rival, 'kept'))) cluster.reached(SITUATION);
  await raiseTerm(cluster, candidate, cluster.termOf(rival));

  const arriving = isLate ? promises : await holdPromises(cluster, candidate, [outdated]);
  network.heal();
  for (const deliver of arriving) deliver();
  await waitAtMost(cluster, () => cluster.claimants().includes(candidate), MAX_HEARTBEAT_MS);
  await commit(cluster, candidate, 'in its place');
}

/** A deposed leader tries again before its next heartbeat is due. Its only promises are those of its old term. */
async function standAtOnce(cluster: Cluster, [old, rival, , ...voters]: Roles): Promise<void> {
  await standBy(cluster, ...voters);
  await elect(cluster, rival);
  cluster.disconnect(old);
  await timeOut(cluster, old);
  await commit(cluster, rival, 'kept');
  cluster.connect(old);
  await waitAtMost(cluster, () => cluster.claimants().includes(old), MAX_HEARTBEAT_MS);
  await commit(cluster, old, 'in its place');
}
