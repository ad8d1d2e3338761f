import type { Cluster } from '@lockstep/lab-raft/cluster';
import { ATTEMPT_MS, MAX_HEARTBEAT_MS } from '@lockstep/lab-raft/limits';
import {
  campaign,
  continueWith,
  elect,
  playEach,
  SETTLE_MS,
  STAGED,
  standBy,
  vary,
  waitAtMost,
} from '@lockstep/lab-raft/steps';
import type { Roles } from '@lockstep/lab-raft/steps';
import { defineTest } from '@lockstep/test-harness/suite';

/** How many requests reach the third server of the new majority, and whether the old acknowledgements are delayed. */
const VARIATIONS = [
  { requests: 1, isLate: false },
  { requests: 1, isLate: true },
  { requests: Infinity, isLate: false },
  { requests: Infinity, isLate: true },
];
const SITUATION = 'a server took over again with acknowledgements from its earlier term';

/** The first leader never restarts, so it can keep stale facts about its followers. */
export const leadsAgain = defineTest<Cluster>({
  ...STAGED,
  id: 'leads-again',
  title: "Acknowledgements from an earlier ballot or epoch don't count",
  about:
    "A leader's commands reach one of its four followers, and a rival accepts another command. Then the " +
    'first server takes over again, and reaches only one other follower. It must not count the old ' +
    "acknowledgements, even if they arrive only now. Nor may it assume that the first follower's log " +
    'still matches its own.',
  points: 0.5,
  servers: 5,
  situations: { [SITUATION]: 'always' },
  run: (cluster) => playEach(cluster, vary(play, VARIATIONS)),
});

async function play(
  cluster: Cluster,
  roles: Roles,
  { requests, isLate }: (typeof VARIATIONS)[number],
): Promise<void> {
  const { world, network } = cluster;
  const [leader, follower, rival, near, far] = roles;
  const late: (() => void)[] = [];
  await cluster.sleep(SETTLE_MS);
  network.partition([leader, follower], [rival, near, far]);
  world.watch((arrival) => {
    if (isLate && arrival.type === 'reply' && arrival.from === follower) late.push(arrival.hold());
  });
  await cluster.start(leader, 'old');
  await standBy(cluster, near, far);
  await elect(cluster, rival);
  network.partition([rival]);
  await cluster.start(rival, 'rival');
  await standBy(cluster, near, far);
  cluster.crash(rival);

  // The first leader learns of the rival's term, and asks for promises. Then it loses contact with one voter.
  const term = cluster.termOf(near);
  network.partition([leader, near, far]);
  await waitAtMost(cluster, () => cluster.termOf(leader) >= term, MAX_HEARTBEAT_MS);
  await cluster.sleep(SETTLE_MS);
  let left = requests;
  world.watch((arrival) => {
    if (arrival.type === 'request' && arrival.node === follower) arrival.hold();
    if (arrival.type === 'request' && arrival.node === far && left-- <= 0) arrival.hold();
  });
  if (await campaign(cluster, leader, () => cluster.termOf(near) > term)) cluster.reached(SITUATION);
  await cluster.sleep(SETTLE_MS);
  network.partition([leader, near, follower]);
  const started = await cluster.start(leader, 'stored by two');
  for (const deliver of late) deliver();
  await cluster.sleep(SETTLE_MS);
  if (requests < Infinity) await continueWith(cluster, rival, follower, far);
  else if (started !== undefined && !isLate) {
    world.watch(undefined);
    await waitAtMost(cluster, () => cluster.appliedBy(started.index).includes(follower), ATTEMPT_MS);
  }
}
