import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../../../src/cluster.ts';
import { KeyWorkload } from '../key-workload.ts';
import { Membership } from '../membership.ts';
import type { Plan } from '../plan.ts';
import { among, Stage } from '../stage.ts';

/*
 * These scripts judge a deadline when the most work is waiting. The outage comes first and the writes come at its end,
 * because a correct server may keep resending all its changes to an absent one.
 */

/** In a larger cluster, bringing every server up to date would take too long to simulate. */
const ALL_RETURN = 4;

/** One server misses a write to every key, twice. It must catch up in time, while the other servers stay away. */
export async function playRepairs(cluster: Cluster, plan: Plan): Promise<void> {
  const workload = new KeyWorkload(cluster, plan, true);
  for (const step of plan.rounds) {
    // Make calls hang until they time out, which leaves the least time for the repair.
    const stage = new Stage(cluster, plan, { ...step, isSilent: true }, workload);
    await stage.repair();
    stage.start();
    await workload.begin(stage);
    const [writer, returning] = [cluster.at(step.busy), cluster.at(step.busy + 1)];
    const isDown = step.faults[0].kind === 'down';
    cluster.crash(
      ...cluster.servers.filter((server) => server !== writer && (isDown || server !== returning)),
    );
    stage.partition([]);
    await stage.pass(step.scale.outageMs, []);
    await workload.fill(stage, step.usesAllSides && !isDown ? [writer, returning] : [writer]);
    if (step.losesPower) await stage.reboot([writer]);
    await reunite(stage, workload, [writer, returning]);
    await workload.changeAll(stage, writer);
    await reunite(stage, workload, [writer, returning]);
    if (cluster.servers.length > ALL_RETURN) continue;
    await stage.repair();
    await stage.quiet();
    await workload.readKeys(stage, cluster.servers);
  }
}

/** Connects these servers until the deadline, and then reads from each of them in isolation. */
async function reunite(stage: Stage, workload: KeyWorkload, servers: readonly NodeId[]): Promise<void> {
  const { cluster } = stage;
  await cluster.world.uncut(async () => {
    for (const server of servers) cluster.restart(server);
    await cluster.ready(servers);
    stage.partition([servers]);
    await stage.quiet(cluster.servers.filter((server) => !servers.includes(server)));
  });
  stage.partition([]);
  await workload.readKeys(stage, servers);
}

/** One quorum accepts every key for the other members, and must hand them off in time. Then members leave. */
export async function playHandoffs(cluster: Cluster, plan: Plan): Promise<void> {
  const workload = new KeyWorkload(cluster, plan, true);
  await cluster.ready();
  const membership = new Membership(cluster, plan);
  for (const step of plan.rounds) {
    const stage = new Stage(cluster, plan, step, workload);
    const inspect = async (): Promise<void> => {
      // Every read asks a quorum, so one reader is enough.
      await workload.readKeys(stage, [among(cluster.servers, step.faults[0].first)]);
      await workload.measureDisks(stage);
    };
    stage.start();
    await workload.begin(stage);
    const { present } = await stage.cause({ kind: 'down', size: 'most', first: step.faults[0].first });
    await stage.pass(step.scale.outageMs, []);
    await workload.fill(stage, present);
    if (step.losesPower) await stage.reboot(present);
    await stage.repair();
    await stage.quiet();
    await inspect();
    await membership.shrink(stage, workload);
    await inspect();
  }
}
