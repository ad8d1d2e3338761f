import { expect, test } from 'vitest';
import { failedRow } from '../../src/run/failed-row.ts';
import { discoverLabs } from '../../src/run/labs.ts';
import { changedHash } from '../../src/vitest/trace-hashes.ts';

const run = (seed: string, traceHash: string) => ({
  ...failedRow({ test: 'raft/A/one', seed }, { kind: 'crash', property: 'p', message: 'm' }),
  traceHash,
});

test('a run of seed 1 must have the pinned hash, and the complaint says how to pin another', async () => {
  const [lab] = await discoverLabs('raft');
  if (lab === undefined) throw new Error('there is no Raft lab');
  const pinned = new Map([['raft/A/one', 'aa']]);
  expect(changedHash(lab, pinned, [run('2', 'bb'), run('1', 'aa')])).toBeUndefined();
  expect(changedHash(lab, pinned, [run('1', 'bb')])).toMatch(/from aa to bb.*`npm run hashes -- raft`/);
  expect(changedHash(lab, new Map(), [run('1', 'bb')])).toContain('has no pinned trace hash');
});
