import type { ShardClerk, ShardWrite } from '@lockstep/api';
import { compose, uniformDelay } from '@lockstep/test-harness/faults';
import { overlapPairs, PAIRS_OVERLAPPED, singleOperations } from '@lockstep/test-harness/services';
import type { Contender, Contest } from '@lockstep/test-harness/services';
import { defineGeneralTest } from '@lockstep/test-harness/suite';
import type { Cluster, Task } from '../../src/cluster.ts';
import { ALL_SHARDS, keyOf } from '../../src/keys.ts';
import { TRANSACTIONS_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { recover } from '../shared/quiet.ts';
import { PATIENT_MS } from '../shared/settings.ts';

/** The longest delay of a message. The shortest is 1 ms. */
const DELAYS_MS = [1, 3, 10];

/** Returns the kinds of transactions that a design may treat differently. */
function transactions(cluster: Cluster): Contender<ShardClerk>[] {
  const write = (key: string, version?: number): ShardWrite => ({
    key,
    value: cluster.token(),
    ...(version === undefined ? {} : { version }),
  });
  const kind = (
    name: string,
    moments: number,
    contents: (contest: Contest) => Parameters<ShardClerk['transact']>,
  ): Contender<ShardClerk> => ({
    name,
    moments,
    perform: async (clerk, contest) => (await clerk.transact(...contents(contest))).hasCommitted,
  });
  return [
    kind('a conditional transaction', 3, ({ key, other, version }) => [
      [key],
      [write(key, version), write(other)],
    ]),
    kind('a transaction on one key', 2, ({ key, version }) => [[], [write(key, version)]]),
    kind('a transaction that reads the key', 2, ({ key, other }) => [[key], [write(other)]]),
    kind('a transaction that writes the key', 2, ({ key, other }) => [[other], [write(key)]]),
    kind('a read-only transaction', 1, ({ key, other }) => [[key, other], []]),
  ];
}

/** Tests operations and transactions that really compete. */
export const pairWorlds = defineGeneralTest<Cluster, number>({
  id: 'shardkv/E/pair-worlds',
  title: 'Each pair of operations meets on one key',
  about:
    'A second clerk starts each kind of operation or transaction while the first clerk is in the middle of ' +
    'another one on the same key. Both know the current version, and the seed picks the moment. The results ' +
    'must fit some order of the two. If this test fails, check that every kind of operation respects the locks.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { groups: 2 },
  situations: { [PAIRS_OVERLAPPED]: 'always' },
  timeLimitMs: PATIENT_MS,
  plan: (draw) => draw.pick(DELAYS_MS),
  world: (delayMs) => ({ network: () => compose(reliable(), uniformDelay(1, delayMs)) }),
  async run(cluster) {
    const { draw } = cluster;
    await cluster.join(1, 2);
    const { shards: owners } = await cluster.configuration();
    const contenders = [...singleOperations(() => cluster.token()), ...transactions(cluster)];
    // Each pair keeps its two keys, so that a failure is about those alone.
    const pairs = draw.sample(ALL_SHARDS, contenders.length).map((shard, i) => {
      const elsewhere = ALL_SHARDS.filter((one) => owners[one] !== owners[shard]);
      return { key: keyOf(shard), other: keyOf(draw.pick(elsewhere), 1 + (i % 7)) };
    });
    cluster.pollEvery(10);
    const hasMet = await overlapPairs({
      contenders,
      keys: () => pairs.map((pair) => (draw.chance(0.5) ? pair : { key: pair.other, other: pair.key })),
      uniform: () => draw.uniform(),
      run: (what, task: Task) => cluster.run(cluster.client(0), what, task, TRANSACTIONS_MS),
    });
    if (hasMet) cluster.reached(PAIRS_OVERLAPPED);
    await recover(cluster, { keys: pairs.flatMap(({ key, other }) => [key, other]) });
  },
});
