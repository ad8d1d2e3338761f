import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { keyNames, THREE_COPIES } from '../shared/steps.ts';

const OLD = ['n1', 'n2', 'n3'];
const NEW = ['n4', 'n5', 'n6'];

/** Tests the order of membership changes. `dynamo/C/scale-worlds` carries the points for this rule. */
export const highestChange = defineTest<Cluster>({
  id: 'dynamo/C/highest-change',
  title: 'The membership change with the highest number wins',
  about:
    'Change 2 replaces all three members. Change 1, which lists the old members, arrives after it. It ' +
    'arrives once more after the old members are gone and the new ones have restarted. The servers ' +
    'must ignore it both times.',
  points: 0,
  servers: 6,
  settings: { ...THREE_COPIES, members: OLD },
  async run(cluster) {
    const keys = keyNames(10);
    await cluster.ready();
    for (const key of keys) await cluster.put(cluster.at(0), key);
    await cluster.world.uncut(() => cluster.setMembers(cluster.at(0), NEW, 2));
    for (const server of OLD) await cluster.setMembers(server, OLD, 1);
    await cluster.settle([]);
    for (const server of OLD) cluster.retire(server);
    await cluster.settle(keys);
    cluster.crash(...NEW);
    await cluster.repair();
    for (const server of NEW) await cluster.setMembers(server, OLD, 1);
    await cluster.settle(keys);
  },
});
