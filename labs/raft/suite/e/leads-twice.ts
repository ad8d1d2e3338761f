import type { NodeId } from '@lockstep/api';
import { labrpc } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { MAX_HEARTBEAT_MS, PATIENCE_MS } from '../shared/limits.ts';
import {
  campaign,
  commit,
  continueWith,
  playEach,
  STAGED,
  standBy,
  vary,
  waitAtMost,
} from '../shared/staging.ts';
import type { Roles } from '../shared/staging.ts';
import { REPLICATED_MS, STORED_MS } from '../shared/timing.ts';

/** Which server gets the rival's command, and how far the rival's takeover and the next one get with a majority. */
const VARIATIONS = [
  { overwritten: 'neither', rivalGets: 'votes', leaderGets: 'votes' },
  { overwritten: 'neither', rivalGets: 'lead', leaderGets: 'votes' },
  { overwritten: 'leader', rivalGets: 'lead', leaderGets: 'lead' },
  { overwritten: 'follower', rivalGets: 'lead', leaderGets: 'lead' },
] as const;
const SITUATION = 'a server took over again with acknowledgements from its earlier term';

/** Each stage outlasts a heartbeat and a failed call, so it also works on designs that send late. */
export const leadsTwice = defineTest<Cluster>({
  ...STAGED,
  id: 'raft/E/leads-twice',
  title: 'A server leads twice, and its old acknowledgements no longer hold',
  about:
    "One of four followers acknowledges a leader's commands. A rival takes over, and may overwrite them " +
    'on either server. Then the first server leads again without a restart, and reaches only one other ' +
    'follower. It must forget what it knew about the logs of its followers (Raft §5.3).',
  points: 0.5,
  servers: 5,
  network: () => labrpc(),
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, vary(play, VARIATIONS)),
});

async function play(
  cluster: Cluster,
  [leader, follower, rival, near, far]: Roles,
  { overwritten, rivalGets, leaderGets }: (typeof VARIATIONS)[number],
): Promise<void> {
  const { world, network } = cluster;
  await cluster.sleep(REPLICATED_MS);
  network.partition([leader, follower], [rival, near, far]);
  for (const operation of ['x', 'y', 'z']) await cluster.start(leader, operation);
  await cluster.sleep(REPLICATED_MS);
  await standBy(cluster, near, far);
  await takeOver(cluster, rival, rivalGets, [near, far]);
  network.partition([rival, ...{ neither: [], leader: [leader], follower: [follower] }[overwritten]]);
  await cluster.start(rival, 'rival');
  await cluster.sleep(overwritten === 'neither' ? STORED_MS : MAX_HEARTBEAT_MS);
  cluster.crash(rival);

  await standBy(cluster, near, far);
  network.partition([leader, near, far]);
  if (await takeOver(cluster, leader, leaderGets, [far])) cluster.reached(SITUATION);
  await waitAtMost(cluster, () => cluster.claimants().includes(leader), MAX_HEARTBEAT_MS);
  if (overwritten === 'follower') {
    world.watch(undefined);
    network.heal();
    await cluster.agree('again', cluster.size - 1, { withinMs: PATIENCE_MS });
  } else {
    await commit(cluster, leader, 'stored by two', MAX_HEARTBEAT_MS);
    await continueWith(cluster, rival, follower, far);
  }
}

/** Makes a server campaign until it has its votes, or leads. From then on, its requests to `lost` don't arrive. */
async function takeOver(
  cluster: Cluster,
  node: NodeId,
  goal: 'votes' | 'lead',
  lost: NodeId[],
): Promise<boolean> {
  const term = Math.max(...lost.map((voter) => cluster.termOf(voter)));
  const isDone = (voter: NodeId): boolean =>
    cluster.termOf(voter) > term && (goal === 'votes' || cluster.claimants().includes(node));
  cluster.world.watch((arrival) => {
    if (arrival.type === 'request' && lost.includes(arrival.node) && isDone(arrival.node)) arrival.hold();
  });
  // A leader doesn't campaign until it learns that it was replaced.
  await waitAtMost(cluster, () => cluster.termOf(node) >= term, MAX_HEARTBEAT_MS);
  const hasWon = await campaign(cluster, node, () => lost.every(isDone));
  await cluster.sleep(STORED_MS);
  return hasWon;
}
