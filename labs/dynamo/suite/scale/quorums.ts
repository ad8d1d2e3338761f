import { SETTLE_MS } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';
import { among, Conditions } from './conditions.ts';
import { boundOutage, boundRest, QUIET_MS } from './costs.ts';
import { KeyWorkload } from './keys.ts';
import { Membership } from './membership.ts';
import type { Plan } from './plan.ts';
import { outage, useBareQuorums } from './rounds.ts';
import { below } from './workload.ts';

/**
 * Plays the rounds that depend on the quorum. In the first round, requests can reach exactly a quorum, and then one
 * server fewer. In later rounds, a single quorum stands in for all other servers.
 */
export async function playQuorums(cluster: Cluster, plan: Plan): Promise<void> {
  const workload = new KeyWorkload(cluster, plan, true);
  await cluster.ready();
  const membership = new Membership(cluster, plan);
  // A new server stays down until it has joined.
  cluster.crash(...cluster.world.servers.filter((server) => !cluster.servers.includes(server)));
  for (const [i, round] of plan.rounds.entries()) {
    // Make calls hang until they time out, which is the slowest case.
    const conditions = new Conditions(cluster, plan, { ...round, isSilent: true, change: 'join' }, workload);
    const members = cluster.servers;
    const { first } = round.faults[0];
    conditions.start();
    await workload.begin(conditions);
    await (i === 0 ? lackOneServer(conditions, workload) : standIn(conditions, workload, membership));
    await conditions.converge();
    // Every read asks a quorum, so a few readers are enough. The first reader was down, and the second was a
    // stand-in.
    const readers = [
      among(members, first),
      among(members, first + members.length - 1),
      cluster.at(round.busy),
    ];
    await workload.look(conditions, [...new Set(readers)]);
    await workload.measureDisks(conditions);
  }
  if (!plan.changesMembers) return;
  // Servers that disagree about the members never stop sending each other keys.
  await cluster.world.sleep(SETTLE_MS);
  await boundRest(cluster);
}

async function lackOneServer(conditions: Conditions, workload: KeyWorkload): Promise<void> {
  const { cluster, round, quorum } = conditions;
  await useBareQuorums(conditions, workload, (group) => workload.writeBulky(group));
  await workload.fill(conditions, cluster.servers);
  const stranded = below(quorum - 1).map((i) => cluster.at(round.busy + i));
  if (stranded.length === 0) return;
  cluster.crash(...cluster.servers.filter((server) => !stranded.includes(server)));
  const waiting = await outage(conditions, workload, { present: [], used: [], stranded });
  await conditions.repair();
  await waiting();
}

/** Crashes all servers but a quorum. Until the others return, that quorum has the only copies of the new writes. */
async function standIn(conditions: Conditions, workload: KeyWorkload, membership: Membership): Promise<void> {
  const { cluster, round } = conditions;
  const sides = await conditions.cause({ kind: 'down', size: 'most', first: round.faults[0].first });
  const { present } = sides;
  await workload.fill(conditions, present);
  await workload.change(conditions, present);
  // Add members only if the store supports that, because the handout covers stand-ins before membership changes.
  if (present.every((server) => cluster.world.driver(server)?.hasSetMembers))
    await membership.grow(conditions, present);
  if (round.losesPower) await conditions.reboot(present);
  await conditions.pass(round.scale.outageMs, []);
  if (round.scale.outageMs >= QUIET_MS) await boundOutage(conditions, sides);
  membership.admit();
  await conditions.repair();
}
