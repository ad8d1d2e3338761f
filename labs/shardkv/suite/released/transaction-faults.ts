import { slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Draw } from '@lockstep/test-harness/suite';
import type { Begun, Cluster } from '../../src/cluster.ts';
import { ALL_SHARDS } from '../../src/keys.ts';
import { ELECTION_MS, LOG_BYTES, QUIET_MS } from '../../src/numbers.ts';
import { drawSeeds, readAll } from '../../src/tasks.ts';
import { audit, bankLoad, beginTransactions, openAccounts } from '../../src/transaction-load.ts';
import { BACKLOG_MS, LOSSY_MS, TRANSACTIONS_MS } from '../shared/limits.ts';
import { duplicating, reliable, unreliable } from '../shared/networks.ts';
import { FEW } from '../shared/settings.ts';

interface FailurePlan {
  readonly seeds: readonly number[];
  readonly failures: readonly {
    readonly group: number;
    readonly effects: number;
    readonly ms: number;
    readonly shard: number;
  }[];
}

function drawFailures(draw: Draw, clients: number, count: number, maxEffects: number): FailurePlan {
  return {
    seeds: drawSeeds(draw, clients),
    failures: Array.from({ length: count }, () => ({
      group: draw.integer(1, 3),
      effects: draw.integer(1, maxEffects),
      ms: draw.integer(10, 200),
      shard: draw.integer(0, FEW.length - 1),
    })),
  };
}

/** Runs transactions on a few keys through a sequence of failures. */
async function underFailures(
  cluster: Cluster,
  { seeds, failures }: FailurePlan,
  suffer: (failure: FailurePlan['failures'][number]) => Promise<void>,
): Promise<void> {
  await cluster.join(1, 2, 3);
  await cluster.run(cluster.client(0), 'a first look', readAll());
  const begun = await beginTransactions(cluster, seeds, { keys: FEW, restMs: 20 });
  for (const failure of failures) await suffer(failure);
  await cluster.stop();
  await cluster.ended(begun, 'all faults had been healed', TRANSACTIONS_MS);
  await cluster.run(cluster.client(0), 'a last look', readAll(FEW), BACKLOG_MS);
}

/** Tests that a new leader finishes its predecessor's transactions. */
export const leaderCrashes = defineTest<Cluster, FailurePlan>({
  id: 'shardkv/E/leader-crashes',
  title: 'Leaders crash in the middle of transactions',
  about:
    'While clients run transactions, group leaders repeatedly crash and restart. Coordinators and ' +
    'participants are replaced in the middle of their transactions.',
  points: 1,
  replacedBy: 'shardkv/E/worlds',
  servers: 3,
  network: reliable,
  disk: slowDisk,
  settings: { clients: 3 },
  plan: (draw) => drawFailures(draw, 3, 5, 25),
  run: (cluster, plan) =>
    underFailures(cluster, plan, async ({ group, effects, ms }) => {
      const leader = await cluster.waitForLeader(cluster.group(group).servers);
      cluster.world.crashAfterEffects(leader, effects);
      await cluster.sleep(ELECTION_MS / 3 + ms);
      cluster.crash(leader);
      cluster.restart(leader);
    }),
});

/** Tests that votes survive a restart of the whole group. */
export const transactionPowerFailures = defineTest<Cluster, FailurePlan>({
  id: 'shardkv/E/power-failures',
  title: 'Groups lose power in the middle of transactions',
  about:
    'All servers of a group crash at once, and restart from their logs and snapshots. A group that has ' +
    'voted for a transaction must keep that promise.',
  points: 1,
  replacedBy: 'shardkv/E/worlds',
  servers: 3,
  network: unreliable,
  settings: { clients: 3, maxLogBytes: LOG_BYTES / 4 },
  plan: (draw) => drawFailures(draw, 3, 6, 30),
  run: (cluster, plan) =>
    underFailures(cluster, plan, async ({ group, effects, ms }) => {
      const { servers } = cluster.group(group);
      cluster.world.crashAfterEffects(await cluster.waitForLeader(servers), effects);
      await cluster.sleep(100 + ms / 2);
      cluster.crash(...servers);
      await cluster.sleep(ms);
      cluster.restart(...servers);
    }),
});

/** Tests that a deposed leader's old transactions do no harm. */
export const pausedLeaders = defineTest<Cluster, FailurePlan>({
  id: 'shardkv/E/paused-leaders',
  replacedBy: 'shardkv/E/scale-worlds',
  title: 'Leaders are paused in the middle of transactions',
  about:
    "A group's leader is paused in the middle of transactions, and other servers commit or abort them. " +
    'Then the old leader wakes up to a backlog of messages and resumes its old work.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { clients: 3 },
  plan: (draw) => drawFailures(draw, 3, 4, 1),
  run: (cluster, plan) =>
    underFailures(cluster, plan, async ({ group, ms }) => {
      const leader = await cluster.waitForLeader(cluster.group(group).servers);
      cluster.world.pause(leader);
      await cluster.sleep(ELECTION_MS * 0.6);
      cluster.world.resume(leader);
      await cluster.sleep(ms);
    }),
});

/** Tests that transactions survive handovers. */
export const moves = defineTest<Cluster, FailurePlan>({
  id: 'shardkv/E/moves',
  replacedBy: 'shardkv/E/scale-worlds',
  title: 'Shards move in the middle of transactions',
  about:
    'A few shards keep moving between groups while clients use their keys in transactions. Both decided ' +
    'and undecided transactions must survive each move.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { clients: 4 },
  plan: (draw) => drawFailures(draw, 4, 12, 1),
  run: (cluster, plan) =>
    underFailures(cluster, plan, async ({ group, ms, shard }) => {
      await cluster.move(shard, group);
      await cluster.sleep(ms / 2);
    }),
});

/** Tests transactions under handovers, power failures and a bad network at once. */
export const everything = defineTest<Cluster, FailurePlan>({
  id: 'shardkv/E/everything',
  title: 'Bank transfers under all faults',
  about:
    'Clients transfer money between all shards while shards move and groups lose power. Messages are ' +
    'lost, delayed and duplicated. No money may be lost or created.',
  points: 1,
  replacedBy: 'shardkv/E/worlds',
  servers: 3,
  network: duplicating,
  settings: { clients: 4, maxLogBytes: LOG_BYTES },
  plan: (draw) => drawFailures(draw, 4, 6, 30),
  async run(cluster, { seeds, failures }) {
    cluster.allowAtLeast(LOSSY_MS);
    await cluster.join(1, 2, 3);
    await cluster.run(cluster.client(0), 'money comes in', openAccounts);
    const begun: Begun[] = [];
    for (const [place, client] of cluster.clients.entries()) {
      begun.push(await cluster.begin(client, 'transfers', bankLoad(seeds[place] ?? place, 30)));
    }
    for (const [round, { group, effects, ms }] of failures.entries()) {
      const { servers } = cluster.group(group);
      const leader = await cluster.waitForLeader(servers);
      cluster.world.crashAfterEffects(leader, effects);
      if (round % 3 === 0) await cluster.leave(group);
      else await cluster.move((round * 5) % ALL_SHARDS.length, group);
      await cluster.sleep(ms);
      cluster.crash(...servers);
      await cluster.sleep(ms);
      cluster.restart(...servers);
      if (round % 3 === 0) await cluster.join(group);
    }
    await cluster.sleep(QUIET_MS / 2);
    await cluster.stop();
    await cluster.ended(begun, 'all faults had been healed', TRANSACTIONS_MS);
    await cluster.run(cluster.client(0), 'an audit', audit, TRANSACTIONS_MS);
  },
});
