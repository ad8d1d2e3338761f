import { bareMajority, drawnNetwork, runLeaderFailures } from '@lockstep/test-harness/services';
import { OVERLAP } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS } from '../../src/numbers.ts';
import { waitShortly } from '../../src/wait-shortly.ts';
import { recover } from '../shared/faults.ts';
import { AGREE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { idleSecond, PLAIN } from '../shared/steps.ts';
import type { Plan } from './plan.ts';
import { rejoinServers } from './rejoining.ts';
import { checkRepaired } from './repaired.ts';

/** Gives commands to leaders until `end`, at a lower rate after the first fifty. */
async function load(cluster: Cluster, end: Promise<unknown>, everyMs: number): Promise<void> {
  if (everyMs === 0) return void (await end);
  let isOver = false;
  void end.then(() => (isOver = true));
  for (let n = 0; !isOver; n++) {
    await Promise.race([cluster.sleep(n < 50 ? everyMs : 200), end]);
    if (!isOver) startMany(cluster, 1);
  }
}

/** Doesn't wait for the results, because a paused server doesn't answer until it resumes. */
function startMany(cluster: Cluster, commands: number): void {
  for (const node of cluster.claimants()) for (let i = 0; i < commands; i++) void cluster.start(node, `${i}`);
}

/** An upper bound on the length of the log. A restarted server applies all of it again. */
const ENTRIES = 1_000;

function patienceFor({ world }: Plan): { readonly retry: true; readonly withinMs: number } {
  return { retry: true, withinMs: AGREE_MS + ENTRIES * world.applyMs };
}

export async function play(cluster: Cluster, plan: Plan): Promise<void> {
  const { world, network, servers } = cluster;
  network.use(reliable());
  await cluster.agree('first', cluster.size, { retry: true });
  for (const value of PLAIN) await cluster.startPlain(await cluster.waitForLeader(), value);
  const idleAtFirst = plan.isMeasured ? (await idleSecond(cluster)).calls : 0;
  network.use(drawnNetwork(plan.world));
  const replicas = { servers, leader: () => cluster.claimants()[0] };
  for (const round of plan.rounds) {
    await runLeaderFailures(world, replicas, round, (leader, commands) => {
      for (let i = 0; i < commands; i++) void cluster.start(leader, `in succession ${i}`);
    });
    if (round.commands > 0) startMany(cluster, round.commands);
    else await makeEqual(cluster, plan);
    const { present, isOverlap } = await bareMajority(world, replicas, round, (end) =>
      load(cluster, end, round.everyMs),
    );
    if (isOverlap) cluster.reached(OVERLAP);
    if (!round.isSlowAfter) {
      network.use(reliable());
      await cluster.agree('taken over', present.length, patienceFor(plan));
    }
    if (round.heals) {
      await rejoinServers(cluster, present, round.isSlowAfter ? 'to followers' : round.comesBack);
      recover(cluster);
    }
    network.use(drawnNetwork(plan.world));
    // The absent servers also have to catch up over the faulty links.
    if (round.heals) await waitShortly(cluster, () => cluster.claimants().length > 0, ELECTION_MS);
  }
  await cluster.quietInStages({ withinMs: patienceFor(plan).withinMs });
  await cluster.agree('repaired', cluster.size, patienceFor(plan));
  if (plan.isMeasured) await checkRepaired(cluster, { ...plan, waitLimits: patienceFor(plan) }, idleAtFirst);
}

async function makeEqual(cluster: Cluster, plan: Plan): Promise<void> {
  recover(cluster);
  await cluster.agree('equal logs', cluster.size, patienceFor(plan));
  cluster.network.use(drawnNetwork(plan.world));
}
