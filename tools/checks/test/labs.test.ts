import { buildReference, discoverLabs } from '@lockstep/test-harness/runner';
import { statSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { builtOrThrow } from '../../../test-harness/runner/src/bundle/reference-bundles.ts';
import { sweepTests } from '../../../test-harness/runner/src/vitest/sweep-tests.ts';
import { containersIn, variablesIn } from '../../../test-harness/runner/test/bundle/module-state.ts';

test('labs are found by their folders', async () => {
  const labs = await discoverLabs();
  expect(labs.map(({ id }) => id)).toContain('raft');
  for (const lab of labs) {
    expect(statSync(lab.reference).isFile()).toBe(true);
    expect(lab.parts.flatMap(({ tests }) => tests).every(({ id }) => id.startsWith(`${lab.id}/`))).toBe(true);
  }
});

describe('state that freezing would miss', async () => {
  const labs = await discoverLabs();
  const contracts = labs
    .filter(({ id }) => labs.some(({ layers }) => layers.includes(id)))
    .map(({ contract }) => contract);
  const layers = labs.filter(({ contract }) => contracts.includes(contract));

  test('is looked for in every lab that can be a layer', () => {
    expect(layers.map(({ id }) => id).toSorted()).toEqual(['kv', 'paxos', 'raft', 'zab']);
  });

  test.each(layers)("doesn't exist in the reference of $id", async (lab) => {
    const { js } = builtOrThrow(await buildReference(lab));
    expect([...containersIn(js), ...variablesIn(js)]).toEqual([]);
  });
});

test('a sweep passes legal timings, and names the tests that fail others', async ({ onTestFinished }) => {
  process.env['LOCKSTEP_SWEEP_TESTS'] = 'A/initial-election';
  onTestFinished(() => void delete process.env['LOCKSTEP_SWEEP_TESTS']);
  const bodies: (() => Promise<void>)[] = [];
  await sweepTests('raft', { describe: (_, body) => body(), test: (_, body) => bodies.push(body) }, [
    { name: 'slower heartbeats', constants: { HEARTBEAT_MS: 120 } },
    { name: 'heartbeats after the election timeout', constants: { HEARTBEAT_MS: 3000 } },
  ]);
  await expect(bodies[0]?.()).resolves.toBeUndefined();
  await expect(bodies[1]?.()).rejects.toThrow('raft/A/initial-election: ');
});
