import { mkdtempSync, rmSync } from 'node:fs';
import type * as FileSystem from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openDirectory } from '../../src/disk/files.ts';
import { lockDirectory } from '../../src/disk/lock.ts';
import { openFileStore } from '../../src/files/file-store.ts';

const synced = vi.hoisted(() => new Set<string>());

vi.mock('node:fs/promises', async (importOriginal) => {
  const real = await importOriginal<typeof FileSystem>();
  const open: typeof real.open = async (path, ...rest) => {
    const handle = await real.open(path, ...rest);
    const sync = handle.sync.bind(handle);
    handle.sync = () => {
      synced.add(String(path));
      return sync();
    };
    return handle;
  };
  return { ...real, open };
});

// Test files share a process, so reset the modules before and after this one.
vi.hoisted(() => vi.resetModules());
afterAll(() => {
  vi.doUnmock('node:fs/promises');
  vi.resetModules();
});

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-folders-'));
  synced.clear();
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/** Every folder that has to be synced for `path` to be found after a power cut. */
function above(path: string): string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...above(parent)];
}

it("a node's folder is durable, even though the lock created it before the disk did", async () => {
  const directory = join(root, 'data', 'n1');
  const lock = await lockDirectory(directory);
  await openDirectory(directory);
  await lock.release();
  expect([...synced]).toEqual(expect.arrayContaining(above(directory)));
});

it('a file that was renamed into a folder is durable, along with all its parent folders', async () => {
  const store = openFileStore({ folders: { '': root } });
  await store.append('draft', new Uint8Array([1]));
  await store.rename('draft', 'deep/er/final');
  store.close();
  expect([...synced]).toEqual(expect.arrayContaining(above(join(root, 'deep/er/final'))));
});
