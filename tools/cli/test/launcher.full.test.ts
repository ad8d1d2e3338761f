import { execFile } from 'node:child_process';
import { readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { REPO_ROOT } from '../../../test-harness/runner/src/index.ts';
import { folderOf } from '../../../test-harness/runner/test/run/echo.ts';

const LAUNCHER = join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs');

describe('the launcher in a checkout', () => {
  const cache = folderOf({});
  const kept = (name: RegExp): string => join(cache, readdirSync(cache).find((it) => name.test(it)) ?? '');
  const start = (): Promise<{ stdout: string; stderr: string }> =>
    promisify(execFile)(process.execPath, [LAUNCHER, '--version'], {
      env: { ...process.env, LOCKSTEP_CACHE: cache },
    });

  it('builds its program once, and again if the checkout was copied', async () => {
    const isMade = expect.stringContaining('building the command line') as string;
    expect((await start()).stderr).toEqual(isMade);
    expect((await start()).stderr).toBe('');
    // The name of the program's index includes the checkout's path.
    renameSync(kept(/\.json$/), join(cache, 'cli-0123456789abcdef.json'));
    expect((await start()).stderr).toEqual(isMade);
  });

  it('works without a compile cache', async () => {
    const { stdout } = await start();
    const place = join(kept(/^cli-\w+-\w+$/), 'compiled');
    rmSync(place, { recursive: true, force: true });
    writeFileSync(place, 'no folder');
    expect(await start()).toEqual({ stdout, stderr: '' });
  });
});
