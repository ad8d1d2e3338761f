import { cacheFolderHere } from '@lockstep/test-harness/programs';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { describe, expect, test } from 'vitest';
import { folderId, knownFailures } from '../src/code/known-failures.ts';
import { loadImplementation } from '../src/code/load.ts';
import { progressInFolder } from '../src/code/progress.ts';
import { findLab } from '../src/labs/choose.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/**
 * What 1.9.0 wrote for `new raft --step 2`, and for a test of that step. The list of passed tests comes from the
 * user's cache. Never regenerate or edit it.
 */
const SAMPLE = join(ROOT, 'tools/cli/test/fixtures/released-work-0692f385e.tgz');

async function unpack(): Promise<string> {
  const cwd = makeFolder();
  await extract({ file: SAMPLE, cwd });
  return cwd;
}

const raft = findLab(await discoverLabs('raft'), 'raft');

describe('a work folder of 0692f385e', () => {
  test('keeps its remembered failures', async () => {
    const path = join(await unpack(), 'work/raft');
    const loaded = await loadImplementation([raft], raft, { impl: path });
    expect(knownFailures(loaded).map(({ test, seed, verdict }) => [test, seed, verdict.property])).toEqual([
      ['raft/A/replaced-leader', '1', 'leader election'],
      ['raft/A/re-election', '1', 'agreement on the term'],
    ]);
  });

  test('keeps its passed tests', async () => {
    const cwd = await unpack();
    const path = join(cwd, 'work/raft');
    // The cache names the list after the folder's id, which differs on each machine.
    const key = createHash('sha256').update(folderId(path)).digest('hex');
    cpSync(join(cwd, 'passed-tests.txt'), join(cacheFolderHere(), 'passed', `raft-${key.slice(0, 16)}`));
    const { passed, next } = progressInFolder(raft, path);
    expect(passed.tests).toHaveLength(8);
    expect(passed.tests).toContain('raft/A/initial-election');
    expect([passed.steps, next]).toEqual([['0.1', '0.2', '1'], '2']);
  });

  test('needs no new settings', async () => {
    const { out } = await lockstep(['new', 'raft'], { cwd: await unpack() });
    expect(out).toContain('Kept existing files');
    expect(out).not.toMatch(/Added|Updated/);
  });
});
