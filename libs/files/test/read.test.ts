import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readLimited } from '../src/index.ts';

const LIMIT = { mib: 1, name: 'the limit for a sample' };

test('a file of exactly the limit is read whole, and one more byte is refused', () => {
  const file = join(mkdtempSync(join(tmpdir(), 'read-')), 'file');
  const bytes = Buffer.alloc(1 << 20, 'seven b');
  writeFileSync(file, bytes);
  expect(readLimited(file, LIMIT).equals(bytes)).toBe(true);
  writeFileSync(file, 'x', { flag: 'a' });
  expect(() => readLimited(file, LIMIT)).toThrow(`${file} is larger than 1 MiB, the limit for a sample.`);
});

test('a file without a size or an end is refused', ({ skip }) => {
  skip(process.platform === 'win32', 'Windows has no /dev/zero.');
  expect(() => readLimited('/dev/zero', LIMIT)).toThrow('is larger than 1 MiB');
});
