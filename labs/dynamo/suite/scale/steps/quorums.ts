import type { Cluster } from '../../../src/cluster.ts';
import { QUIET_MS, SETTLE_MS } from '../../shared/limits.ts';
import { among, Stage } from '../stage.ts';
import { boundOutage, boundIdleTraffic } from '../costs.ts';
import { KeyWorkload } from '../key-workload.ts';
import { Membership } from '../membership.ts';
import type { Plan } from '../plan.ts';
import { outage, useBareQuorums } from './outages.ts';
import { below } from '../../shared/steps.ts';

/**
 * Plays the steps that depend on the quorum. In the first step, requests can reach exactly a quorum, and then one
 * server fewer. In later steps, a single quorum stands in for all other servers.
 */
export async function playQuorums(cluster: Cluster, plan: Plan): Promise<void> {
  const workload = new KeyWorkload(cluster, plan, true);
  await cluster.ready();
  const membership = new Membership(cluster, plan);
  // A new server stays down until it has joined.
  cluster.crash(...cluster.world.servers.filter((server) => !cluster.servers.includes(server)));
  for (const [i, step] of plan.rounds.entries()) {
    // Make calls hang until they time out, which is the slowest case.
    const stage = new Stage(cluster, plan, { ...step, isSilent: true, change: 'join' }, workload);
    const members = cluster.servers;
    const { first } = step.faults[0];
    stage.start();
    await workload.begin(stage);
    await (i === 0 ? lackOneServer(stage, workload) : standIn(stage, workload, membership));
    await (i === 0 ? stage.converge() : stage.quiet());
    // Every read asks a quorum, so a few readers are enough. The first reader was down, and the second was a
    // stand-in.
    const readers = [
      among(members, first),
      among(members, first + members.length - 1),
      cluster.at(step.busy),
    ];
    await workload.readKeys(stage, [...new Set(readers)]);
    await workload.measureDisks(stage);
  }
  if (!plan.changesMembers) return;
  // Servers that disagree about the members never stop sending each other keys.
  await cluster.world.sleep(SETTLE_MS);
  await boundIdleTraffic(cluster);
}

async function lackOneServer(stage: Stage, workload: KeyWorkload): Promise<void> {
  const { cluster, step, quorum } = stage;
  await useBareQuorums(stage, workload, (group) => workload.writeBulky(group));
  await workload.fill(stage, cluster.servers);
  const stranded = below(quorum - 1).map((i) => cluster.at(step.busy + i));
  if (stranded.length === 0) return;
  cluster.crash(...cluster.servers.filter((server) => !stranded.includes(server)));
  const waiting = await outage(stage, workload, { present: [], used: [], stranded });
  await stage.repair();
  await waiting();
}

/** Crashes all servers but a quorum. Until the others return, that quorum has the only copies of the new writes. */
async function standIn(stage: Stage, workload: KeyWorkload, membership: Membership): Promise<void> {
  const { cluster, step } = stage;
  const sides = await stage.cause({ kind: 'down', size: 'most', first: step.faults[0].first });
  const { present } = sides;
  await workload.fill(stage, present);
  await workload.change(stage, present);
  // Add members only if the store supports that, because the handout covers stand-ins before membership changes.
  if (present.every((server) => cluster.world.driver(server)?.hasSetMembers))
    await membership.grow(stage, present);
  if (step.losesPower) await stage.reboot(present);
  await stage.pass(step.scale.outageMs, []);
  if (step.scale.outageMs >= QUIET_MS) await boundOutage(stage, sides);
  membership.admit();
  await stage.repair();
}
