import { buildReference, discoverLabs, runJob } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';

test('the reference stays quiet while a coordinator repeats its decisions over a one-way link', async () => {
  const labs = await discoverLabs();
  const [lab, below] = ['shardkv', 'raft'].map((id) => labs.find((one) => one.id === id));
  if (lab === undefined || below === undefined) throw new Error('a lab is missing');
  const [own, raft] = await Promise.all([buildReference(lab), buildReference(below)]);
  if (!own.ok || !raft.ok) throw new Error("a reference doesn't build");
  const runs = [{ test: 'shardkv/E/scale-worlds', seed: '1011' }];
  const job = { lab, implementation: own.bundle, layers: { raft: raft.bundle }, runs };
  const { rows } = await runJob(job, () => undefined);
  expect(rows[0]?.plan).toMatchObject({ rounds: [{}, { isOneWay: true, interrupted: 122 }] });
  expect(rows[0]?.verdict).toEqual({ status: 'pass' });
});
