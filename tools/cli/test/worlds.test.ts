import { join } from 'node:path';
import { buildFolder, buildReference, discoverLabs, runJob } from '@lockstep/test-harness/runner';
import type { Row } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { ROOT } from './run-cli.ts';

/** With two clients and few values, most of a server's state is the results of writes. */
const SMALL = {
  isCompacted: true,
  world: {
    loses: false,
    reorders: false,
    strays: 0,
    againMs: 0,
    bytesPerMs: 5,
    clients: 2,
    keys: 2,
    texts: 'plain',
    width: 2,
    restMs: 200,
    hasReaders: false,
    visits: 0,
    servers: 3,
    drift: 0.4,
    remembered: 0,
    outageMs: 0,
  },
  turns: [],
  rounds: [],
  seeds: [1, 2, 3, 4, 5],
};

test('a store may keep the result of every write that a clerk had in flight', async () => {
  const labs = await discoverLabs();
  const [kv, raft] = ['kv', 'raft'].map((wanted) => labs.find(({ id }) => id === wanted));
  if (kv === undefined || raft === undefined) throw new Error('a lab is missing');
  const [store, log] = [
    await buildFolder(join(ROOT, 'examples/submissions/kv/lanes'), kv),
    await buildReference(raft),
  ];
  if (!store.ok || !log.ok) throw new Error('the code cannot be built');
  const rows: Row[] = [];
  const runs = [{ test: 'kv/search/worlds', seed: '1', plan: SMALL }];
  const job = { lab: kv, implementation: store.bundle, layers: { raft: log.bundle }, runs, explore: true };
  await runJob(job, (row) => void rows.push(row));
  expect(rows.map(({ verdict }) => verdict)).toEqual([{ status: 'pass' }]);
});
