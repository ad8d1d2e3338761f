import { expect, test } from '@lockstep/lab-primary-backup/test';

// Part A has no Output Rule. From part B on, remove this setting, so that the judges check the rule.
const settings = { holdsOutputs: false };

test('the backup catches up after a lost message', { servers: 2, settings }, async (cluster) => {
  // Without `await`, the script goes on while the fault waits for its message.
  void cluster.drop({ from: 'n1', to: 'n2' });
  // Client 1 talks to the guest, which is a key/value server.
  await cluster.kv.put(1, 'x', 'a');
  await cluster.sleep(2000);
  // `countOf` returns how many instructions a server's guest has executed.
  expect(cluster.countOf('n2')).toBe(cluster.countOf('n1'));
});
