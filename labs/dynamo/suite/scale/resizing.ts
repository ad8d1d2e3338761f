import type { Cluster } from '../../src/cluster.ts';
import { Conditions, LENIENT } from './conditions.ts';
import { boundOutage, boundRest, QUIET_MS } from './costs.ts';
import { KeyWorkload } from './keys.ts';
import { Membership } from './membership.ts';
import { MOST_SERVERS } from './plan.ts';
import type { Plan } from './plan.ts';
import { useBareQuorums } from './rounds.ts';
import type { Workload } from './workload.ts';

/**
 * Plays rounds that each change the size of the cluster. After every change, both the old keys and newly written keys
 * must have the right number of copies.
 */
export async function playResizing(cluster: Cluster, plan: Plan): Promise<void> {
  const workload = new KeyWorkload(cluster, plan, true);
  await cluster.ready();
  const membership = new Membership(cluster, plan);
  await membership.confirm();
  for (const round of plan.rounds) {
    const conditions = new Conditions(cluster, plan, round, workload);
    conditions.start();
    await workload.begin(conditions);
    await growDuringFault(conditions, workload, membership);
    await membership.shrink(conditions, workload);
    await inspect(conditions, workload);
    if (round.interrupted === 'all') await conditions.reboot(cluster.servers);
    await useBareQuorums(conditions, workload);
    if (round !== plan.rounds.at(-1)) continue;
    await workload.writeBulky(cluster.servers);
    await conditions.converge();
    await inspect(conditions, workload);
    await workload.clear(conditions, true);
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
  const conditions = new Conditions(
    cluster,
    plan,
    { ...last, change: 'leave', moving: MOST_SERVERS },
    workload,
  );
  await new Membership(cluster, { ...plan, changesMembers: true, firstChange: 1 }).shrink(
    conditions,
    workload,
  );
  await workload.glance(conditions);
}

/** Writes during a fault, and adds members meanwhile if the round asks for it. */
async function growDuringFault(
  conditions: Conditions,
  workload: KeyWorkload,
  membership: Membership,
): Promise<void> {
  const { round } = conditions;
  const [fault] = round.faults;
  // A long outage is cheap to simulate only if most servers are down.
  const isLong = round.scale.outageMs >= QUIET_MS;
  const sides = await conditions.cause(isLong ? { ...fault, kind: 'down', size: 'most' } : fault);
  await workload.fill(conditions, sides.used);
  await workload.change(conditions, sides.used);
  await membership.grow(conditions, sides.present, isLong);
  await conditions.withPatience(LENIENT, () => workload.writeBulky(sides.present));
  if (round.losesPower) await conditions.reboot(sides.present);
  await conditions.pass(round.scale.outageMs, []);
  if (isLong) await boundOutage(conditions, sides);
  membership.admit();
  await conditions.repair();
  // The servers get one period to learn of the change, and another to move the keys.
  await conditions.converge();
  if (round.change === 'join') await conditions.converge();
}

async function inspect(conditions: Conditions, workload: KeyWorkload): Promise<void> {
  await workload.look(conditions, conditions.cluster.servers);
  await workload.measureDisks(conditions);
  await boundRest(conditions.cluster);
}
