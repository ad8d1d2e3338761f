import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { describe, expect, it } from 'vitest';
import { emptyFolder, hashesIn, run } from './installed.ts';

const hasGo = spawnSync('go', ['version']).status === 0;
const TESTS = ['A/many-elections', 'C/persist-2', 'C/unreliable-agree', 'D/snapshot-init', 'E/paused-leader'];

async function hashesOf(tests: readonly string[]): Promise<Record<string, string[]>> {
  const [folder, example] = [emptyFolder(), join(REPO_ROOT, 'tools/go/example')];
  const options = [
    '--impl',
    example,
    '--test',
    tests.join(),
    '--seeds',
    '2',
    '--jobs',
    '1',
    '--json',
    'results.json',
  ];
  const command = [join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), 'test', 'raft', ...options];
  expect(await run(folder, process.execPath, command)).toMatchObject({ status: 0 });
  return hashesIn(join(folder, 'results.json'));
}

describe('a Raft in Go', () => {
  it('has the same trace hashes, whatever ran before in the process', async (context) => {
    context.skip(!hasGo, 'This needs Go');
    const hashes = await hashesOf(TESTS);
    expect(new Set(Object.values(hashes).flat()).size).toBe(2 * TESTS.length);
    for (const i of TESTS.keys()) {
      const tests = TESTS.toSpliced(i, 1);
      const other = await hashesOf(tests);
      expect(other).toEqual(
        Object.fromEntries(tests.map((test) => [`raft/${test}`, hashes[`raft/${test}`]])),
      );
    }
  });
});
