import type { ShardWrite } from '@lockstep/api';
import { Lcg } from '@lockstep/test-harness/services';
import { ACCOUNTS, amountOf, OPENING_BALANCE } from './accounts.ts';
import type { Client } from './client.ts';
import type { StartedTask, Cluster, Task } from './cluster.ts';
import type { RecordedShardClerk } from './recorded-shard-clerk.ts';

/** Options for a load that runs until it's stopped. */
export interface TransactionLoad {
  readonly keys: readonly string[];
  /** The longest pause between two operations. */
  readonly restMs: number;
}

/** Picks two different keys, in random order. */
function twoOf(keys: readonly string[], random: Lcg): [string, string] {
  const first = random.below(keys.length);
  const second = (first + 1 + random.below(Math.max(1, keys.length - 1))) % keys.length;
  return [keys[first] ?? '', keys[second] ?? ''];
}

/**
 * Runs a mix of operations on a few keys. It includes multi-key writes with and without conditions, read-only
 * transactions, and single-key operations that must not interleave with either.
 */
export function transactionLoad(cluster: Cluster, seed: number, { keys, restMs }: TransactionLoad): Task {
  return async (machine) => {
    const [clerk, random] = [machine.makeClerk(), new Lcg(seed)];
    while (!machine.isStopping) {
      await anyOperation(cluster, clerk, keys, random);
      await machine.sleep(random.below(restMs * 10) / 10);
    }
  };
}

async function anyOperation(
  cluster: Cluster,
  clerk: RecordedShardClerk,
  keys: readonly string[],
  random: Lcg,
): Promise<unknown> {
  const [one, two] = twoOf(keys, random);
  const write = (key: string): ShardWrite => ({ key, value: cluster.token() });
  switch (random.below(10)) {
    case 0:
    case 1:
      return clerk.transact([one, two], [write(two), write(one)]);
    case 2:
      return clerk.transact([one], [write(two)]);
    case 3:
      return clerk.transact([], [write(one), write(two)]);
    case 4:
    case 5: {
      const { version } = await clerk.get(one);
      return clerk.transact([two], [{ ...write(one), version }, write(two)]);
    }
    case 6:
      return clerk.transact(keys, []);
    case 7:
      return clerk.append(one, cluster.token());
    case 8:
      return clerk.put(two, cluster.token());
    default:
      return clerk.get(one);
  }
}

/** Starts a transaction load on every client. */
export async function beginTransactions(
  cluster: Cluster,
  seeds: readonly number[],
  load: TransactionLoad,
): Promise<StartedTask[]> {
  const started: StartedTask[] = [];
  for (const [place, client] of cluster.clients.entries()) {
    started.push(
      await cluster.begin(client, 'transactions', transactionLoad(cluster, seeds[place] ?? place, load)),
    );
  }
  return started;
}

/** Opens the accounts of the bank tests in one transaction. */
export const openAccounts: Task = async (machine) => {
  const value = `${OPENING_BALANCE}`;
  await machine.makeClerk().transact(
    [],
    ACCOUNTS.map((key) => ({ key, value })),
  );
};

/** Reads all accounts in one transaction. A judge checks the sum. */
export const audit: Task = async (machine) => {
  await machine.makeClerk().transact(ACCOUNTS, []);
};

/** Moves money between accounts, and occasionally audits them. */
export function bankLoad(seed: number, restMs: number): Task {
  return async (machine) => {
    const [clerk, random] = [machine.makeClerk(), new Lcg(seed)];
    while (!machine.isStopping) {
      if (random.below(5) === 0) await clerk.transact(ACCOUNTS, []);
      else await transfer(machine, clerk, random);
      await machine.sleep(random.below(restMs * 10) / 10);
    }
  };
}

/** Makes one transfer, and retries if another transaction gets between its read and its writes. */
async function transfer(machine: Client, clerk: RecordedShardClerk, random: Lcg): Promise<void> {
  const [from, to] = twoOf(ACCOUNTS, random);
  for (let hasCommitted = false; !hasCommitted && !machine.isStopping;) {
    const { entries } = await clerk.transact([from, to], []);
    const [source, target] = entries;
    if (source === undefined || target === undefined) return;
    const amount = Math.min(amountOf(source.value), 1 + random.below(20));
    ({ hasCommitted } = await clerk.transact(
      [],
      [
        { key: from, value: `${amountOf(source.value) - amount}`, version: source.version },
        { key: to, value: `${amountOf(target.value) + amount}`, version: target.version },
      ],
    ));
  }
}
