import { fingerprintOf } from '@lockstep/test-harness/trace';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import dynamo from '../../../labs/dynamo/lab.ts';
import mapReduce from '../../../labs/mapreduce/lab.ts';
import primaryBackup from '../../../labs/primary-backup/lab.ts';
import { ROOT } from '../src/files.ts';

test.each([dynamo, mapReduce, primaryBackup])(
  "$id recognizes its starter's helper files",
  ({ id, traceHints }) => {
    const declared = Object.entries(traceHints?.helperFiles ?? {});
    expect(declared).not.toEqual([]);
    for (const [name, fingerprint] of declared)
      expect(fingerprintOf(readFileSync(join(ROOT, 'labs', id, 'starter', name), 'utf8'))).toBe(fingerprint);
  },
);

test('a helper stays one after a translation or a formatter, but not after an edit', () => {
  const original = fingerprintOf("/** Waits. */\nwait('a', 1); // Once.\n");
  expect(fingerprintOf('/* 等待。 */ wait(\r\n  "a",\r\n  1,\r\n)')).toBe(original);
  expect(fingerprintOf("wait('a', 2);")).not.toBe(original);
});
