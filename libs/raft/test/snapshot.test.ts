import { expect, it } from 'vitest';
import { append, boot } from './cluster-of-one.ts';
import { settle } from './fake-host.ts';

it('the service’s snapshot is rejected if it is ahead of the last applied entry (Raft §7)', async () => {
  const { rpc, raft } = await boot();
  await rpc.appendEntries(append(1, [0, 0], [1, 1, 1], 2));
  await settle();
  expect(() => raft.snapshot(3, 'ahead')).toThrow(RangeError);
});
