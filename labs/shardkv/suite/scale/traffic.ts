import type { ShardClerk } from '@lockstep/api';
import type { Kept } from '../../src/tasks.ts';
import type { Stage } from './stage.ts';

/** The pause between the operations of a client that works in the background. */
export const REST_MS = 150;
/** In a simple design, a transaction across two groups takes about as long as this many operations. */
export const TRANSACTION_WEIGHT = 6;

/** One operation on `key`. `other` is used only by transactions across two shards. */
export type Operation = (clerk: ShardClerk, key: string, other: string) => Promise<unknown>;

/** Returns one operation of each kind that the lab has asked for so far. */
export function operationsOf({ cluster, hasTransactions }: Stage): Operation[] {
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
export function weightOf({ hasTransactions }: Stage): number {
  return hasTransactions ? TRANSACTION_WEIGHT : 1;
}

/** What a client does in the background. */
export interface Traffic {
  readonly clerk: Kept;
  /** The client repeats these operations in turn. */
  readonly operations: readonly Operation[];
  /** The two keys swap roles after each pass through the operations. The client reads both at the end. */
  readonly keys: readonly [string, string];
}

/** Runs `body` while a client keeps working. */
export async function whileWorking<Result>(
  stage: Stage,
  { clerk, operations, keys }: Traffic,
  body: () => Promise<Result>,
): Promise<Result> {
  const { cluster } = stage;
  // Don't use `cluster.stop`, which would wait for a paused client.
  const load = { isOver: false };
  const working = await cluster.begin(cluster.client(2), 'a load', async (machine) => {
    for (let i = 0; !load.isOver; i++) {
      const [key, other] = Math.floor(i / operations.length) % 2 === 0 ? keys : [keys[1], keys[0]];
      await operations[i % operations.length]?.(clerk.of(machine), key, other);
      await machine.sleep(REST_MS);
    }
    await Promise.all(keys.map((key) => clerk.of(machine).get(key)));
  });
  const result = await body();
  load.isOver = true;
  const withinMs = stage.limitMs({ operations: 1 + weightOf(stage), baseMs: stage.recoveryMs });
  await cluster.ended([working], 'all groups were up', withinMs);
  return result;
}
