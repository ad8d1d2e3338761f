import { discoverLabs } from '@lockstep/test-harness/runner';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { chooseParts, releasedDiffs } from '../src/labs/solutions.ts';
import { readFiles } from '../src/system/read-files.ts';
import { idleRaft, lockstep, makeFolder, writeFiles } from './run-cli.ts';

test('a solution is shown only after a warning', async () => {
  const { out, err } = await lockstep(['solution', 'mapreduce', '--step', '0.2'], { cwd: makeFolder() });
  expect(out).toBe('');
  expect(err).toMatch(/can't unsee[^]*solution mapreduce --step 0.2 --yes/);
});

test(
  "Git turns a step's first code and its diff into the next step's first code",
  { tags: 'ci' },
  async () => {
    const cwd = makeFolder();
    await lockstep(['new', 'mapreduce', 'before', '--step', '3'], { cwd });
    await lockstep(['new', 'mapreduce', 'after', '--step', '4'], { cwd });
    const { out } = await lockstep(['solution', 'mapreduce', '--step', '3', '--yes'], { cwd });
    execFileSync('git', ['apply'], { cwd: join(cwd, 'before'), input: out });
    expect(readFiles(join(cwd, 'before'))).toEqual(readFiles(join(cwd, 'after')));
  },
);

test("starting at a step never touches a student's folder", async () => {
  const cwd = makeFolder({ 'work/mapreduce/mapreduce.ts': '// mine' });
  const beside = await lockstep(['new', 'mapreduce', '--step', '4'], { cwd });
  expect(beside.out).toContain('--impl work/mapreduce-step-4 --watch --advance');
  for (const folder of [[], ['work/mapreduce']]) {
    const { status, err } = await lockstep(['new', 'mapreduce', ...folder, '--step', '4'], { cwd });
    expect([status, err]).toEqual([2, expect.stringContaining('nothing was written')]);
  }
  expect(readFiles(join(cwd, 'work/mapreduce'))).toEqual({ 'mapreduce.ts': '// mine' });
});

test('an unknown step is answered with the list of steps', async () => {
  const { status, err } = await lockstep(['new', 'mapreduce', '--step', '99'], { cwd: makeFolder() });
  expect([status, err]).toEqual([2, expect.stringContaining('Its steps are 0.1, 0.2, 1')]);
});

test('with --bail, a run of the whole lab names the first unwritten step', { tags: 'ci' }, async () => {
  const cwd = makeFolder();
  await lockstep(['new', 'mapreduce', 'mine', '--step', '3'], { cwd });
  const { out } = await lockstep(['test', 'mapreduce', '--impl', 'mine', '--bail', '--jobs', '1'], { cwd });
  expect(out).toMatch(/Work on step 3[^]*mistakes mapreduce --step 3/);
  expect(out).not.toContain('limits.md');
});

test('a failure that breaks a limit names the page of limits', { tags: 'ci' }, async () => {
  const cwd = makeFolder();
  writeFiles(cwd, {
    'mine/raft.ts': idleRaft('for (let i = 0; i < 11_000; i++) host.clock.after(1000, () => {});'),
  });
  const { out } = await lockstep(
    ['test', 'raft', '--impl', 'mine', '--test', 'raft/A/initial-election', '--seeds', '1'],
    { cwd },
  );
  expect(out).toContain(join('labs', 'raft', 'limits.md'));
});

test('a teacher releases the steps up to the end of a part, and no others', async () => {
  const labs = await discoverLabs('kv');
  const released = (option: string): string[] => releasedDiffs(labs, chooseParts(labs, labs, option));
  expect(released('')).toEqual([]);
  expect(released('raft:a')).toEqual(
    expect.arrayContaining(['labs/raft/steps/0.1.diff', 'labs/raft/steps/3.diff']),
  );
  expect(released('raft:A').filter((path) => !/raft\/steps\/[0-3]\D/.test(path))).toEqual([]);
  expect(released('raft').at(-1)).toMatch(/steps\/18/);
  for (const option of ['raft:Z', 'raft:'])
    expect(() => released(option)).toThrow('The parts of raft are 0, A');
  expect(() => chooseParts(labs, [], 'raft')).toThrow("isn't in this course");
});
