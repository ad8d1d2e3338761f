import { defineTest } from '@lockstep/test-harness/suite';
import type { Test } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { drawLoad } from '../../src/load.ts';
import { acquireLate } from '../shared/late-writes.ts';
import { SEQUENCE_MS, SETTLE_MS } from '../shared/limits.ts';
import { HOLD_MS, LONG_HOLD_MS, takeTurns } from '../shared/locks.ts';
import type { Turns } from '../shared/locks.ts';
import { reliable, unreliable } from '../shared/networks.ts';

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

/** `kv/A/worlds` carries the points for this rule. */
const ownKeys = defineTest<Cluster>({
  id: 'kv/A/lock-keys',
  title: 'A lock uses only its own keys',
  about:
    'Two clients take turns with a lock. The lock may use the key that is its name, and keys that start ' +
    'with its name and a slash. Any other key could belong to another lock or to the application.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { isAlone: true, clients: 2, checksLockKeys: true },
  async run(cluster) {
    const begun = [];
    for (const [seed, client] of cluster.clients.entries()) {
      const task = takeTurns({ count: 0 }, { seed, isDoubtful: false, holdMs: HOLD_MS, name: 'printer' });
      begun.push(await cluster.begin(client, 'lock', task));
    }
    await cluster.sleep(10 * HOLD_MS);
    await cluster.stop();
    await cluster.ended(begun, 2 * SETTLE_MS, `no holder keeps the lock for more than ${HOLD_MS} ms`);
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
      // A random delay almost never puts a late write between a handle's read and its next write.
      if (isDoubtful) await cluster.run(cluster.client(0), 'locks', acquireLate, SEQUENCE_MS);
    },
  });
}

/** Tests of the lock. */
export const locks = [
  nested,
  ownKeys,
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
