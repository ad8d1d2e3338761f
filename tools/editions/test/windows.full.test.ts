import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { discoverLabs, REPO_ROOT } from '@lockstep/test-harness/runner';
import { readTraceHashes } from '@lockstep/test-harness/vitest';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { emptyFolder, hashesIn, run } from './installed.ts';
import { otherNode } from './other-node.ts';

const hasWine = ['wine', 'ld', 'micromamba'].every(
  (program) => spawnSync(program, ['--version']).status === 0,
);
const labs = await discoverLabs();

// oxlint-disable-next-line no-restricted-properties -- its name says why it's skipped
describe.runIf(hasWine)(
  `Node for Windows, under Wine${hasWine ? '' : ' (skipped: needs wine, binutils and micromamba)'}`,
  () => {
    const scratch = emptyFolder();
    const drive = join(scratch, 'wine/drive_c');
    const clone = join(drive, '我的 labs');
    const env = {
      WINEPREFIX: join(scratch, 'wine'),
      WINEDEBUG: '-all',
      // Otherwise Wine offers to download .NET and a browser engine.
      WINEDLLOVERRIDES: 'mscoree,mshtml=',
      LANG: 'C.UTF-8',
    };

    /** The output goes to a file, because Node can't use Linux's pipes under Wine. */
    async function must(cwd: string, ...command: string[]): Promise<string> {
      const log = join(scratch, 'log');
      const { status } = await run(cwd, 'sh', ['-c', '"$@" > "$0" 2>&1', log, ...command], env);
      const output = readFileSync(log, 'utf8');
      expect(status, `${command.join(' ')}\n${output}`).toBe(0);
      return output;
    }

    const windows = (...args: string[]) =>
      must(clone, 'wine', 'C:\\node.exe', 'tools\\cli\\bin\\lockstep.mjs', ...args);

    beforeAll(async () => {
      await must(scratch, 'wine', 'winecfg', '-v', 'win10');
      // esbuild gets its random numbers from a library that Wine 8 lacks. An older function does the same.
      const library = join(drive, 'windows/system32/bcryptprimitives.dll');
      writeFileSync(join(scratch, 'random.def'), 'EXPORTS\nProcessPrng = advapi32.SystemFunction036\n');
      if (!existsSync(library))
        await must(scratch, 'ld', '-mi386pep', '--shared', '-e0', '-o', library, 'random.def');
      // Later versions don't start under Wine 8.
      cpSync(await otherNode(26, 'win-64'), join(drive, 'node.exe'));
      await must(scratch, 'git', 'clone', REPO_ROOT, clone);
      await must(clone, 'npm', 'ci', '--ignore-scripts', '--os=win32', '--cpu=x64', '--prefer-offline');
    });

    afterAll(() => run(scratch, 'wineserver', ['--kill'], env));

    test.each(labs)('has the pinned trace hashes in part A of $id', async (lab) => {
      await windows('test', lab.id, '--part', 'A', '--seeds', '1', '--jobs', '1', '--json', 'windows.json');
      const pinned = (lab.parts[0]?.tests ?? []).map(({ id }) => [id, [readTraceHashes(lab)?.get(id)]]);
      expect(hashesIn(join(clone, 'windows.json'))).toEqual(Object.fromEntries(pinned));
    });

    test("has Linux's trace hashes for a student's code", async () => {
      const args = 'test raft --impl examples/submissions/raft/async-loops --part A --seeds 1 --json'.split(
        ' ',
      );
      await windows(...args, 'windows.json');
      await must(clone, join(REPO_ROOT, 'node_modules/.bin/lockstep'), ...args, 'linux.json');
      expect(hashesIn(join(clone, 'windows.json'))).toEqual(hashesIn(join(clone, 'linux.json')));
    });

    test('explains a failure, and starts and hands in a lab in the home folder', async () => {
      expect(await windows('demo', 'two-leaders')).toContain('leader of term 2');
      await windows('new', 'raft', '~\\raft');
      await windows('submit', 'raft', '~\\raft');
      expect(existsSync(join(clone, '~'))).toBe(false);
    });
  },
);
