import { discoverLabs } from '@lockstep/test-harness/runner';
import { assert, expect, test } from 'vitest';
import { showAfterwards } from '../src/testing/steps/milestones.ts';
import { quietIo } from './run-cli.ts';

const labs = await discoverLabs();

test.each([
  ['shardkv', 'TypeScript', 'shardkv'],
  ['shardkv', '2024', 'shardkv'],
  ['shardkv', '2025', 'reshard'],
  ['shardkv', '2026', 'reshard'],
  ['raft', '2026', 'raft'],
])('a finished %s (%s) leads to the questions and the library of %s', async (id, edition, design) => {
  const lab = labs.find((one) => one.id === id);
  assert(lab);
  const dialect = { id: 'go', edition, compiler: '' } as const;
  const { io, said } = quietIo();
  await showAfterwards(io, edition === 'TypeScript' ? lab : { ...lab, dialect });
  expect(said).toEqual([
    expect.stringContaining(`labs/${design}/README.md:`),
    expect.stringContaining(`libs/${design}/README.md:`),
  ]);
});
