import { cacheFolderHere } from '@lockstep/test-harness/programs';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { createHash } from 'node:crypto';
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { describe, expect, test } from 'vitest';
import { folderId, knownFailures } from '../src/code/known-failures.ts';
import { loadImplementation } from '../src/code/load.ts';
import { progressInFolder, storedRuns } from '../src/code/progress.ts';
import { findLab } from '../src/labs/choose.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

/** Unpacks the work folder that a release wrote. Never regenerate or edit these samples. */
async function unpack(release: string): Promise<string> {
  const cwd = makeFolder();
  await extract({ file: join(ROOT, `tools/cli/test/fixtures/released-work-${release}.tgz`), cwd });
  return cwd;
}

/** The cache names a folder's files after its id, which differs on each machine. */
function cacheKeyOf(folder: string): string {
  return createHash('sha256').update(folderId(folder)).digest('hex').slice(0, 16);
}

const raft = findLab(await discoverLabs('raft'), 'raft');

// What 1.9.0 wrote for `new raft --step 2`, and for a test of that step. The list of passed tests is from the cache.
describe('a work folder of 0692f385e', () => {
  test('keeps its remembered failures', async () => {
    const path = join(await unpack('0692f385e'), 'work/raft');
    const loaded = await loadImplementation([raft], raft, { impl: path });
    expect(knownFailures(loaded).map(({ test, seed, verdict }) => [test, seed, verdict.property])).toEqual([
      ['raft/A/replaced-leader', '1', 'leader election'],
      ['raft/A/re-election', '1', 'agreement on the term'],
    ]);
  });

  test('keeps its passed tests', async () => {
    const cwd = await unpack('0692f385e');
    const path = join(cwd, 'work/raft');
    cpSync(join(cwd, 'passed-tests.txt'), join(cacheFolderHere(), 'passed', `raft-${cacheKeyOf(path)}`));
    const { passed, next } = progressInFolder(raft, path);
    expect(passed.tests).toHaveLength(8);
    expect(passed.tests).toContain('raft/A/initial-election');
    expect([passed.steps, next]).toEqual([['0.1', '0.2', '1'], '2']);
  });

  test('needs no new settings but its tsconfig.json', async () => {
    const { out } = await lockstep(['new', 'raft'], { cwd: await unpack('0692f385e') });
    expect(out).toMatch(/^Updated for this version of Lockstep: tsconfig.json\nKept existing files/);
  });
});

/*
 * These commands wrote the sample, in a project that had a link to a clone in node_modules:
 *
 *   lockstep new raft --step 2
 *   lockstep new raft --test        (the student then added tests/mine.lockstep.ts)
 *   lockstep test raft --impl work/raft --step 2 --seeds 2
 *   lockstep test raft --impl work/raft --part T --seed 1
 *
 * progress.json is from the cache. The sample leaves out the failure's page.
 */
describe('a work folder of 2.0.0', () => {
  const TEST = ['test', 'raft', '--impl', 'work/raft', '--jobs', '1'];

  async function restore(): Promise<{ cwd: string; path: string }> {
    const cwd = await unpack('2.0.0');
    const path = join(cwd, 'work/raft');
    cpSync(join(cwd, 'progress.json'), join(cacheFolderHere(), 'progress', `raft-${cacheKeyOf(path)}.json`));
    return { cwd, path };
  }

  test('keeps its runs, and shows its ticks, its points and the next step', async () => {
    const { cwd, path } = await restore();
    const { out } = await lockstep(['labs', 'raft'], { cwd });
    expect(out).toMatch(/^✓ +0\.1 .*^✓ +0\.2 .*^✓ +1 +5 of 5 .*^→ +2 /ms);
    const stored = JSON.parse(readFileSync(join(cwd, 'progress.json'), 'utf8')) as object[];
    expect(storedRuns(raft, path)).toMatchObject(stored);
  });

  test('keeps its remembered failures, and repeats them on a fix', async () => {
    const { cwd, path } = await restore();
    const loaded = await loadImplementation([raft], raft, { impl: path });
    expect(knownFailures(loaded).map(({ test, seed, verdict }) => [test, seed, verdict.property])).toEqual([
      ['raft/A/replaced-leader', '1', 'leader election'],
      ['raft/A/re-election', '1', 'agreement on the term'],
    ]);

    cpSync(join(ROOT, 'tools/grader/test/fixtures/handed-in/okhan'), path, { recursive: true });
    const { status, out, err } = await lockstep([...TEST, '--test', 'A/re-election', '--minutes', '0'], {
      cwd,
    });
    expect(status, out + err).toBe(0);
    expect(out).toMatch(/seed 1\b.*That pass may be luck/s);
  });

  test.each([
    ['as it was generated', (text: string) => text, /^Updated .*: tsconfig.json$/m],
    ['with an edit', (text: string) => `// Mine.\n${text}`, /^Kept existing files: .*tsconfig.json/m],
  ])("gets today's language from `new`, with its tsconfig.json %s", async (_, edit, message) => {
    const { cwd, path } = await restore();
    const settings = join(path, 'tsconfig.json');
    writeFileSync(settings, edit(readFileSync(settings, 'utf8')));
    const today = `using stack = new DisposableStack();
      export const found = new Map([[1, AbortSignal.timeout(1)]]).getOrInsert(2, AbortSignal.any([]));
      export const wrong: string = new Set([stack]).values().toArray();`;
    writeFileSync(join(path, 'today.ts'), today);
    expect((await lockstep(['new', 'raft'], { cwd })).out).toMatch(message);
    const compiler = join(ROOT, 'node_modules/typescript-native/bin/tsc');
    const { stdout } = spawnSync(process.execPath, [compiler, '--pretty', 'false'], { cwd: path });
    expect(String(stdout)).toMatch(/^today.ts\(3,\d+\): .* 'DisposableStack\[\]' is not assignable .*\n$/);
  });

  test("runs the student's own tests, with the same verdicts", async () => {
    const { cwd } = await restore();
    const { out } = await lockstep([...TEST, '--part', 'T', '--seed', '1'], { cwd });
    expect(out).toMatch(/✗ raft\/T\/a-new-leader-keeps-\S+ +0 of 1 +not implemented/);
    expect(out).toMatch(/✓ raft\/T\/a-leader-stays +1 of 1/);
  });
});
