import { slowDisk } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { NodeId } from '@lockstep/api';
import type { Cluster } from '../src/cluster.ts';
import { keyOf, ONE_OF_EACH } from '../src/keys.ts';
import { ELECTION_MS, LOG_BYTES, QUIET_MS, SETTLE_MS } from '../src/numbers.ts';
import { shardsOf } from '../src/served.ts';
import { appendToAll, beginLoads, drawSeeds, Kept, readAll, readAndAppend } from '../src/tasks.ts';
import { lonelyLeader } from './part-d-lonely.ts';
import { administrators } from './part-d-administrators.ts';
import { reliable, unreliable } from './networks.ts';
import { secondLeadership } from './part-d-leads-again.ts';
import { longWorlds } from './worlds.ts';
import { scaleWorlds } from './scale-worlds.ts';

/** The group whose leader fails in the middle of a handover. */
type Driver = 'old owner' | 'new owner' | 'controller';

interface Fault {
  readonly driver: Driver;
  /** The fault happens once the leader has made this many sends and writes since the change. */
  readonly effects: number;
  /** Some tests use this delay instead. */
  readonly ms: number;
}

interface DriverPlan {
  readonly seeds: readonly number[];
  readonly blows: readonly Fault[];
}

const CLIENTS = 2;

function drawDriver(draw: Draw, rounds: number, maxEffects: number, maxMs: number): DriverPlan {
  const all: readonly Driver[] = ['old owner', 'new owner', 'controller', 'new owner', 'old owner'];
  return {
    seeds: drawSeeds(draw, CLIENTS),
    blows: Array.from({ length: rounds }, (_, round) => ({
      driver: all[round % all.length] ?? 'controller',
      effects: draw.integer(1, maxEffects),
      ms: draw.integer(0, maxMs),
    })),
  };
}

/** The servers that play this role in a handover between groups 1 and 2. */
function serversOf(cluster: Cluster, driver: Driver, target: number): readonly NodeId[] {
  if (driver === 'controller') return cluster.controllers;
  return cluster.group(driver === 'new owner' ? target : 3 - target).servers;
}

/** Moves three shards between groups 1 and 2 while clients work, with one fault in each handover. */
async function underFaults(
  cluster: Cluster,
  { seeds, blows }: DriverPlan,
  suffer: (
    leader: NodeId,
    fault: Fault,
    servers: readonly NodeId[],
    change: () => Promise<void>,
  ) => Promise<void>,
): Promise<void> {
  await cluster.join(1, 2);
  const moving = (await shardsOf(cluster, 1)).slice(0, 3);
  await cluster.run(cluster.client(0), 'an append to each shard', appendToAll(cluster));
  const keys = moving.flatMap((shard) => [keyOf(shard), keyOf(shard, 1)]);
  const begun = await beginLoads(cluster, seeds, { keys, restMs: 30 });
  for (const [round, fault] of blows.entries()) {
    const target = 2 - (round % 2);
    const servers = serversOf(cluster, fault.driver, target);
    const leader = await cluster.waitForLeader(servers);
    await suffer(leader, fault, servers, async () => {
      for (const shard of moving) await cluster.move(shard, target);
    });
    await cluster.run(
      cluster.administrator(),
      'looks and appends',
      readAndAppend(cluster, keys),
      2 * SETTLE_MS,
    );
  }
  await cluster.stop();
  await cluster.ended(begun, 'all faults had been healed', 2 * SETTLE_MS);
  await cluster.run(cluster.client(0), 'a last look', readAll());
}

const crashes = defineTest<Cluster, DriverPlan>({
  id: 'shardkv/D/crashes',
  replacedBy: 'shardkv/D/scale-worlds',
  title: 'A leader crashes in the middle of a handover',
  about:
    'During a handover, one leader crashes. It may be the leader of the sending group, the receiving ' +
    'group or the controller. It stays down until the shards have arrived, so the rest of its group must ' +
    'finish the job.',
  points: 1,
  servers: 3,
  network: reliable,
  disk: slowDisk,
  settings: { groups: 2, clients: CLIENTS },
  plan: (draw) => drawDriver(draw, 5, 40, 0),
  run: (cluster, plan) =>
    underFaults(cluster, plan, async (leader, { effects }, servers, change) => {
      cluster.restart(...servers);
      cluster.world.crashAfterEffects(leader, effects);
      await change();
      await cluster.sleep(ELECTION_MS / 2);
      cluster.crash(leader);
      await cluster.run(cluster.administrator(), 'a look without it', readAll(), 2 * SETTLE_MS);
      cluster.restart(leader);
    }),
});

const powerFailures = defineTest<Cluster, DriverPlan>({
  id: 'shardkv/D/power-failures',
  title: 'A whole group or the controller crashes in the middle of a handover',
  about:
    'During a handover, all servers in one group crash at once. This may be the sending group, the ' +
    'receiving group or the controller. They restart from their disks, and the handover must complete.',
  points: 1,
  replacedBy: 'shardkv/D/worlds',
  servers: 3,
  network: unreliable,
  disk: slowDisk,
  settings: { groups: 2, clients: CLIENTS, maxLogBytes: LOG_BYTES },
  plan: (draw) => drawDriver(draw, 6, 60, 0),
  run: (cluster, plan) =>
    underFaults(cluster, plan, async (leader, { effects }, servers, change) => {
      const changing = cluster.world.spawn(change);
      await cluster.crashAtWork(leader, effects);
      cluster.crash(...servers);
      await cluster.sleep(effects);
      cluster.restart(...servers);
      await changing;
    }),
});

const pauses = defineTest<Cluster, DriverPlan>({
  id: 'shardkv/D/deposed-drivers',
  title: 'A leader is paused in the middle of a handover',
  about:
    'The leader that drives a handover is paused, and the other servers finish it. Then the old leader ' +
    'wakes up and carries on as if no time had passed. It must do no harm.',
  points: 1,
  replacedBy: 'shardkv/D/worlds',
  servers: 3,
  network: reliable,
  settings: { groups: 2, clients: CLIENTS },
  plan: (draw) => drawDriver(draw, 5, 1, 140),
  run: (cluster, plan) =>
    underFaults(cluster, plan, async (leader, { ms }, servers, change) => {
      const others = servers.filter((server) => server !== leader);
      const changing = cluster.world.spawn(change);
      await cluster.sleep(ms);
      cluster.world.pause(leader);
      await changing;
      await cluster.waitForLeader(others);
      await cluster.run(
        cluster.administrator(),
        'looks and appends meanwhile',
        readAndAppend(cluster),
        2 * SETTLE_MS,
      );
      cluster.world.resume(leader);
      await cluster.sleep(QUIET_MS / 2);
    }),
});

const cutOff = defineTest<Cluster, DriverPlan>({
  id: 'shardkv/D/cut-off-drivers',
  title: 'A leader is partitioned from its group during a handover',
  about:
    'The leader that drives a handover can reach every server except those in its own group. That leader ' +
    "can't commit anything, so no server may assume that its steps of the handover were committed.",
  points: 2,
  replacedBy: 'shardkv/D/worlds',
  servers: 3,
  network: reliable,
  settings: { groups: 2, clients: CLIENTS },
  plan: (draw) => drawDriver(draw, 6, 1, 140),
  run: (cluster, plan) =>
    underFaults(cluster, plan, async (leader, { ms }, servers, change) => {
      const others = servers.filter((server) => server !== leader);
      const changing = cluster.world.spawn(change);
      await cluster.sleep(ms);
      cluster.cut([leader], others);
      await changing;
      await cluster.waitForLeader(others);
      await cluster.run(
        cluster.administrator(),
        'looks and appends meanwhile',
        readAndAppend(cluster),
        2 * SETTLE_MS,
      );
      cluster.network.heal();
      await cluster.sleep(QUIET_MS / 3);
    }),
});

const cutOffNewOwner = defineTest<Cluster>({
  id: 'shardkv/D/cut-off-heir',
  title: "The new owner's leader is partitioned when the shards arrive",
  about:
    'The leader of the receiving group loses contact with its followers. It is also the only server in ' +
    "that group that the old owner can reach. This leader receives the shards but can't commit them, and " +
    'then it crashes. The old owner must still have the shards, and the rest of the new group must get ' +
    'them from there.',
  points: 2,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    await cluster.join(1, 2);
    const moving = (await shardsOf(cluster, 1)).slice(0, 3);
    const keys = moving.map((shard) => keyOf(shard));
    for (const target of [2, 1]) {
      const [owners, newOwners] = [cluster.group(3 - target).servers, cluster.group(target).servers];
      await cluster.run(cluster.client(0), 'appends', appendToAll(cluster));
      cluster.cut(owners, cluster.controllers);
      for (const shard of moving) await cluster.move(shard, target);
      await cluster.sleep(QUIET_MS / 2);
      const leader = await cluster.waitForLeader(newOwners);
      const followers = newOwners.filter((server) => server !== leader);
      cluster.cut(followers, [leader, ...owners]);
      cluster.mend(owners, cluster.controllers);
      await cluster.sleep(QUIET_MS / 2);
      cluster.crash(leader);
      cluster.network.heal();
      const look = readAndAppend(cluster, keys);
      await cluster.run(cluster.client(0), 'looks and appends without that leader', look, 2 * SETTLE_MS);
      cluster.restart(leader);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll());
  },
});

const controllerAway = defineTest<Cluster>({
  id: 'shardkv/D/no-controller',
  title: 'The controller is down',
  about:
    "All of the controller's servers are down. Groups must keep serving clients that already know the " +
    "configuration, even if a group's leader crashes. When the controller restarts, it must have lost " +
    'nothing.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  async run(cluster) {
    const client = cluster.client(0);
    await cluster.join(1);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    await cluster.join(2);
    const kept = new Kept();
    await cluster.run(client, 'a look with a clerk', async (machine) => {
      await Promise.all(ONE_OF_EACH.map((key) => kept.of(machine).get(key)));
    });
    cluster.crash(...cluster.controllers);
    for (const { servers } of cluster.groups) {
      cluster.crash(await cluster.waitForLeader(servers));
      await cluster.run(client, 'appends of a clerk that knows where everything is', async (machine) => {
        await Promise.all(ONE_OF_EACH.map((key) => kept.of(machine).append(key, cluster.token())));
      });
      cluster.restart(...servers);
    }
    cluster.restart(...cluster.controllers);
    await cluster.leave(1);
    await cluster.run(client, 'looks and appends', readAndAppend(cluster));
  },
});

/** Part D: failures of the servers that drive a change. */
export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Failures during changes',
  tests: [
    crashes,
    powerFailures,
    pauses,
    cutOff,
    cutOffNewOwner,
    lonelyLeader,
    secondLeadership,
    controllerAway,
    ...administrators,
    longWorlds,
    ...scaleWorlds.D,
  ],
});
