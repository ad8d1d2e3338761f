/* Faults between the parties of a move. They don't depend on who calls whom, so they hit any design. */
import type { NodeId } from '@lockstep/api';
import { compose, labrpc, slowDirection } from '@lockstep/test-harness/faults';
import type { Cluster } from '../../src/cluster.ts';
import type { Config } from '../../src/config.ts';
import { MAX_CALLS, type Controller } from '../../src/controller.ts';
import { CONFIGURATIONS, groupOf, upTo } from '../../src/names.ts';

const POLL_MS = 20;

type Network = ReturnType<typeof labrpc>;

/** Returns a network that delays what these machines send to these leaders. Links within a group stay fast. */
export function slowTo(leaders: readonly NodeId[], senders: readonly NodeId[], ms: number): Network {
  const links = leaders.flatMap((leader) =>
    senders
      .filter((node) => groupOf(node) !== groupOf(leader))
      .map((node) => slowDirection(node, leader, ms)),
  );
  return compose(labrpc(), ...links);
}

/** Cuts a group off from all other machines. It keeps its leader. */
export function cutOffGroup(cluster: Cluster, gid: number): void {
  const { nodes, network } = cluster.world;
  const servers = cluster.servers(gid);
  network.partition(
    servers,
    nodes.filter((node) => !servers.includes(node)),
  );
}

/** For a while, lets a stopped controller call the store. So it can finish a change without waiting for a group. */
async function allowStoreCalls(controller: Controller, ms: number): Promise<void> {
  const { cluster, caller } = controller;
  const { held } = cluster.client(caller.node).stepper;
  await cluster.repeat(ms, async () => {
    const [call] = held;
    if (call !== undefined && groupOf(call.to) === CONFIGURATIONS) await controller.allow(1);
    await cluster.sleep(POLL_MS);
  });
}

/** Makes a change in which each new call to a group meets a fault. The fault lasts `ms`, so a retry gets through. */
export async function changeWithFaults(
  controller: Controller,
  config: Config,
  ms: number,
  beginFault: () => void,
): Promise<void> {
  const { cluster } = controller;
  const change = await controller.stopAfter(0, config);
  for (const _ of upTo(MAX_CALLS)) {
    const call = await controller.delayed(change);
    if (call === undefined) break;
    const isToGroup = groupOf(call.to) !== CONFIGURATIONS;
    if (isToGroup) beginFault();
    await controller.allow(1);
    if (!isToGroup) continue;
    await allowStoreCalls(controller, ms);
    cluster.heal();
    cluster.world.network.use(labrpc());
  }
  await controller.allow(Infinity);
  await cluster.end(change);
  await controller.expect('changeTo', config);
}
