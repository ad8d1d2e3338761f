import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Tree } from '@nx/devkit';
import { lab } from '../src/generators/lab/lab.ts';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

test.for([
  ['queue', 'tools/queue already exists'],
  ['raft', 'labs/raft already exists'],
  ['runner', 'runner already exists'],
  ['counter', 'Counter is already used'],
  ['host', 'libs/host already exists'],
  ['client', 'Client is already used'],
  ['promise', 'Promise is already used'],
])('a lab cannot be called %s', async ([name, reason]) => {
  const tree = {
    root: ROOT,
    exists: (path: string) => existsSync(join(ROOT, path)),
    read: (path: string) => readFileSync(join(ROOT, path), 'utf8'),
    write: (path: string) => expect.unreachable(path),
  } as unknown as Tree;
  await expect(lab(tree, { name: name ?? '' })).rejects.toThrow(reason);
});
