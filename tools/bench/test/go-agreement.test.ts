import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { compare, testRunner } from '../src/go-agreement.ts';

it.each([
  ['pass', 'pass', 1, 'both pass'],
  ['pass', 'fail pass pass', 1, 'both pass'],
  ['pass', 'fail pass fail', 1, 'only MIT fails'],
  ['pass', 'pass pass fail fail', 4, 'only MIT fails'],
  ['fail', 'fail fail', 1, 'both fail'],
  ['fail', 'pass fail fail', 1, 'both fail'],
  ['fail', 'pass pass', 1, 'only Lockstep fails'],
])(
  'if we %s, MIT\'s runs "%s" with a count of %i are enough for "%s"',
  async (ours, theirs, count, expected) => {
    const [failure, ...left] = [ours, ...theirs.split(' ')].map((one) => (one === 'fail' ? one : undefined));
    let runs = 0;
    const { outcome } = await compare(failure, () => Promise.resolve(left[runs++]), count);
    expect([outcome, runs]).toEqual([expected, left.length]);
  },
);

it("hides the files that one of MIT's tests writes from the others", async () => {
  const scratch = mkdtempSync(join(tmpdir(), 'agreement-'));
  onTestFinished(() => rmSync(scratch, { recursive: true }));
  const [src, path] = [join(scratch, 'src'), join(scratch, 'src', 'raft')];
  mkdirSync(path, { recursive: true });
  writeFileSync(join(path, 'raft_test.go'), '');
  writeFileSync(join(path, 'tests'), '#!/bin/sh\nmkdir logs ../state\n', { mode: 0o755 });
  const run = testRunner({ src, path });
  expect(await Promise.all([run('TestA', 0), run('TestB', 0)])).toEqual([undefined, undefined]);
  expect(readdirSync(scratch)).toEqual(['src']);
});
