import type { KvClerk, ShardClerk } from '@lockstep/api';
import { Lcg, mixedLoad, mixedOperation } from '@lockstep/test-harness/services';
import type { Draw } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster, Task } from './cluster.ts';
import { ONE_OF_EACH } from './keys.ts';

/** Reads keys concurrently, so that the judges can check the values against the history. */
export function readAll(keys: readonly string[] = ONE_OF_EACH): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    await Promise.all(keys.map((key) => clerk.get(key)));
  };
}

/** Appends one token of the given length to each key, concurrently. */
export function appendToAll(cluster: Cluster, keys: readonly string[] = ONE_OF_EACH, length = 0): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    await Promise.all(keys.map((key) => clerk.append(key, cluster.token(length))));
  };
}

/** Reads each key, then appends to it. */
export function readAndAppend(cluster: Cluster, keys: readonly string[] = ONE_OF_EACH): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    await Promise.all(
      keys.map(async (key) => {
        await clerk.get(key);
        await clerk.append(key, cluster.token());
      }),
    );
  };
}

/** Draws one seed for each client's load. */
export function drawSeeds(draw: Draw, clients: number): number[] {
  return Array.from({ length: clients }, () => draw.integer(0, 2_147_483_647));
}

/** Options for a load that runs until it's stopped. */
export interface LoadOptions {
  readonly keys?: readonly string[];
  readonly restMs?: number;
  readonly width?: number;
  /** True if every second client only reads. */
  readonly hasReaders?: boolean;
  /** After this many operations, a new clerk replaces the old one. Default: never. */
  readonly visits?: number;
}

/** Reads random keys until the machine is stopped. */
function readers(keys: readonly string[], seed: number, restMs: number): Task {
  return async (machine) => {
    const [clerk, random] = [machine.makeClerk(), new Lcg(seed)];
    while (!machine.isStopping) {
      await clerk.get(keys[random.below(keys.length)] ?? '');
      await machine.sleep(random.below(restMs));
    }
  };
}

/**
 * Runs short-lived clerks that each make a few operations and are then discarded. The servers never learn that the
 * clerks received their last results.
 */
function visitors(
  cluster: Cluster,
  seed: number,
  { keys, restMs, visits }: Required<Pick<LoadOptions, 'keys' | 'restMs' | 'visits'>>,
): Task {
  return async (machine) => {
    const random = new Lcg(seed);
    while (!machine.isStopping) {
      const clerk = machine.makeClerk();
      for (let left = visits; left > 0 && !machine.isStopping; left--) {
        const place = random.below(keys.length);
        await mixedOperation(clerk, keys[place] ?? '', place % 2 === 0, random.below(13), cluster.token());
        await machine.sleep(random.below(restMs * 10) / 10);
      }
    }
  };
}

/** Starts a load on every client. */
export async function beginLoads(
  cluster: Cluster,
  seeds: readonly number[],
  { keys = ONE_OF_EACH, restMs = 40, width = 1, hasReaders = false, visits = 0 }: LoadOptions = {},
): Promise<StartedTask[]> {
  const started: StartedTask[] = [];
  for (const [place, client] of cluster.clients.entries()) {
    const seed = seeds[place] ?? place;
    const stay: Task = async (machine) => {
      const load = { keys, restMs, width, token: () => cluster.token() };
      await mixedLoad(machine.makeClerk(), machine, seed, load);
    };
    const task = visits > 0 ? visitors(cluster, seed, { keys, restMs, visits }) : stay;
    const isReader = hasReaders && place % 2 === 0;
    started.push(await cluster.begin(client, 'a load', isReader ? readers(keys, seed, restMs) : task));
  }
  return started;
}

/** Keeps a clerk for a later task on the same machine. */
export class ClerkCache {
  #clerk: ShardClerk | undefined;

  of(machine: { makeClerk(): ShardClerk }): KvClerk & ShardClerk {
    this.#clerk ??= machine.makeClerk();
    return this.#clerk;
  }
}
