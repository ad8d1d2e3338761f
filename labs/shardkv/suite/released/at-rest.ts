import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { shardsOf } from '../../src/served.ts';
import { appendToAll, readAll } from '../../src/tasks.ts';
import { CALLS_AT_REST } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { boundIdleCalls } from '../shared/steps.ts';

/** Tests the traffic of idle servers. */
export const atRest = defineTest<Cluster>({
  id: 'shardkv/C/at-rest',
  replacedBy: 'shardkv/C/idle-calls',
  title: 'Idle servers make few calls',
  about:
    "No clients are active, so groups only have to poll the controller. Not counting Raft's traffic, no " +
    `server may make more than ${CALLS_AT_REST} calls a second. The same limit applies while handovers are stalled ` +
    'because a group is down.',
  points: 1,
  servers: 3,
  network: reliable,
  async run(cluster) {
    const client = cluster.client(0);
    await cluster.join(1, 2);
    await cluster.run(client, 'an append to each shard', appendToAll(cluster));
    await cluster.join(3);
    await cluster.run(client, 'a look', readAll());
    await boundIdleCalls(cluster, 'calls a second of a server, with everything in place');

    const dead = cluster.group(3).servers;
    cluster.crash(...dead);
    const [[away = 0], [back = 0]] = [await shardsOf(cluster, 3), await shardsOf(cluster, 1)];
    await cluster.move(away, 1);
    await cluster.move(back, 3);
    await boundIdleCalls(cluster, 'calls a second of a server, while a group is down');
    cluster.restart(...dead);
    await cluster.run(client, 'a last look', readAll());
  },
});
