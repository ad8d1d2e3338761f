import { compose, labrpc, reordering } from '@lockstep/test-harness/faults';
import { Lcg } from '@lockstep/test-harness/services';
import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { drawSeeds, readAll } from '../../src/tasks.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';

const CLIENTS = 5;
const LOAD_MS = 1500;
const WRITER_RESTS_MS = 5;
const READER_RESTS_MS = 20;

/** Tests that readers share their locks, and that a writer waits for the last of them. */
export const readers = defineTest<Cluster, number[]>({
  id: 'shardkv/E/readers',
  title: 'Many readers and one writer share keys',
  about:
    'Four clients keep reading up to three keys in three groups, while a fifth writes all three at once. ' +
    'Requests are reordered, so one reader may finish while another has read only some of its keys. No ' +
    'reader may see only part of a write.',
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), reordering(0.1, 60)),
  settings: { clients: CLIENTS },
  plan: (draw) => drawSeeds(draw, CLIENTS),
  async run(cluster, seeds) {
    await cluster.join(1, 2, 3);
    const { shards } = await cluster.configuration();
    const keys = [1, 2, 3].map((group) => keyOf(shards.indexOf(group)));
    const begun = [];
    for (const [place, client] of cluster.clients.entries()) {
      const task = place === 0 ? writer(cluster, keys) : reader(keys, new Lcg(seeds[place] ?? place));
      begun.push(await cluster.begin(client, place === 0 ? 'writes' : 'looks', task));
    }
    await cluster.sleep(LOAD_MS);
    await cluster.stop();
    await cluster.ended(begun, 'no server ever failed', TRANSACTIONS_MS);
    await cluster.run(cluster.client(0), 'a last look', readAll(keys));
  },
});

function writer(cluster: Cluster, keys: readonly string[]): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    while (!machine.isStopping) {
      await clerk.transact(
        [],
        keys.map((key) => ({ key, value: cluster.token() })),
      );
      await machine.sleep(WRITER_RESTS_MS);
    }
  };
}

/** Keeps reading one, two or all of the keys. */
function reader(keys: readonly string[], random: Lcg): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    while (!machine.isStopping) {
      const omitted = random.below(2 * keys.length);
      const some = keys.filter((_, place) => place !== omitted);
      await clerk.transact(random.below(3) === 0 ? some.slice(0, 1) : some, []);
      await machine.sleep(READER_RESTS_MS);
    }
  };
}
