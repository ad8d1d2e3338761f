import { disk } from '@lockstep/test-harness/faults';
import { defineTest } from '@lockstep/test-harness/suite';
import { CONTRACT_WAIT, type Cluster } from '../../src/cluster.ts';
import { boundData } from '../shared/costs.ts';
import { SETTLE_MS } from '../shared/limits.ts';
import { CART, isolateAll, ONE_COPY, reboot } from '../shared/steps.ts';

const counter = defineTest<Cluster>({
  id: 'dynamo/D/counter-anywhere',
  title: 'Any server can add to a counter',
  about:
    'Two servers add to a counter that only one of them owns. They add again after the handoff, and every ' +
    'addition must count.',
  points: 0.25,
  servers: 2,
  settings: ONE_COPY,
  async run(cluster) {
    await cluster.ready();
    for (const [turn, amount] of [1, 10, 100, 1000].entries()) {
      await cluster.update(cluster.at(turn), 'visits', { kind: 'add', amount });
      await cluster.settleData(['visits']);
    }
  },
});

const counterAlone = defineTest<Cluster>({
  id: 'dynamo/D/counter-alone',
  title: "A server adds to a counter while it can't reach the owner",
  about:
    'Two servers add to a counter that only one of them owns, and are cut off after the handoff. Each ' +
    'accepts two additions at once, crashes right after its replies, and then adds a negative amount. ' +
    'Every addition must count once.',
  points: 0,
  servers: 2,
  settings: ONE_COPY,
  async run(cluster) {
    const add = (server: string, amount: number): Promise<void> =>
      cluster.update(server, 'visits', { kind: 'add', amount });
    await cluster.ready();
    for (const server of cluster.servers) await add(server, 1);
    await cluster.settleData(['visits']);
    isolateAll(cluster);
    cluster.waitLimits = { ...CONTRACT_WAIT, withinMs: SETTLE_MS };
    for (const server of cluster.servers) {
      cluster.world.useDisk(server, disk({ writeMs: [10, 10], survival: 0 }));
      await Promise.all([add(server, 10), add(server, 100)]);
      await reboot(cluster, [server]);
      await add(server, -1000);
    }
    await cluster.settleData(['visits']);
  },
});

const set = defineTest<Cluster>({
  id: 'dynamo/D/set-anywhere',
  title: 'Any server can change a set',
  about:
    'Two servers insert the same members at once, into a set that only one of them owns. Each then erases ' +
    'one member. A read must return the remaining member once, and repeated inserts must not fill the ' +
    'disk.',
  points: 0.25,
  servers: 2,
  settings: ONE_COPY,
  async run(cluster) {
    const { world, servers } = cluster;
    await cluster.ready();
    isolateAll(cluster);
    for (const member of [...servers, 'lamp'])
      await Promise.all(servers.map((server) => cluster.update(server, CART, { kind: 'insert', member })));
    await cluster.settleData([CART]);
    for (const server of servers) await cluster.update(server, CART, { kind: 'erase', member: server });
    await cluster.settle([]);
    for (const { members } of await cluster.readDataEverywhere([CART]))
      world.bound('duplicate set members', members.length - new Set(members).size, { atMost: 0 });
    await boundData(cluster, CART, () => ({ kind: 'insert', member: 'lamp' }));
  },
});

const register = defineTest<Cluster>({
  id: 'dynamo/D/register-anywhere',
  title: 'Any server can assign to a register',
  about:
    'Two servers take turns assigning to a register that only one of them owns. Each value must replace ' +
    "the previous one, whether it's greater or smaller.",
  points: 0.25,
  servers: 2,
  settings: ONE_COPY,
  async run(cluster) {
    await cluster.ready();
    for (const [turn, value] of ['c', 'b', 'a', 'd', 'e'].entries()) {
      await cluster.update(cluster.at(turn), 'name', { kind: 'assign', value });
      await cluster.settleData(['name']);
    }
  },
});

/** Tests of updates on a server that doesn't own the key. A store without part C may ignore the options. */
export const anyServer = [counter, counterAlone, set, register];
