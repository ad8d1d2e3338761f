import { Lcg } from '@lockstep/test-harness/services';
import type { Task } from '../../src/client.ts';
import { UnknownOutcomeClerk } from '../../src/unknown-outcome-clerk.ts';

/** How long a lock is held. This is long enough to notice a second holder. */
export const HOLD_MS = 10;
/**
 * A longer hold time, for tests with unknown outcomes. A buggy client needs many round trips to release another
 * client's lock, so that client must hold it for long enough.
 */
export const LONG_HOLD_MS = 150;

/** Counts how often a lock was acquired. */
export interface Turns {
  count: number;
}

/** Acquires and releases a lock until the machine is told to stop. */
export function takeTurns(
  turns: Turns,
  {
    seed,
    isDoubtful,
    holdMs,
    name = 'l',
  }: {
    readonly seed: number;
    readonly isDoubtful: boolean;
    readonly holdMs: number;
    readonly name?: string;
  },
): Task {
  return async (machine) => {
    const own = machine.makeClerk();
    const random = new Lcg(seed);
    const sleep = (ms: number): Promise<void> => machine.sleep(ms);
    const lock = machine.makeLock(
      isDoubtful ? new UnknownOutcomeClerk(own, random, sleep, machine.doubted) : own,
      name,
    );
    while (!machine.isStopping) {
      await lock.acquire();
      turns.count++;
      await machine.sleep(isDoubtful ? random.below(holdMs) : holdMs);
      await lock.release();
      await machine.sleep(random.below(20));
    }
  };
}
