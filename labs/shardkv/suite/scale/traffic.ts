import type { ClerkCache } from '../../src/tasks.ts';
import { weightOf } from '../shared/operations.ts';
import type { Operation } from '../shared/operations.ts';
import type { Stage } from './stage.ts';

/** The pause between the operations of a client that works in the background. */
export const REST_MS = 150;

/** What a client does in the background. */
export interface Traffic {
  readonly clerk: ClerkCache;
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
