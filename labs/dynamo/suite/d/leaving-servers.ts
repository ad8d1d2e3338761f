import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { THREE_COPIES } from '../shared/steps.ts';

const OLD = ['n1', 'n2', 'n3'];
const NEW = ['n4', 'n5', 'n6'];
const LEFT = 'the servers that accepted the updates left';

/** Tests data types across a membership change. `dynamo/D/scale-worlds` carries the points for this rule. */
export const leavingServers = defineTest<Cluster>({
  id: 'dynamo/D/leaving-servers',
  title: 'Updates outlive the servers that accepted them',
  about:
    'Three members update a counter, a set and a register. If the store has setMembers, three other ' +
    'servers then replace them. Every update must still count.',
  points: 0,
  servers: 6,
  settings: { ...THREE_COPIES, members: OLD },
  situations: { [LEFT]: 'always' },
  // Part D doesn't depend on part C.
  avoidable: true,
  async run(cluster) {
    const { world } = cluster;
    await cluster.ready();
    for (const [i, server] of OLD.entries()) {
      await cluster.update(server, 'visits', { kind: 'add', amount: i + 1 });
      await cluster.update(server, 'visitors', { kind: 'insert', member: server });
      await cluster.update(server, 'latest', { kind: 'assign', value: server });
    }
    const canLeave = world.driver(cluster.at(0))?.hasSetMembers === true;
    if (canLeave) await world.uncut(() => cluster.setMembers(cluster.at(0), NEW, 1));
    await cluster.settle([]);
    for (const server of canLeave ? OLD : NEW) cluster.retire(server);
    if (canLeave) world.reached(LEFT);
    await cluster.settleData(['visits', 'visitors', 'latest']);
  },
});
