import type { Cluster } from '../../../src/cluster.ts';
import { QUIET_MS } from '../../shared/limits.ts';
import { Stage, LENIENT_WAIT } from '../stage.ts';
import { boundOutage, boundIdleTraffic } from '../costs.ts';
import { KeyWorkload } from '../key-workload.ts';
import { Membership } from '../membership.ts';
import { MAX_SERVERS } from '../plan.ts';
import type { Plan } from '../plan.ts';
import { useBareQuorums } from './outages.ts';
import type { Workload } from '../workload.ts';

/**
 * Plays steps that each change the size of the cluster. After every change, both the old keys and newly written keys
 * must have the right number of copies.
 */
export async function playResizing(cluster: Cluster, plan: Plan): Promise<void> {
  const workload = new KeyWorkload(cluster, plan, true);
  await cluster.ready();
  const membership = new Membership(cluster, plan);
  await membership.confirm();
  for (const step of plan.rounds) {
    const stage = new Stage(cluster, plan, step, workload);
    stage.start();
    await workload.begin(stage);
    await growDuringFault(stage, workload, membership);
    await membership.shrink(stage, workload);
    await inspect(stage, workload);
    if (step.interrupted === 'all') await stage.reboot(cluster.servers);
    await useBareQuorums(stage, workload);
    if (step !== plan.rounds.at(-1)) continue;
    await workload.writeBulky(cluster.servers);
    await stage.converge();
    await inspect(stage, workload);
    await workload.clear(stage, true);
  }
}

/**
 * Ends a run by removing all members but a quorum, if the store has `setMembers`. The updates that the other servers
 * accepted must still count.
 */
export async function shrinkToQuorum(cluster: Cluster, plan: Plan, workload: Workload): Promise<void> {
  const last = plan.rounds.at(-1);
  if (last === undefined || !cluster.servers.every((server) => cluster.world.driver(server)?.hasSetMembers))
    return;
  const stage = new Stage(cluster, plan, { ...last, change: 'leave', moving: MAX_SERVERS }, workload);
  await new Membership(cluster, { ...plan, changesMembers: true, firstChange: 1 }).shrink(stage, workload);
  await workload.glance(stage);
}

/** Writes during a fault, and adds members meanwhile if the step asks for it. */
async function growDuringFault(stage: Stage, workload: KeyWorkload, membership: Membership): Promise<void> {
  const { step } = stage;
  const [fault] = step.faults;
  // A long outage is cheap to simulate only if most servers are down.
  const isLong = step.scale.outageMs >= QUIET_MS;
  const sides = await stage.cause(isLong ? { ...fault, kind: 'down', size: 'most' } : fault);
  await workload.fill(stage, sides.used);
  await workload.change(stage, sides.used);
  await membership.grow(stage, sides.present, isLong);
  await stage.withPatience(LENIENT_WAIT, () => workload.writeBulky(sides.present));
  if (step.losesPower) await stage.reboot(sides.present);
  await stage.pass(step.scale.outageMs, []);
  if (isLong) await boundOutage(stage, sides);
  membership.admit();
  await stage.repair();
  // The servers get one period to learn of the change, and another to move the keys.
  if (step.change === 'join') await stage.converge();
  await stage.quiet();
}

async function inspect(stage: Stage, workload: KeyWorkload): Promise<void> {
  await workload.readKeys(stage, stage.cluster.servers);
  await workload.measureDisks(stage);
  await boundIdleTraffic(stage.cluster);
}
