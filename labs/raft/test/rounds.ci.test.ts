import { join } from 'node:path';
import { buildReference, discoverLabs, runJob } from '@lockstep/test-harness/runner';
import type { RequestedRun } from '@lockstep/test-harness/runner';
import { assert, expect, test } from 'vitest';

const TESTS = ['raft/E/round-worlds', 'raft/E/snapshot-round-worlds'];

async function lastRow(runs: RequestedRun[], bug?: string) {
  const lab = (await discoverLabs('raft')).find(({ id }) => id === 'raft');
  assert(lab);
  const built = await buildReference(lab, bug && join(lab.folder, 'bugs', `${bug}.json`));
  assert(built.ok);
  const { rows } = await runJob(
    { lab, implementation: built.bundle, layers: {}, runs, untilFailure: true },
    () => undefined,
  );
  return rows.at(-1);
}

test.each([
  'figure-8-commit',
  'old-votes-counted',
  'serves-before-its-state-is-read',
  'snapshot-and-log-in-two-writes',
  'vote-before-fsync',
])('short rounds find %s with the default seeds', async (bug) => {
  const runs = ['1', '2', '3', '4', '5'].flatMap((seed) => TESTS.map((id) => ({ test: id, seed })));
  expect((await lastRow(runs, bug))?.verdict).toMatchObject({ status: 'fail', kind: 'safety' });
});

test("a run whose rounds commit nothing doesn't count", async () => {
  const row = await lastRow([{ test: 'raft/E/round-worlds', seed: '1', plan: { shortRounds: [] } }]);
  expect(row).toMatchObject({ verdict: { status: 'pass' }, reached: [] });
});
