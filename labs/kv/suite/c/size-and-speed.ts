import { defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '../../src/cluster.ts';
import { ELECTION_MS, LOG_BYTES } from '../shared/choices.ts';
import { CLIENT_BYTES, SEQUENCE_MS, SNAPSHOT_BYTES } from '../shared/limits.ts';
import { reliable } from '../shared/networks.ts';
import { speedTest } from '../shared/speed-test.ts';
import { boundLog } from '../shared/storm.ts';

const size = defineTest<Cluster>({
  id: 'kv/C/snapshot-size',
  title: 'A small state has a small snapshot',
  about:
    'One client performs three hundred operations on one key, whose value stays short. The snapshot and ' +
    'the log must stay small too.',
  points: 2,
  servers: 3,
  course: ['TestSnapshotSize4C', 'TestSnapshotSize3B'],
  network: reliable,
  settings: { maxLogBytes: LOG_BYTES },
  async run(cluster) {
    await cluster.waitForLeader();
    await cluster.run(
      cluster.client(0),
      'three hundred operations',
      async (machine) => {
        const clerk = machine.makeClerk();
        for (let i = 0; i < 75; i++) {
          for (const value of ['0', '1']) {
            await clerk.put('k1', value);
            await clerk.get('k1');
          }
        }
      },
      60_000,
    );
    await cluster.sleep(ELECTION_MS);
    boundLog(cluster);
    const largest = Math.max(...cluster.servers.map((server) => cluster.snapshotBytes(server)));
    cluster.world.bound('bytes in the snapshot', largest, { atLeast: 1, atMost: SNAPSHOT_BYTES, of: 'disk' });
  },
});

const PAST_CLIENTS = 100;

const pastClients = defineTest<Cluster>({
  id: 'kv/C/past-clients',
  title: 'Past clients take little space in the snapshot',
  about: '100 clients each write once. The snapshot may use at most 200 bytes for each of them.',
  points: 1,
  servers: 3,
  network: reliable,
  settings: { maxLogBytes: LOG_BYTES },
  async run(cluster) {
    await cluster.waitForLeader();
    await cluster.run(
      cluster.client(0),
      'many clerks',
      async (machine) => {
        for (let i = 0; i < PAST_CLIENTS; i++) await machine.makeClerk().put('k1', `${i}`);
      },
      SEQUENCE_MS,
    );
    const largest = Math.max(...cluster.servers.map((server) => cluster.snapshotBytes(server)));
    const perClient = Math.round(largest / PAST_CLIENTS);
    cluster.world.bound('snapshot bytes per finished client', perClient, {
      atLeast: 0,
      atMost: CLIENT_BYTES,
      of: 'disk',
    });
    boundLog(cluster);
  },
});

/** Tests of what snapshots cost. */
export const sizeAndSpeed = [size, speedTest('C'), pastClients];
