import type { ShardWrite } from '@lockstep/api';
import type { StartedTask } from '../../../src/cluster.ts';
import { ALL_SHARDS } from '../../../src/keys.ts';
import { ELECTION_MS } from '../../../src/numbers.ts';
import { ClerkCache } from '../../../src/tasks.ts';
import { TRANSACTIONS_MS } from '../../shared/limits.ts';
import { TRANSACTION_WEIGHT } from '../../shared/operations.ts';
import type { Owners } from '../owners.ts';
import { slownessOf } from '../plan.ts';
import { forEach, upTo } from '../stage.ts';
import type { Stage } from '../stage.ts';

/** With this delay between groups, a client can get its answer before a participant receives the decision. */
const APART_MS = 6;

function writesTo({ cluster }: Stage, keys: readonly string[]): ShardWrite[] {
  return keys.map((key) => ({ key, value: cluster.token() }));
}

/**
 * Runs four cases: a transaction with many keys, a transaction with a large value, a long series of transactions, and
 * many that compete for the same keys.
 */
export async function runTransactions(stage: Stage, owners: Owners): Promise<void> {
  const { cluster, step } = stage;
  const { shard, transactionKeys, transactions } = step;
  const client = cluster.client(0);
  // The keys are in all shards or in just three.
  const shards = ALL_SHARDS.filter((one) => step.isAscii || one % 4 === shard % 4);
  const wide = shards.flatMap((one) => stage.keys(one, 'wide', Math.ceil(transactionKeys / shards.length)));
  const opposite = owners.opposite(shard);
  const pair = (purpose: string): string[] => [shard, opposite].map((one) => stage.key(one, purpose));
  const large = pair('large').map((key, place) => ({
    key,
    value: place === 0 ? stage.value(step.transactionBytes) : cluster.token(),
  }));
  // Try a simple transaction first. If the store can't commit any transaction, the later cases would retry until the
  // run's budget ran out.
  await stage.run(client, 'a transaction over two groups', TRANSACTION_WEIGHT, async (machine) => {
    await machine.makeClerk().transact([], writesTo(stage, pair('first')));
  });
  await stage.run(
    client,
    `transactions over ${wide.length} keys`,
    TRANSACTION_WEIGHT * (wide.length + 3),
    async (machine) => {
      const clerk = machine.makeClerk();
      await clerk.transact([], writesTo(stage, wide));
      // Only the last condition fails.
      const refused = writesTo(stage, wide).map((write, i) => ({
        ...write,
        version: i === wide.length - 1 ? 0 : 1,
      }));
      await clerk.transact(wide.toReversed(), refused);
      await forEach([...wide.slice(0, 1), ...wide.slice(-1)], (key) => clerk.get(key));
      await clerk.transact([], large);
      await clerk.transact(pair('large'), []);
    },
  );
  await stage.run(
    client,
    `${transactions} transactions in a row`,
    TRANSACTION_WEIGHT * transactions,
    async (machine) => {
      const [clerk, keys] = [machine.makeClerk(), pair('series')];
      for (let i = 0; i < transactions; i++) await clerk.transact(keys, writesTo(stage, keys));
    },
  );
  await contend(stage, pair('wanted'), owners.of(step.isOneWay ? opposite : shard));
}

/** Starts transactions that want the same keys, and pauses a group's leader in the middle of them. */
async function contend(stage: Stage, wanted: readonly string[], group: number): Promise<void> {
  const { cluster, step } = stage;
  const { contenders, effects } = step;
  const what = `${contenders} transactions over the same keys`;
  const begun = await cluster.begin(cluster.client(0), what, async (machine) => {
    const orders = upTo(contenders).map((i) => (i % 2 === 0 ? wanted : wanted.toReversed()));
    await Promise.all(orders.map((keys) => machine.makeClerk().transact(keys, writesTo(stage, keys))));
    await machine.makeClerk().transact(wanted, []);
  });
  await cluster.sleep((effects / 4) * (0.5 + slownessOf(step)));
  const leader = await cluster.waitForLeader(cluster.group(group).servers);
  cluster.world.pause(leader);
  await cluster.sleep(ELECTION_MS * 0.7);
  cluster.world.resume(leader);
  const withinMs = stage.limitMs({ operations: TRANSACTION_WEIGHT * contenders, baseMs: TRANSACTIONS_MS });
  await cluster.ended([begun], 'all groups were up', withinMs);
}

/** Transactions that were in progress at the start of an outage, and their keys. */
export interface Interrupted {
  readonly begun: StartedTask;
  readonly keys: readonly string[];
}

/** Starts transactions that each write their own keys in two groups. Returns when the step's outage should start. */
export async function beginInterrupted(stage: Stage, owners: Owners): Promise<Interrupted> {
  const { cluster, step } = stage;
  const { shard, interrupted, moment } = step;
  // Some of these shards are frozen for a handover during the outage, and the rest stay where they are.
  const pairs = upTo(interrupted).map((i) => {
    const first = (shard + 5 * i) % ALL_SHARDS.length;
    const others = ALL_SHARDS.filter((one) => owners.of(one) !== owners.of(first));
    return [first, others[i % others.length] ?? 0].map((one, side) => stage.key(one, `cut${i}-${side}-`));
  });
  const [machine, clerks] = [cluster.client(2), new ClerkCache()];
  await stage.run(machine, 'a look', ALL_SHARDS.length, async (one) => {
    await forEach(ALL_SHARDS, (each) => clerks.of(one).get(stage.key(each, 'cut')));
  });
  stage.useNetwork({ groupsApartMs: APART_MS });
  let answered = 0;
  const begun = await cluster.begin(machine, `${interrupted} transactions at once`, async (one) => {
    await Promise.all(
      pairs.map(async (keys) => {
        await clerks.of(one).transact([], writesTo(stage, keys));
        answered++;
      }),
    );
  });
  const hopMs = APART_MS + slownessOf(step);
  const latest = cluster.world.now + hopMs * (moment === 'answer' ? 3 * TRANSACTION_WEIGHT : moment);
  while (answered < interrupted / 2 && cluster.world.now < latest) await cluster.sleep(APART_MS / 6);
  stage.useNetwork();
  return { begun, keys: pairs.flat() };
}
