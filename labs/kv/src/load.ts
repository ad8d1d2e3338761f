import { OutcomeUnknown } from '@lockstep/api';
import type { KvClerk } from '@lockstep/api';
import type { Draw } from '@lockstep/test-harness/suite';
import { mixedLoad as sharedLoad } from '@lockstep/test-harness/services';
import type { MixedLoad } from '@lockstep/test-harness/services';
import type { Task } from './client.ts';
import type { Cluster } from './cluster.ts';

/** Options for a load that runs until it's stopped. */
export interface LoadOptions extends Pick<MixedLoad, 'restMs' | 'width'> {
  readonly keys: number;
}

/** Draws one seed for each client's load. */
export function drawLoad(draw: Draw, clients: number): number[] {
  return Array.from({ length: clients }, () => draw.integer(0, 2_147_483_647));
}

/** Runs mixed operations on the shared keys `k0`, `k1`, …; see the simulator's `mixedLoad`. */
export function mixedLoad(cluster: Cluster, seed: number, { keys, ...options }: LoadOptions): Task {
  const names = Array.from({ length: keys }, (_, i) => `k${i}`);
  const load = { ...options, keys: names, token: () => cluster.token() };
  return (client) => sharedLoad(client.makeClerk(), client, seed, load);
}

/** Ignores an unknown outcome. The judges have already seen it. */
export async function ignoreUnknownOutcome(operation: () => Promise<unknown>): Promise<void> {
  try {
    await operation();
  } catch (error) {
    if (!(error instanceof OutcomeUnknown)) throw error;
  }
}

/** Reads every key once, so that the judges can check the values against the history. */
export function readAll(keys: number): Task {
  return async (client) => {
    const clerk = client.makeClerk();
    for (let key = 0; key < keys; key++) await clerk.get(`k${key}`);
  };
}

/** Repeats an operation in `width` parallel loops, with pauses, until the machine is stopped. */
export function again(
  ask: (clerk: KvClerk) => Promise<unknown>,
  { width, restMs }: { readonly width: number; readonly restMs: number },
): Task {
  return async (client) => {
    const clerk = client.makeClerk();
    const threads = Array.from({ length: width }, async () => {
      while (!client.isStopping) {
        await ask(clerk);
        await client.sleep(restMs);
      }
    });
    await Promise.all(threads);
  };
}
