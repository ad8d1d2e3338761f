import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { referenceCode } from '@lockstep/cluster';
import { DEFAULT_FAULTS, runChaos } from '../src/index.ts';
import type { CountedFault } from '../src/index.ts';
import { judge } from './judge.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-chaos-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('a store loses nothing when all of its servers are killed or partitioned', async () => {
  const controller = new AbortController();
  const seen = new Set<CountedFault>();
  const outcome = await runChaos({
    target: { system: 'kv', servers: 3, code: await referenceCode('kv', 'raft') },
    faults: DEFAULT_FAULTS,
    // This seed starts with these two faults.
    seed: '19',
    seconds: 600,
    folder: join(folder, 'kv'),
    signal: controller.signal,
    events: {
      noted: (_, fault) => {
        if (fault !== undefined) seen.add(fault);
      },
      answered: (operations) => {
        if (operations > 50 && seen.has('kill') && seen.has('cut')) controller.abort();
      },
    },
  });
  expect([...seen].sort()).toEqual(['cut', 'kill']);
  expect(outcome.stuck).toBeUndefined();
  expect(outcome.operations).toBeGreaterThan(50);
  expect(judge(outcome.history)).toBe('linearizable');
});
