import type { NodeId } from '@lockstep/api';
import { disk, promptDisk } from '@lockstep/test-harness/faults';
import { bareMajority } from '@lockstep/test-harness/services';
import { OVERLAP } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster, Task } from '../../src/cluster.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { concurrentClerkKeys, writeToAllGroups } from '../../src/concurrent-clerks.ts';
import { reliable } from '../shared/networks.ts';
import type { Load, Round } from './plan.ts';

/** Clock rates for a server that should be re-elected, and for the others. */
const FAST = 1.6;
const SLOW = 0.4;

/** How long the script waits for the right moment for a fault. */
const MOMENT_MS = 400;
/** Usually long enough to elect a new leader. */
const SUCCESSION_MS = 600;
/** Long enough for a write in a healthy group. */
const WRITTEN_MS = 150;

/** Ends all faults. */
export function repair(cluster: Cluster): void {
  cluster.network.heal();
  cluster.network.use(reliable());
  for (const node of cluster.servers) {
    cluster.world.useDisk(node, promptDisk());
    cluster.world.bendClock(node, { rate: 1 });
  }
  cluster.restart(...cluster.servers);
}

/** Injects a fault into one group or the controller. Returns the client tasks that were started meanwhile. */
export async function injectFault(
  cluster: Cluster,
  round: Round,
  place: number,
  load: Load,
): Promise<readonly StartedTask[]> {
  const group = cluster.groups[(round.replicas - 1) % cluster.groups.length];
  const servers = group?.servers ?? cluster.controllers;
  if (round.deafMs > 0) await deafen(cluster, round);
  if (round.kind !== 'bare majority') return strike(cluster, servers, round, place, load);
  const replicas = { servers, leader: () => cluster.leader(servers) };
  if ((await bareMajority(cluster.world, replicas, round)).isOverlap) cluster.reached(OVERLAP);
  return [];
}

/** Drops the replies to one client or administrator, whose requests are still applied. */
async function deafen(cluster: Cluster, { deaf, deafMs }: Round): Promise<void> {
  const { clients, administrators } = cluster.machines;
  const all = [...clients, ...administrators];
  for (const server of cluster.servers) cluster.network.block(server, all[deaf % all.length] ?? '');
  await cluster.sleep(deafMs);
}

/** Starts a write and waits until the client has its answer, which some servers don't know about yet. */
async function answer(cluster: Cluster, place: number, load: Load): Promise<StartedTask> {
  const begun = await cluster.begin(
    cluster.client(0),
    'one write',
    writeToAllGroups(cluster, place, load === 'transactions'),
  );
  const latest = cluster.world.now + MOMENT_MS;
  while (!cluster.isOver(begun) && cluster.world.now < latest) await cluster.sleep(0.1);
  return begun;
}

/** Waits until these servers are in the middle of a step, and then injects the fault. */
async function strike(
  cluster: Cluster,
  servers: readonly NodeId[],
  round: Round,
  place: number,
  load: Load,
): Promise<readonly StartedTask[]> {
  const { kind, overlap, diskMs } = round;
  const { world, network } = cluster;
  const started: StartedTask[] = [];
  const leader = cluster.leader(servers) ?? servers[0] ?? '';
  const struck = kind === 'blackout' ? cluster.servers : servers;
  for (const server of struck) world.useDisk(server, disk({ writeMs: [diskMs / 2, diskMs] }));
  if (round.isEager || kind === 'leaders in turn')
    for (const server of servers) world.bendClock(server, { rate: server === leader ? FAST : SLOW });
  if (round.moment === 'answer' && load !== 'changes') started.push(await answer(cluster, place, load));
  const isAnswered = started.some((write) => cluster.isOver(write));
  if (isAnswered || (await world.overlap(servers, { count: overlap, withinMs: MOMENT_MS })) !== undefined)
    cluster.reached(OVERLAP);
  started.push(...(await inflict(cluster, servers, leader, round, place)));
  network.heal();
  if (kind === 'blackout' || round.heals) cluster.restart(...struck);
  return started;
}

/** Injects the fault and waits until it should be healed. */
async function inflict(
  cluster: Cluster,
  servers: readonly NodeId[],
  leader: NodeId,
  { kind, ms, isWide }: Round,
  place: number,
): Promise<readonly StartedTask[]> {
  const all = cluster.groups.flatMap((group) => group.servers);
  const others = (some: readonly NodeId[]): NodeId[] => all.filter((server) => !some.includes(server));
  switch (kind) {
    case 'deposed leader':
      return depose(cluster, servers, leader, place);
    case 'leaders in turn':
      for (let turn = 0; turn < 3; turn++) {
        const next = cluster.leader(servers) ?? leader;
        cluster.cut([next], without(servers, next));
        await cluster.sleep(SUCCESSION_MS);
        cluster.network.heal();
        await cluster.sleep(ms / 10);
      }
      return [];
    case 'one by one':
      for (const server of servers) {
        cluster.crash(server);
        cluster.restart(server);
        await cluster.sleep(ms / 2);
      }
      return [];
    case 'groups apart':
      for (const group of cluster.groups) cluster.cut(group.servers, others(group.servers));
      await cluster.sleep(ms / 2);
      // After a restart, a group has to recover its unfinished work with other groups from disk.
      for (const server of isWide ? all : servers) {
        cluster.crash(server);
        cluster.restart(server);
      }
      break;
    case 'unheard':
      for (const server of servers) for (const other of others(servers)) cluster.network.block(server, other);
      break;
    case 'uninformed':
      cluster.cut(servers, without(cluster.controllers, ...servers));
      break;
    case 'cut off':
      for (const server of servers) cluster.network.disconnect(server);
      break;
    default:
      cluster.crash(...(kind === 'blackout' ? cluster.servers : servers));
  }
  await cluster.sleep(ms);
  return [];
}

function without(servers: readonly NodeId[], ...some: readonly NodeId[]): NodeId[] {
  return servers.filter((server) => !some.includes(server));
}

/** How often the script queries the configuration. */
const POLL_MS = 60;

/** Keeps querying the latest configuration. */
const watchConfigurations: Task = async (machine) => {
  const one = machine.makeAdministrator();
  for (let reads = 0; reads < 8; reads++) {
    await one.query();
    await machine.sleep(POLL_MS);
  }
};

/**
 * Partitions the leader with some of the clients, while the other clients write through a new leader. The old
 * leader's clients must not get stale reads.
 */
async function depose(
  cluster: Cluster,
  servers: readonly NodeId[],
  leader: NodeId,
  place: number,
): Promise<readonly StartedTask[]> {
  const others = without(servers, leader);
  const { clients, administrators } = cluster.machines;
  const [reader = '', writer] = clients;
  cluster.cut([leader], others);
  for (const [i, machine] of clients.entries()) cluster.cut([machine], i % 2 === 0 ? others : [leader]);
  for (const machine of administrators) cluster.cut([machine], [leader]);
  await cluster.sleep(SUCCESSION_MS);
  const keys = concurrentClerkKeys(place);
  const started: StartedTask[] = [];
  if (writer !== undefined) started.push(await cluster.begin(writer, 'writes', appendToAll(cluster, keys)));
  await cluster.sleep(WRITTEN_MS);
  const read = cluster.controllers.includes(leader) ? watchConfigurations : readAll(keys);
  started.push(await cluster.begin(reader, 'reads', read));
  await cluster.sleep(WRITTEN_MS);
  return started;
}
