import { inThisTurn, TURNS } from '@lockstep/test-harness/vitest';
import * as fc from 'fast-check';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { filesIn, ROOT } from '../src/files.ts';
import { rotate, ROTATING, turnOfWeek } from '../src/search/rotation.ts';

afterEach(() => vi.unstubAllEnvs());

const JOBS = Object.keys(ROTATING).length + 1;

test('any ten weeks in a row reach every item, and no turn is empty', async () => {
  const property = fc.property(
    fc.integer({ min: 1, max: 200 }),
    fc.nat(50),
    fc.nat(9999),
    (length, offset, day) => {
      const items = [...Array(length).keys()];
      const weeks = Array.from({ length: 10 }, (_, week) => turnOfWeek(Date.UTC(2020, 0, day + 7 * week)));
      const shares = weeks.map((turn) => {
        vi.stubEnv('LOCKSTEP_TURN', String(turn));
        return inThisTurn(items, offset);
      });
      expect(new Set(shares.flat())).toEqual(new Set(items));
      expect(shares.flat()).toHaveLength(Math.max(length, TURNS));
      expect(shares).not.toContainEqual([]);
    },
  );
  await fc.assert(property, { seed: 1 });
});

test('the gate takes every thirtieth item, and one of a short list', () => {
  vi.stubEnv('LOCKSTEP_TURN', 'gate');
  expect([inThisTurn([...Array(70).keys()], 1), inThisTurn([0, 1, 2], 4)]).toEqual([[1, 31, 61], [1]]);
});

test('without a turn, nothing is left out', () => {
  vi.stubEnv('LOCKSTEP_TURN', '');
  expect(inThisTurn([1, 2, 3])).toEqual([1, 2, 3]);
});

test('the rotation has every test file that takes a sample, and no filter without a file', () => {
  const samples =
    /inThisTurn|^await \w+Tests\(|checkBehaviors|expectHashesOfNode|testWithFirefox|_FIRST_SEED/m;
  const files = ['libs', 'labs', 'tools']
    .flatMap((group) => filesIn(join(ROOT, group)))
    .filter((file) => file.endsWith('.test.ts') && file !== import.meta.filename)
    .map((file) => file.replaceAll(sep, '/'));
  const filters = Object.values(ROTATING).flat();
  const others = files.filter((file) => !filters.some((filter) => file.includes(filter)));
  expect(others.filter((file) => samples.test(readFileSync(file, 'utf8')))).toEqual([]);
  expect(filters.filter((filter) => !files.some((file) => file.includes(filter)))).toEqual([]);
});

test.each([
  ['runs each turn once', Infinity, 0, true, /turn 9.*turn 0.*turn 8.*10 of 10 turns ran to their end\.$/s],
  ['says where to go on', JOBS + 1, 0, true, /1 of 10 turns .* --rotation 0\.$/],
  ["doesn't pass without a whole turn", JOBS - 1, 0, false, /--rotation 9 with more --minutes/],
  ['goes on after a failure', JOBS, 1, false, /^✗.*\n .* LOCKSTEP_TURN=9 LOCKSTEP_FIRST_SEED=109 node .*\n✓/],
])('a rotation %s', async (_, lastJob, failingJob, isOk, said) => {
  const [end, out] = [new AbortController(), vi.fn<(text: string) => void>()];
  let jobs = 0;
  const run = async () => {
    if (++jobs === lastJob) end.abort();
    return jobs !== failingJob;
  };
  expect(await rotate({ out }, { firstTurn: 9, firstSeed: 100, signal: end.signal }, run)).toBe(isOk);
  expect(out).toHaveBeenCalledWith(expect.stringMatching(said));
});

test("the job that Ctrl-C stops hasn't failed", async () => {
  const [end, out] = [new AbortController(), vi.fn<(text: string) => void>()];
  const options = { firstTurn: 9, firstSeed: 100, signal: end.signal, interrupt: end.signal };
  await rotate({ out }, options, async () => (end.abort(), false));
  expect(out).toHaveBeenCalledWith('0 of 10 turns ran to their end. To go on, pass --rotation 9.');
});

test('a job with a skipped test fails', { tags: 'ci' }, () => {
  const cwd = mkdtempSync(join(tmpdir(), 'skips-'));
  writeFileSync(join(cwd, 'a.test.js'), "test('runs', () => {}); test.runIf(false)('needs Wine', () => {});");
  const reporter = join(ROOT, 'tools/nx-plugin/src/executors/test/no-skips.ts');
  const args = [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', '--globals', `--reporter=${reporter}`];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringContaining('a.test.js: skipped 1 (needs Wine)')]);
});
