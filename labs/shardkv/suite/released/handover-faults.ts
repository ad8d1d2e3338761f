import type { NodeId } from '@lockstep/api';
import { slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { ELECTION_MS, LOG_BYTES, QUIET_MS } from '../../src/numbers.ts';
import { shardsOf } from '../../src/served.ts';
import { appendToAll, beginLoads, drawSeeds, readAll, readAndAppend } from '../../src/tasks.ts';
import { BACKLOG_MS } from '../shared/limits.ts';
import { reliable, unreliable } from '../shared/networks.ts';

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
    await cluster.run(cluster.administrator(), 'looks and appends', readAndAppend(cluster, keys), BACKLOG_MS);
  }
  await cluster.stop();
  await cluster.ended(begun, 'all faults had been healed', BACKLOG_MS);
  await cluster.run(cluster.client(0), 'a last look', readAll(), BACKLOG_MS);
}

/** Tests that a new leader finishes an interrupted handover. */
export const handoverCrashes = defineTest<Cluster, DriverPlan>({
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
      await cluster.run(cluster.administrator(), 'a look without it', readAll(), BACKLOG_MS);
      cluster.restart(leader);
    }),
});

/** Tests that a handover survives a restart of the whole group. */
export const handoverPowerFailures = defineTest<Cluster, DriverPlan>({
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

/** Tests that a paused leader's old handover does no harm. */
export const deposedDrivers = defineTest<Cluster, DriverPlan>({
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
        BACKLOG_MS,
      );
      cluster.world.resume(leader);
      await cluster.sleep(QUIET_MS / 2);
    }),
});

/** Tests that the uncommitted steps of a handover don't count. */
export const cutOffDrivers = defineTest<Cluster, DriverPlan>({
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
        BACKLOG_MS,
      );
      cluster.network.heal();
      await cluster.sleep(QUIET_MS / 3);
    }),
});
