import { SHARDS } from '@lockstep/api';
import type { Begun, Cluster } from '../src/cluster.ts';
import * as N from '../src/numbers.ts';
import { Kept } from '../src/tasks.ts';
import { outage } from './scale-outage.ts';
import { Owners } from './scale-owners.ts';
import type { Plan } from './scale-plan.ts';
import { forEach, Stage } from './scale-stage.ts';
import { runTransactions } from './scale-transactions.ts';

/** The pause between the operations of the client that works during handovers. */
const REST_MS = 150;
/** A smaller limit would be exceeded by Raft's own state. */
const SMALLEST_JUDGED_LOG = 250;

/** What the lab has asked for by the part that a test is in. */
export interface Asked {
  readonly hasTransactions: boolean;
  readonly limitsCalls: boolean;
}

/** Runs the rounds on a cluster with real groups. Costs are judged last, so that they hide no wrong answer. */
export async function playStore(
  cluster: Cluster,
  { rounds, maxLogBytes = 0 }: Plan,
  asked: Asked,
): Promise<void> {
  const owners = await Owners.ofAllGroups(cluster);
  let calls = 0;
  let stage: Stage | undefined;
  for (const round of rounds) {
    stage = new Stage(cluster, round, stage);
    calls = Math.max(calls, await playRound(stage, owners, asked));
  }
  if (asked.limitsCalls)
    cluster.world.bound('calls a second of a server, while a group is down', calls, {
      atMost: N.CALLS_AT_REST,
    });
  if (maxLogBytes < SMALLEST_JUDGED_LOG) return;
  await cluster.sleep(N.DELETION_MS);
  cluster.boundLogs(maxLogBytes);
}

/** Loads one shard, moves it through an outage, and reads everything back. Returns the idle calls per second. */
async function playRound(stage: Stage, owners: Owners, { hasTransactions }: Asked): Promise<number> {
  const { cluster, round } = stage;
  const { shard, inFlight } = round;
  const [client, unanswered] = [cluster.client(0), cluster.client(1)];
  const retried = stage.keys(shard, 'retried', inFlight);
  const retrying = await beginRetried(stage, retried, hasTransactions);
  await whileWorking(stage, async () => {
    for (let i = 0; i < round.handovers; i++) await owners.handOver(stage, shard);
  });
  const written = await fill(stage);
  if (hasTransactions) await runTransactions(stage, owners);
  await whileWorking(stage, () => owners.handOver(stage, shard, () => interrupt(stage, owners)));
  const calls = await outage(stage, owners, hasTransactions);
  cluster.world.resume(unanswered);
  const baseMs = hasTransactions ? N.TRANSACTIONS_MS : N.SETTLE_MS;
  await cluster.ended([retrying], 'all groups are there', stage.limitMs({ operations: inFlight, baseMs }));
  const keys = [...retried, ...written];
  await stage.run(client, 'a look at everything', keys.length, async (machine) => {
    const clerk = machine.makeClerk();
    await forEach(keys, (key) => clerk.get(key));
  });
  return calls;
}

/** Starts writes whose replies are lost. The clerk retries them only after everything else in the round. */
async function beginRetried(stage: Stage, keys: readonly string[], hasTransactions: boolean): Promise<Begun> {
  const { cluster } = stage;
  const [machine, kept] = [cluster.client(1), new Kept()];
  await stage.run(machine, 'a look', 1, async (one) => void (await kept.of(one).get(keys[0] ?? '')));
  return stage.beginUnanswered(machine, `${keys.length} writes at once`, async (one) => {
    const clerk = kept.of(one);
    await Promise.all(
      keys.map((key, place) => {
        const value = cluster.token();
        if (place % 2 === 0) return clerk.append(key, value);
        return hasTransactions ? clerk.transact([key], [{ key, value }]) : clerk.putIf(key, value, 0);
      }),
    );
  });
}

/** Crashes and restarts a leader in the middle of the round's handover, at one end of it or the other. */
async function interrupt({ cluster, round }: Stage, owners: Owners): Promise<void> {
  const { length } = cluster.groups;
  const owner = owners.of(round.shard);
  const leader = cluster.leader(
    cluster.group(round.isOneWay ? ((owner + length - 2) % length) + 1 : owner).servers,
  );
  if (leader === undefined || round.reboots) return;
  await cluster.crashAtWork(leader, round.effects, REST_MS);
  cluster.restart(leader);
}

/** Runs `body` while a client keeps writing to the round's shard and to the next one. */
async function whileWorking(stage: Stage, body: () => Promise<void>): Promise<void> {
  const { cluster, round } = stage;
  const keys = [round.shard, (round.shard + 1) % SHARDS].map((shard) => stage.key(shard, 'busy'));
  // `cluster.stop` would wait for the client that is paused.
  const load = { isOver: false };
  const working = await cluster.begin(cluster.client(2), 'a load', async (machine) => {
    const clerk = machine.makeClerk();
    for (let i = 0; !load.isOver; i++) {
      await clerk.append(keys[i % keys.length] ?? '', cluster.token());
      await machine.sleep(REST_MS);
    }
    await Promise.all(keys.map((key) => clerk.get(key)));
  });
  await body();
  load.isOver = true;
  await cluster.ended([working], 'all groups are there', stage.limitMs({ operations: 2 }));
}

/** Writes the round's keys, clerks and large value into its shard. Returns the keys. */
export async function fill(stage: Stage): Promise<string[]> {
  const { cluster, round } = stage;
  const { shard, clients, isLossy } = round;
  const many = stage.keys(shard, 'many', round.keys);
  const visited = stage.keys(shard, 'visited', Math.min(clients, 8));
  const large = stage.key(shard, 'large', round.keyBytes);
  const value = stage.value(round.valueBytes);
  stage.useNetwork({ isLossy });
  const what = `writes to ${many.length} keys, by ${clients} new clerks, and of ${round.valueBytes} bytes`;
  await stage.run(cluster.client(0), what, many.length + clients, async (machine) => {
    const clerk = machine.makeClerk();
    await forEach(many, (key) => clerk.append(key, cluster.token()));
    // Writes to one key don't overlap, because a long chain of overlapping writes is costly to judge.
    await forEach([...visited.entries()], async ([place, key]) => {
      for (let i = place; i < clients; i += visited.length)
        await machine.makeClerk().put(key, cluster.token());
    });
    await clerk.put(large, value);
  });
  stage.useNetwork();
  return [...many, ...visited, large];
}
