import { writeWhole } from '@lockstep/files';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cgroupMemory } from '../src/terminal/cgroup.ts';

test.each([
  ["a parent's limit", '0::/user/shell', { 'user/memory.max': '4096', 'user/shell/memory.max': 'max' }, 4096],
  ['the lowest limit', '0::/user/shell', { 'user/memory.max': '4096', 'memory.high': '2048' }, 2048],
  ['version 1', '5:cpu:/\n4:memory:/job/step', { 'memory/job/memory.limit_in_bytes': '4096' }, 4096],
  ["no other group's limit", '0::/user', { 'other/memory.max': '4096' }, Infinity],
  ['nothing without cgroups', '', {}, Infinity],
])('the memory for jobs follows %s', (_, own, files, bytes) => {
  const root = mkdtempSync(join(tmpdir(), 'lockstep-cgroup-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeWhole(join(root, 'proc/self/cgroup'), `${own}\n`);
  for (const [path, text] of Object.entries<string>(files))
    writeWhole(join(root, 'sys/fs/cgroup', path), `${text}\n`);
  expect(cgroupMemory(root)).toBe(bytes);
});
