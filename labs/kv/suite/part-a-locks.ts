import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Task } from '../src/client.ts';
import type { Cluster } from '../src/cluster.ts';
import { DoubtfulClerk } from '../src/doubtful-clerk.ts';
import { drawLoad } from '../src/load.ts';
import { Lcg } from '@lockstep/test-harness/services';
import { SETTLE_MS } from '../src/numbers.ts';
import { reliable, unreliable } from './networks.ts';

/** How long a lock is held. This is long enough to notice a second holder. */
export const HOLD_MS = 10;
/**
 * A longer hold time, for tests with unknown outcomes. A buggy client needs many round trips to release another
 * client's lock, so that client must hold it for long enough.
 */
export const LONG_HOLD_MS = 150;

const nested = defineTest<Cluster>({
  id: 'kv/A/lock-basic',
  title: 'One client uses locks',
  about: 'One client repeatedly acquires and releases two locks, in different orders.',
  points: 1,
  servers: 1,
  course: ['TestReliableBasic', 'TestReliableNested', 'TestOneClientReliable'],
  network: reliable,
  settings: { isAlone: true },
  async run(cluster) {
    await cluster.run(cluster.client(0), 'locks', async (client) => {
      const clerk = client.makeClerk();
      const one = client.makeLock(clerk, 'one');
      const two = client.makeLock(clerk, 'two');
      for (let i = 0; i < 3; i++) {
        await one.acquire();
        await two.acquire();
        await one.release();
        await one.acquire();
        await two.release();
        await one.release();
      }
    });
  },
});

interface LockTest {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly points: number;
  readonly course?: readonly string[];
  readonly isDoubtful?: boolean;
  readonly isReliable?: boolean;
}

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
    const lock = machine.makeLock(isDoubtful ? new DoubtfulClerk(own, random, sleep) : own, name);
    while (!machine.isStopping) {
      await lock.acquire();
      turns.count++;
      await machine.sleep(isDoubtful ? random.below(holdMs) : holdMs);
      await lock.release();
      await machine.sleep(random.below(20));
    }
  };
}

/** Ten clients compete for one lock. */
function contention({ isDoubtful = false, isReliable = false, ...rest }: LockTest): Test<Cluster> {
  const [forMs, holdMs] = isDoubtful ? [4000, LONG_HOLD_MS] : [1500, HOLD_MS];
  return defineTest<Cluster, number[]>({
    ...rest,
    servers: 1,
    network: isReliable ? reliable : unreliable,
    settings: { isAlone: true, clients: 10 },
    situations: { 'the lock went from hand to hand': 'always' },
    plan: (draw) => drawLoad(draw, 10),
    async run(cluster, seeds) {
      const shared: Turns = { count: 0 };
      const begun = [];
      for (const [i, client] of cluster.clients.entries()) {
        const task = takeTurns(shared, { seed: seeds[i] ?? i, isDoubtful, holdMs });
        begun.push(await cluster.begin(client, 'lock', task));
      }
      await cluster.sleep(forMs);
      await cluster.stop();
      await cluster.ended(begun, 2 * SETTLE_MS, `no holder keeps the lock for more than ${holdMs} ms`);
      if (shared.count > cluster.clients.length) cluster.reached('the lock went from hand to hand');
    },
  });
}

/** Tests of the lock. */
export const locks = [
  nested,
  contention({
    id: 'kv/A/lock-contention',
    title: 'Ten clients compete for a lock',
    about:
      'Ten clients repeatedly acquire the same lock, hold it for 10 ms, and release it. Two clients must ' +
      'never hold it at the same time.',
    points: 1,
    course: ['TestManyClientsReliable'],
    isReliable: true,
  }),
  contention({
    id: 'kv/A/lock-unreliable',
    title: 'Ten clients compete for a lock on an unreliable network',
    about:
      'Ten clients compete for one lock while messages are lost. Two clients must never hold it at the ' +
      'same time.',
    points: 1,
    course: ['TestOneClientUnreliable', 'TestManyClientsUnreliable'],
  }),
  contention({
    id: 'kv/A/lock-in-doubt',
    title: "The lock works even if a write's outcome is unknown",
    about:
      'Half of the writes fail with OutcomeUnknown. Such a write may have been applied, may never be ' +
      'applied, or may be applied up to 300 ms later. Clients hold the lock for up to 150 ms. The lock ' +
      'must never have two holders, and must never get stuck.',
    points: 2,
    isDoubtful: true,
  }),
];
