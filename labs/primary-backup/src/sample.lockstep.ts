import { expect, test } from '@lockstep/lab-primary-backup/test';

test('a write survives the crash of the primary', { servers: 2 }, async (cluster) => {
  // Client 1 talks to the guest, which is a key/value server.
  await cluster.kv.put(1, 'x', 'a');
  cluster.crash(cluster.live);
  expect(await cluster.nextLive()).toBe('n2');
  expect(await cluster.kv.get(1, 'x')).toBe('a');
});
