import { mkdirSync, readdirSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { saveFailedCode } from '../src/code/recorded-code.ts';
import { makeFolder } from './run-cli.ts';

/** A folder of failures that is full: `0.json` failed longest ago, `39.json` last. */
function fullFolder(): { failures: string; code: string } {
  const failures = makeFolder();
  const code = join(failures, 'code');
  mkdirSync(code);
  for (let i = 0; i < 40; i++) {
    fail(failures, String(i));
    utimesSync(join(code, `${i}.json`), 1000 + i, 1000 + i);
  }
  return { failures, code };
}

function fail(failures: string, hash: string): void {
  saveFailedCode(failures, { bundle: { name: 'raft', hash, js: '', map: '' }, layers: {} });
}

test('code that fails again counts as new, so older code is deleted first', () => {
  const { failures, code } = fullFolder();
  fail(failures, '0');
  fail(failures, 'new');
  const kept = readdirSync(code);
  expect(kept).toHaveLength(40);
  expect(['0.json', '1.json', 'new.json'].filter((name) => kept.includes(name))).toEqual([
    '0.json',
    'new.json',
  ]);
});

test('files that another process is writing or has just deleted do no harm', () => {
  const { failures, code } = fullFolder();
  writeFileSync(join(code, 'other.json.7.part'), '');
  utimesSync(join(code, 'other.json.7.part'), 1, 1);
  // Like a deleted file, this is listed but can't be opened.
  symlinkSync('nowhere', join(code, 'gone.json'));
  fail(failures, 'new');
  expect(readdirSync(code)).toEqual(expect.arrayContaining(['other.json.7.part', 'new.json']));
});
