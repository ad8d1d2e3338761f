import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { COMPARED_MAJORS, REPO_ROOT } from '@lockstep/test-harness/runner';
import { describe, expect, it } from 'vitest';
import { emptyFolder, hashesIn, run } from './installed.ts';
import { hasMicromamba, otherNode } from './other-node.ts';

const hasGo = spawnSync('go', ['version']).status === 0;
const TESTS = ['A/many-elections', 'C/persist-2', 'C/unreliable-agree', 'D/snapshot-init', 'E/paused-leader'];

async function hashesOf(node: string, tests: readonly string[]): Promise<Record<string, string[]>> {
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
  expect(await run(folder, node, command)).toMatchObject({ status: 0 });
  return hashesIn(join(folder, 'results.json'));
}

describe('a Raft in Go', () => {
  it('has the same trace hashes on every version of Node, whatever ran before in the process', async (context) => {
    context.skip(!hasGo || !hasMicromamba, 'This needs Go and micromamba');
    const hashes = await hashesOf(process.execPath, TESTS);
    expect(new Set(Object.values(hashes).flat()).size).toBe(2 * TESTS.length);
    for (const [i, major] of COMPARED_MAJORS.entries()) {
      const tests = TESTS.toSpliced(i, 1);
      const other = await hashesOf(await otherNode(major), tests);
      expect(other).toEqual(
        Object.fromEntries(tests.map((test) => [`raft/${test}`, hashes[`raft/${test}`]])),
      );
    }
  });
});
