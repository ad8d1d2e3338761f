import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { writeCachedJson, readCached, readCachedJson, writeCached } from '../src/cache.ts';
import { CHILD_GROUP } from '../src/own-cache.mjs';
import { cacheFolder } from '../src/places.mjs';
import { runChild } from '../src/process/child-process.ts';
import { SANDBOX_LAYERS_CACHE_KEY } from '../src/process/sandbox-layers.ts';
import { childOptions } from '../src/run/child-options.ts';
import { folderOf } from './run/echo.ts';

describe('a cache file', () => {
  const content = Buffer.from([0xff, 10, 0, 10]);

  it('returns its bytes, unless any byte of the file changes or it is cut short', () => {
    const file = join(folderOf({}), 'new-folder', 'value');
    writeCached(file, content);
    expect(readCached(file)).toEqual(content);
    const whole = readFileSync(file);
    for (const [at, byte] of whole.entries()) {
      for (const damaged of [whole.with(at, byte ^ 1), whole.subarray(0, at)]) {
        writeFileSync(file, damaged);
        expect(readCached(file)).toBeUndefined();
      }
    }
  });

  it("stays missing if it can't be written", () => {
    const file = join(folderOf({ 'not-a-folder': '' }), 'not-a-folder', 'value');
    writeCached(file, content);
    expect(readCached(file)).toBeUndefined();
  });
});

describe('the cache folder', () => {
  afterEach(() => void vi.unstubAllEnvs());

  const cacheIn = (folder: string, mode: number): string => {
    chmodSync(folder, mode);
    vi.stubEnv('LOCKSTEP_CACHE', folder);
    return cacheFolder(folder);
  };

  it("is closed to other accounts, though not to root's children", () => {
    const { mode, gid } = statSync(cacheIn(folderOf({}), 0o755));
    expect(mode & 0o777).toBe(gid === CHILD_GROUP ? 0o750 : 0o700);
  });

  it('is a closed part of a folder that everyone shares', () => {
    const shared = folderOf({});
    expect(statSync(cacheIn(shared, 0o1777)).mode & 0o007).toBe(0);
    expect(statSync(shared).mode & 0o7777).toBe(0o1777);
  });
});

describe('with a * in the path of Lockstep', () => {
  it('a clone keeps its cache elsewhere', () => {
    const cache = cacheFolder(join(folderOf({ 'a*b/package-lock.json': '' }), 'a*b'));
    if (!process.env['LOCKSTEP_CACHE']) onTestFinished(() => rmSync(cache, { recursive: true }));
    expect(cache).not.toContain('*');
  });

  it("a run child can't read the files beside its program", () => {
    const folder = folderOf({ 'a*b/hidden.ts': '' });
    const program = join(folder, 'a*b', `${basename(folder)}.cjs`);
    const hidden = JSON.stringify(join(folder, 'a*b/hidden.ts'));
    writeFileSync(program, `console.log(String(process.permission.has('fs.read', ${hidden})));`);
    const { script, nodeFlags, args = [] } = childOptions(program, { stackEnd: 'thrown' });
    onTestFinished(() => rmSync(script));
    expect(execFileSync(process.execPath, [...nodeFlags, script, ...args], { encoding: 'utf8' })).toBe(
      'false\n',
    );
  });
});

it("forgets which sandbox layers work when a child doesn't start", async () => {
  writeCachedJson(SANDBOX_LAYERS_CACHE_KEY, 'stale');
  const child = { script: '/no/such/script.cjs', nodeFlags: [], dataMb: 1000, maxLineBytes: 1000 };
  await runChild({ ...child, input: '', onLine: () => undefined });
  expect(readCachedJson(SANDBOX_LAYERS_CACHE_KEY, String)).not.toBe('stale');
});

it("checks the other user's access to our programs even if the sandbox is cached", { tags: 'ci' }, () => {
  const above = folderOf({});
  const cache = join(above, 'cache');
  const layersWith = (mode: number): string[] => {
    chmodSync(above, mode);
    const script = "console.log(...(await import('../src/process/sandbox-layers.ts')).sandboxLayers())";
    const printed = execFileSync(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', script], {
      cwd: import.meta.dirname,
      env: { ...process.env, LOCKSTEP_CACHE: cache },
      encoding: 'utf8',
    });
    return printed.match(/\S+/g) ?? [];
  };
  const all = layersWith(0o755);
  expect(layersWith(0o700)).toEqual(all.filter((wall) => wall !== 'other-user'));
  expect(layersWith(0o755)).toEqual(all);
});
