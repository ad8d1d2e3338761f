import { compose, labrpc, repetition, slowDisk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import type { StartedTask, Cluster, Task } from '../../src/cluster.ts';
import { LOG_BYTES } from '../../src/numbers.ts';
import { restartGroup } from '../../src/restart.ts';
import { readAll } from '../../src/tasks.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { all, keysOf } from '../shared/across-groups.ts';

const GROUPS = [1, 2, 3];
/**
 * The highest key number in a shard. In each round, the first transaction numbers its keys up from 0, and the second
 * numbers them down from this value.
 */
const LAST_KEY = 7;

/** Keeps writing each of these keys separately. */
function writeEach(cluster: Cluster, keys: readonly string[], restMs: number): Task {
  return async (machine) => {
    const clerk = machine.makeClerk();
    const threads = keys.map(async (key) => {
      while (!machine.isStopping) {
        await clerk.put(key, cluster.token());
        await machine.sleep(restMs);
      }
    });
    await Promise.all(threads);
  };
}

/** One transaction that reads and writes all of the keys. */
function writeAll(cluster: Cluster, keys: readonly string[]): Task {
  return async (machine) => {
    const writes = keys.map((key) => ({ key, value: cluster.token() }));
    await machine.makeClerk().transact(keys, writes);
  };
}

interface Cut {
  /** The group that is partitioned. */
  readonly away: number;
  /** The time from the start of the transaction to the partition, in ms. */
  readonly cutMs: number;
}

/** The delay of all duplicates. By then the restarted group has a leader, and others have written the same keys. */
const COPY_MS = 1300;
/** By this time the duplicates have arrived. If a group wrongly acted on one, it has also asked for the decision. */
const AWAY_MS = 1400;
/** By this time the decision is in a snapshot as well as in the log. */
const SNAPSHOT_MS = 300;
/** The approximate duration of a three-group transaction on these disks, in ms. */
const COURSE_MS = 60;

/** Tests that a duplicate request for a vote doesn't reopen a finished transaction. */
export const copiedVotes = defineTest<Cluster, readonly Cut[]>({
  id: 'shardkv/E/copied-votes',
  title: "Duplicates arrive while one group hasn't received the decision",
  about:
    'One of three groups is partitioned in the middle of two transactions, and may miss their decisions. ' +
    'Meanwhile the keys in the other groups are overwritten, and those groups receive a duplicate of ' +
    'every message. One of those groups also loses power. A finished transaction must not start again.',
  points: 1,
  servers: 3,
  network: () => compose(labrpc(), repetition(COPY_MS)),
  disk: slowDisk,
  settings: { clients: 2, maxLogBytes: LOG_BYTES / 4 },
  plan: (draw) =>
    [...GROUPS, ...GROUPS].map((away) => ({ away, cutMs: draw.integer(COURSE_MS / 3, COURSE_MS) })),
  async run(cluster, cuts) {
    const [one, other] = [cluster.client(0), cluster.client(1)];
    await cluster.join(...GROUPS);
    for (const [round, { away, cutMs }] of cuts.entries()) {
      // Two transactions use the same shards, so each participant sees both.
      const pair = [
        await keysOf(cluster, GROUPS, round),
        await keysOf(cluster, GROUPS, round, LAST_KEY - round),
      ];
      const keys = pair.flat();
      await cluster.run(other, 'a look', readAll(keys));
      const started: StartedTask[] = [];
      for (const each of pair)
        started.push(await cluster.begin(one, 'a transaction', writeAll(cluster, each)));
      await cluster.sleep(cutMs);
      const near = GROUPS.filter((group) => group !== away);
      cluster.cut(all(cluster, [away]), all(cluster, near));
      started.push(await cluster.begin(other, 'writes of the same keys', writeEach(cluster, keys, 150)));
      await cluster.sleep(SNAPSHOT_MS);
      const restore = await restartGroup(cluster, near[round % 2] ?? away);
      await cluster.sleep(AWAY_MS);
      cluster.network.heal();
      await cluster.stop();
      await cluster.ended(started, 'the network had healed', TRANSACTIONS_MS);
      restore();
      await cluster.run(other, 'a look at what was written', readAll(keys));
    }
  },
});
