import type { ShardClerk } from '@lockstep/api';
import type { Cluster } from '../../src/cluster.ts';

/** In a simple design, a transaction across two groups takes about as long as this many operations. */
export const TRANSACTION_WEIGHT = 6;

/** One operation on `key`. `other` is used only by transactions across two shards. */
export type Operation = (clerk: ShardClerk, key: string, other: string) => Promise<unknown>;

/** A cluster, and whether its test is in the part that asks for transactions. */
export interface Workload {
  readonly cluster: Cluster;
  readonly hasTransactions: boolean;
}

/** Returns one operation of each kind that the lab has asked for so far. */
export function operationsOf({ cluster, hasTransactions }: Workload): Operation[] {
  const single: Operation[] = [
    (clerk, key) => clerk.append(key, cluster.token()),
    (clerk, key) => clerk.get(key),
    (clerk, key) => clerk.putIf(key, cluster.token(), 1),
    (clerk, key) => clerk.put(key, cluster.token()),
  ];
  const transactions: Operation[] = [
    (clerk, key, other) =>
      clerk.transact(
        [key],
        [key, other].map((one) => ({ key: one, value: cluster.token() })),
      ),
    (clerk, key, other) => clerk.transact([other, key], []),
    (clerk, key) => clerk.transact([], [{ key, value: cluster.token() }]),
  ];
  return hasTransactions ? [...transactions, ...single] : single;
}

/** How many plain operations the slowest of these operations counts as. */
export function weightOf({ hasTransactions }: Workload): number {
  return hasTransactions ? TRANSACTION_WEIGHT : 1;
}
