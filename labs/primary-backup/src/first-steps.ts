import { labrpc } from '@lockstep/test-harness/faults';
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from './cluster.ts';

const packets = defineTest<Cluster>({
  id: 'primary-backup/0/packets',
  title: 'The guest answers',
  about:
    'One server runs without a backup. Its guest is a key/value server that needs a random word, the ' +
    "time and its client's packets. The guest's replies must reach the client (§2).",
  points: 0,
  servers: 1,
  network: () => labrpc(),
  async run({ kv }) {
    await kv.request(1, { operation: 'put', key: 'a', value: 'first' });
    await kv.request(1, { operation: 'get', key: 'a', value: '' });
  },
});

const disk = defineTest<Cluster>({
  id: 'primary-backup/0/disk',
  title: 'The guest has a disk',
  about:
    'A different guest writes sectors and reads them back. Its requests must reach the shared storage ' +
    '(§4.1).',
  points: 0,
  servers: 1,
  network: () => labrpc(),
  settings: { guest: 'disk' },
  run: (cluster) => cluster.disk.pass(1, 1),
});

/** See `Lab.firstSteps`. */
export const firstSteps = definePart<Cluster>({
  id: '0',
  title: 'First steps (not graded)',
  tests: [packets, disk],
});
