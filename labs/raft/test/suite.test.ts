import { join } from 'node:path';
import { buildFolder, discoverLabs, runJob } from '@lockstep/test-harness/runner';
import { suiteTests } from '@lockstep/test-harness/vitest';
import { afterAll, describe, expect, test } from 'vitest';

// The reference passes every test; LOCKSTEP_SEED, LOCKSTEP_SEEDS and LOCKSTEP_FULL choose the seeds.
await suiteTests('raft', { afterAll, describe, test }, { isSample: true, hasQuietPeriods: true });

test('the starter fails every test, for it says itself that it is not written yet', async () => {
  const [lab] = await discoverLabs('raft');
  if (lab === undefined) throw new Error('the Raft lab is not among the labs');
  const built = await buildFolder(join(import.meta.dirname, '../starter'), lab);
  if (!built.ok) throw new Error(String(built.message));
  const runs = lab.parts.flatMap(({ tests }) => tests.map(({ id }) => ({ test: id, seed: '1' })));
  const { rows } = await runJob({ lab, implementation: built.bundle, layers: {}, runs }, () => undefined);
  expect(rows).toHaveLength(runs.length);
  for (const { verdict } of rows) {
    expect(verdict).toMatchObject({ status: 'fail', notImplemented: true });
    expect(verdict).toHaveProperty('message', expect.stringContaining('Raft part A'));
  }
});
