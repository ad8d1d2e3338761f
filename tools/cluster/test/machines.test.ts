import { expect, test } from 'vitest';
import { findFreeAddresses } from '../../../libs/host/src/rpc/free-addresses.ts';
import { runCluster } from '../src/index.ts';
import type { Machines } from '../src/index.ts';
import { Clusters } from './support/clusters.ts';

const clusters = new Clusters();
const LOOPBACK = { host: '127.0.0.1', port: 7000 };

test("nodes that start separately form one store, which is available on every node's port", async () => {
  const [n1 = LOOPBACK, n2 = LOOPBACK] = await findFreeAddresses(2);
  const [first, second] = await Promise.all(
    ['n1', 'n2'].map((node) => {
      const machines = { node, peers: { n1, n2 }, secret: 'known to both of them' };
      return clusters.start(node, { system: 'kv', servers: 2, machines });
    }),
  );
  await first?.redis.set('k', 'from the first');
  expect(await second?.redis.get('k')).toBe('from the first');
  expect(second?.cluster.leader?.id).toBe(first?.cluster.leader?.id);
});

test.each<[string, Partial<Machines>]>([
  [
    'Other machines can connect to n2 at 10.0.0.2',
    { peers: { n1: LOOPBACK, n2: { host: '10.0.0.2', port: 1 } } },
  ],
  ['n1 is not among the peers (n3)', { peers: { n3: LOOPBACK } }],
  ['"../n2" is not a valid node name', { peers: { n1: LOOPBACK, '../n2': LOOPBACK } }],
  ['has 5 characters, but needs at least 16', { secret: 'short' }],
])('an invalid or unsafe configuration is refused: %s', async (reason, machines) => {
  const run = runCluster({
    system: 'kv',
    servers: 2,
    code: {},
    data: clusters.in('refused'),
    listenAt: { host: '127.0.0.1', port: 0 },
    machines: { node: 'n1', peers: { n1: LOOPBACK }, ...machines },
    signal: AbortSignal.abort(),
  });
  await expect(run).rejects.toThrow(reason);
});
