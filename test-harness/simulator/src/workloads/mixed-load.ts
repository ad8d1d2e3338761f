import type { KvClerk } from '@lockstep/api';
import type { ClientMachine } from '../clients/client-machine.ts';
import { Lcg } from '../draws/lcg.ts';

/** A client workload that runs until it is stopped. */
export interface MixedLoad {
  readonly keys: readonly string[];
  /** The longest pause between two operations, in ms. */
  readonly restMs: number;
  /** The number of operations in flight. Default: 1. */
  readonly width?: number;
  /** Returns a unique string to use as a value. */
  readonly token: () => string;
}

/**
 * Runs a mix of gets, appends and puts until the machine is told to stop. Every other key gets only appends, so that
 * a put can't hide what happened to it.
 */
export async function mixedLoad(
  clerk: KvClerk,
  machine: ClientMachine,
  seed: number,
  load: MixedLoad,
): Promise<void> {
  const threads = Array.from({ length: load.width ?? 1 }, (_, i) =>
    thread(clerk, machine, new Lcg(seed + i), load),
  );
  await Promise.all(threads);
}

async function thread(
  clerk: KvClerk,
  machine: ClientMachine,
  random: Lcg,
  { keys, restMs, token }: MixedLoad,
): Promise<void> {
  while (!machine.isStopping) {
    const place = random.below(keys.length);
    await mixedOperation(clerk, keys[place] ?? '', place % 2 === 0, random.below(10), token());
    if (restMs > 0) await machine.sleep(random.below(restMs * 10) / 10);
  }
}

/**
 * Runs one operation of a mixed load, selected by a number below 10. A number of 10 or more selects a conditional put
 * that expects a future version.
 */
export async function mixedOperation(
  clerk: KvClerk,
  key: string,
  isAppendOnly: boolean,
  choice: number,
  token: string,
): Promise<unknown> {
  if (choice < 4) return clerk.get(key);
  if (isAppendOnly || choice < 6) return clerk.append(key, token);
  if (choice < 7) return clerk.put(key, token);
  const { version } = await clerk.get(key);
  return clerk.putIf(key, token, version + Math.max(0, choice - 9));
}
