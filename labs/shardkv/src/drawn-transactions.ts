import type { KvEntry, ShardWrite } from '@lockstep/api';
import { Lcg, mixedOperation } from '@lockstep/test-harness/services';
import type { StartedTask, Cluster, Task } from './cluster.ts';
import type { RecordedShardClerk } from './recorded-shard-clerk.ts';

/** Options for a load that runs until it's stopped. */
interface DrawnTransactions {
  readonly keys: readonly string[];
  /** The longest pause between two operations. */
  readonly restMs: number;
}

/** The most keys that a transaction usually reads, and the most that it writes. Occasionally it uses all keys. */
const MOST = 3;

/**
 * Starts a load on every client: transactions of any shape, mixed with single-key operations that must not interleave
 * with them.
 */
export async function beginDrawnTransactions(
  cluster: Cluster,
  seeds: readonly number[],
  load: DrawnTransactions,
): Promise<StartedTask[]> {
  const started: StartedTask[] = [];
  for (const [place, client] of cluster.clients.entries())
    started.push(await cluster.begin(client, 'transactions', task(cluster, seeds[place] ?? place, load)));
  return started;
}

function task(cluster: Cluster, seed: number, { keys, restMs }: DrawnTransactions): Task {
  return async (machine) => {
    const [clerk, random] = [machine.makeClerk(), new Lcg(seed)];
    while (!machine.isStopping) {
      if (random.below(3) > 0) await transaction(cluster, clerk, keys, random);
      else {
        // Write one key and then read another. If a transaction reads the first key and writes the second, it must
        // not appear to run between these two operations.
        const [changed = '', seen = ''] = [keys[random.below(keys.length)], keys[random.below(keys.length)]];
        await mixedOperation(clerk, changed, false, random.below(13), cluster.token());
        await clerk.get(seen);
      }
      await machine.sleep(random.below(restMs * 10) / 10);
    }
  };
}

/** Runs one transaction. Half of them are conditional, on versions from an earlier read or on wrong ones. */
async function transaction(
  cluster: Cluster,
  clerk: RecordedShardClerk,
  keys: readonly string[],
  random: Lcg,
): Promise<void> {
  const written = some(keys, random);
  // The values read reveal the order of transactions. Without them, the judge would need a long search.
  const others = random.below(12) === 0 ? keys : some(keys, random);
  const reads = random.below(8) === 0 ? others : [...new Set([...others, ...written])];
  const hasConditions = random.below(2) === 0;
  const { entries } = hasConditions ? await clerk.transact(written, []) : { entries: [] };
  const writes = written.map((key, place): ShardWrite => {
    const value = random.below(6) === 0 ? '' : cluster.token();
    const version = hasConditions ? wanted(entries[place], random) : undefined;
    return version === undefined ? { key, value } : { key, value, version };
  });
  await clerk.transact(reads, writes);
}

/** Picks a write's expected version: usually the one that was read, sometimes none, sometimes a wrong one. */
function wanted(entry: KvEntry | undefined, random: Lcg): number | undefined {
  const choice = random.below(12);
  if (entry === undefined || choice < 3) return undefined;
  if (choice === 3) return 0;
  return choice === 4 ? entry.version + 1 : entry.version;
}

/** Picks some distinct keys, in random order. */
function some(keys: readonly string[], random: Lcg): string[] {
  const count = random.below(Math.min(MOST, keys.length) + 1);
  const left = [...keys];
  return Array.from({ length: count }, () => left.splice(random.below(left.length), 1)[0] ?? '');
}
