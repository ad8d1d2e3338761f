import type { ShardClerk } from '@lockstep/api';
import { defineTest } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster } from '../../src/cluster.ts';
import { keyOf } from '../../src/keys.ts';
import { QUIET_MS } from '../../src/numbers.ts';
import { readAll } from '../../src/tasks.ts';
import { all } from '../shared/across-groups.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';

/** Many designs visit the shards in order, so the one that can't be reached lies between the others. */
const [LOW, MIDDLE, HIGH] = [keyOf(1), keyOf(5), keyOf(9)];
const KEYS = [LOW, MIDDLE, HIGH];
const OUTER = [LOW, HIGH];
/** No key reaches this version, so a write that expects it is rejected. */
const WRONG_VERSION = 1000;
const STALL_MS = QUIET_MS / 4;

type Use = (clerk: ShardClerk) => Promise<unknown>;

/** Runs `write` while `read` waits for the middle key's group. */
async function writeDuringRead(cluster: Cluster, read: Use, write: Use): Promise<void> {
  const started: StartedTask[] = [];
  cluster.cut(all(cluster, [2]), [...all(cluster, [1]), ...cluster.clients]);
  for (const [place, use] of [read, write].entries()) {
    const task = await cluster.begin(cluster.client(place), 'an operation', async (machine) => {
      await use(machine.makeClerk());
    });
    started.push(task);
    await cluster.sleep(STALL_MS);
  }
  cluster.network.heal();
  await cluster.ended(started, 'the network had healed', TRANSACTIONS_MS);
}

/** Tests that the keys that a transaction has read stay unchanged until it has read the rest. */
export const stalledReader = defineTest<Cluster>({
  id: 'shardkv/E/stalled-reader',
  title: 'Writes arrive while a transaction is reading',
  about:
    "A transaction reads three keys, and has to wait for one key's group. Meanwhile another client writes " +
    'the other two keys. The transaction must return entries that existed together, even if it is ' +
    'rejected because of a version.',
  points: 0,
  servers: 1,
  network: reliable,
  settings: { groups: 2, groupSize: 1, clients: 2 },
  async run(cluster) {
    await cluster.join(1, 2);
    await cluster.place({ [LOW]: 1, [MIDDLE]: 2, [HIGH]: 1 });
    // Let the groups find each other first.
    await cluster.clerk(cluster.client(0), { withinMs: TRANSACTIONS_MS }).transact(KEYS, []);

    const writes = (): { key: string; value: string }[] =>
      OUTER.map((key) => ({ key, value: cluster.token() }));
    const readOnly: Use = (clerk) => clerk.transact(KEYS, []);
    const rejected: Use = (clerk) =>
      clerk.transact(
        KEYS,
        writes().map((write) => ({ ...write, version: WRONG_VERSION })),
      );
    const transfer: Use = (clerk) => clerk.transact([], writes());
    const puts: Use = async (clerk) => {
      for (const { key, value } of writes()) await clerk.put(key, value);
    };
    for (const read of [readOnly, rejected]) {
      for (const write of [transfer, puts]) await writeDuringRead(cluster, read, write);
    }
    await cluster.run(cluster.client(0), 'a last look', readAll(KEYS));
  },
});
