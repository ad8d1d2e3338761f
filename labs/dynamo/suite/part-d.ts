import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../src/cluster.ts';
import { scaleWorlds } from './scale/index.ts';
import { stormTest } from './storms.ts';

/** Isolates every server. */
function cutApart(cluster: Cluster): void {
  cluster.split(...cluster.servers.map((server) => [server]));
}

const counter = defineTest<Cluster>({
  id: 'dynamo/D/counter',
  title: 'A counter survives a partition',
  about:
    'Three servers update a counter, first while connected and then while isolated. One of them crashes ' +
    'along the way. After the partition heals, every update must count exactly once.',
  points: 5,
  servers: 3,
  async run(cluster) {
    await cluster.ready();
    for (const [i, server] of cluster.servers.entries())
      await cluster.update(server, 'visits', { kind: 'add', amount: i + 1 });
    await cluster.settleData(['visits']);
    cutApart(cluster);
    for (const amount of [10, -3]) {
      for (const server of cluster.servers) await cluster.update(server, 'visits', { kind: 'add', amount });
      cluster.crash(cluster.at(0));
      cluster.restart(cluster.at(0));
      await cluster.ready();
    }
    await cluster.settleData(['visits']);
  },
});

const set = defineTest<Cluster>({
  id: 'dynamo/D/set',
  title: 'Items that are erased from a cart stay erased',
  about:
    'Two partitioned servers change the same set. An erased member must stay gone, unless the other ' +
    'server inserted it concurrently. It must also be possible to insert an erased member again.',
  points: 5,
  servers: 2,
  async run(cluster) {
    const [left, right] = [cluster.at(0), cluster.at(1)];
    const change = (server: string, kind: 'insert' | 'erase', ...members: string[]): Promise<void> =>
      members.reduce(
        (before, member) => before.then(() => cluster.update(server, 'cart', { kind, member })),
        Promise.resolve(),
      );
    await cluster.ready();
    await change(left, 'insert', 'book', 'lamp', 'pen', 'tea');
    await cluster.settleData(['cart']);
    cutApart(cluster);
    await change(left, 'erase', 'book', 'lamp');
    await change(right, 'insert', 'lamp', 'cup');
    await change(left, 'insert', 'mug');
    await cluster.settleData(['cart']);
    await change(right, 'erase', 'tea', 'lamp');
    await change(left, 'insert', 'book');
    await cluster.settleData(['cart']);
    await change(right, 'insert', 'tea');
    await cluster.settleData(['cart']);
  },
});

const register = defineTest<Cluster>({
  id: 'dynamo/D/register',
  replacedBy: 'dynamo/D/scale-worlds',
  title: 'A register converges to one value',
  about:
    'Partitioned servers assign different values to one register. After the partition heals, all of them ' +
    'must return the same one. A later assignment on any server must replace that value.',
  points: 4,
  servers: 3,
  async run(cluster) {
    await cluster.ready();
    for (const first of cluster.servers.keys()) {
      cutApart(cluster);
      for (const i of cluster.servers.keys()) {
        await cluster.update(cluster.at(first + i), 'name', { kind: 'assign', value: `${first}.${i}` });
      }
      await cluster.settleData(['name']);
      await cluster.update(cluster.at(first), 'name', { kind: 'assign', value: `${first}` });
      await cluster.settleData(['name']);
    }
  },
});

const storm = stormTest({
  id: 'dynamo/D/storm',
  title: 'Data types under random faults',
  points: 6,
  clients: 3,
  steps: 10,
  keys: 1,
  faults: ['split', 'split', 'crash', 'crash at work', 'power failure'],
  does: ['update'],
});

/** Part D. */
export const partD = definePart<Cluster>({
  id: 'D',
  title: 'Data that merges automatically',
  tests: [counter, set, register, storm, scaleWorlds.D],
});
