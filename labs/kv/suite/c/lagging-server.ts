import { defineTest } from '@lockstep/test-harness/suite';
import type { Task } from '../../src/client.ts';
import type { Cluster } from '../../src/cluster.ts';
import { readAll } from '../../src/load.ts';
import { ELECTION_MS, LOG_BYTES } from '../shared/choices.ts';
import { SEQUENCE_MS, SETTLE_MS } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { boundLog } from '../shared/storm.ts';

const KEYS = 50;

/** Tests that a server can catch up from a snapshot. */
export const laggingServer = defineTest<Cluster>({
  id: 'kv/C/lagging-server',
  title: 'A server that missed everything',
  about:
    'One server is disconnected while the others write fifty keys and compact their logs. Then that ' +
    'server rejoins and forms a majority with one other server, so it needs every key. It can get the ' +
    'keys only from a snapshot (Raft §7).',
  points: 2,
  servers: 3,
  course: ['TestSnapshotRPC4C', 'TestSnapshotRPC3B', 'TestSnapshot4C'],
  network: reliable,
  settings: { maxLogBytes: LOG_BYTES },
  situations: { 'the lagging server was sent a snapshot': 'always' },
  async run(cluster) {
    const [client, away] = [cluster.client(0), cluster.at(2)];
    await cluster.run(client, 'a first append', async (machine) => {
      await machine.makeClerk().append('k0', cluster.token());
    });
    // Let the server apply that append first. Otherwise we could mistake the server's own snapshot for one from the
    // leader.
    await cluster.sleep(ELECTION_MS / 2);
    cluster.network.disconnect(away);
    const append: Task = async (machine) => {
      const clerk = machine.makeClerk();
      for (let key = 0; key < KEYS; key++) await clerk.append(`k${key}`, cluster.token());
    };
    await cluster.run(client, 'fifty keys', append, SEQUENCE_MS);
    await cluster.sleep(ELECTION_MS);
    boundLog(cluster);
    cluster.network.connect(away);
    cluster.network.disconnect(cluster.at(1));
    const getAndAppend: Task = async (machine) => {
      const clerk = machine.makeClerk();
      for (let key = 0; key < KEYS; key++) {
        await clerk.get(`k${key}`);
        await clerk.append(`k${key}`, cluster.token());
      }
    };
    await cluster.run(client, 'fifty keys again', getAndAppend, SEQUENCE_MS);
    if ((cluster.below(away)?.installed ?? 0) > 0) {
      cluster.reached('the lagging server was sent a snapshot');
    }
    cluster.crash(...cluster.servers);
    cluster.network.heal();
    cluster.restart(...cluster.servers);
    await cluster.run(client, 'a last look', readAll(KEYS), 2 * SETTLE_MS);
  },
});
