import { readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { readSteps } from '../src/labs/handout-order.ts';
import { suiteWith, THROWS } from './own-suite.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

const isFull = process.env['LOCKSTEP_FULL'] === '1';
const BUG = join(ROOT, 'labs/raft/bugs/log-not-persisted.json');

describe('a custom suite', () => {
  test('may be a folder', async () => {
    const cwd = makeFolder({ 'suites/a.ts': suiteWith('') });
    const { status, out } = await lockstep(
      ['test', 'raft', '--suite', 'suites', '--part', 'H', '--seed', '1'],
      { cwd },
    );
    expect([status, out]).toEqual([0, expect.stringContaining('raft/H/one')]);
  });

  test("may have the sample test of the maintainers' guide, which passes", { tags: 'ci' }, async () => {
    const [, sample] =
      /```ts\n([^]*?)```/.exec(readFileSync(join(ROOT, 'docs/writing-tests.md'), 'utf8')) ?? [];
    const part = "export default { id: 'H', title: 'Sample', tests: [leaderRestarts] };";
    const cwd = makeFolder({ 'a.ts': `${sample?.replace('raft/C/', 'raft/H/')}${part}` });
    const { status, out } = await lockstep(['test', 'raft', '--suite', 'a.ts', '--part', 'H'], { cwd });
    expect([status, out]).toEqual([0, expect.stringContaining('raft/H/leader-restarts')]);
  });

  test('gets an explanation of void runs', async () => {
    const suite = suiteWith('').replace('servers: 3,', `servers: 3, situations: { 'a crash': 'always' },`);
    const cwd = makeFolder({ 'a.ts': suite });
    const run = ['test', 'raft', '--suite', 'a.ts', '--part', 'H', '--seed', '1'];
    const { out } = await lockstep(run, { cwd });
    expect(out).toContain('void: never reached "a crash"');
    expect(out).toContain('void: no property was violated, but the run never reached the situation');
  });

  test('has its void runs replaced, and names the seed of the first', async () => {
    const suite = suiteWith(`if (await cluster.waitForLeader() !== 'n1') cluster.world.reached('luck');`);
    const cwd = makeFolder({ 'a.ts': suite.replace('servers: 3,', `$& situations: { luck: 'always' },`) });
    const run = ['test', 'raft', '--suite', 'a.ts', '--part', 'H', '--seeds', '10', '--jobs', '1'];
    const { status, out } = await lockstep(run, { cwd });
    expect([status, out]).toEqual([
      0,
      expect.stringMatching(/10 of 10 +1 of 1[^]*seed \d+ never reached "luck"/),
    ]);
  });

  test('is reported with the line on which its test throws', { tags: 'full' }, async () => {
    const cwd = makeFolder({ 'a.ts': suiteWith(THROWS) });
    const { status, err } = await lockstep(
      ['test', 'raft', '--suite', 'a.ts', '--part', 'H', '--seed', '1'],
      { cwd },
    );
    expect([status, err]).toEqual([
      2,
      expect.stringContaining(
        "The test raft/H/one threw an error at a.ts:8: Cannot read properties of undefined (reading 'foo').",
      ),
    ]);
  });

  test(
    "is reported by name if it can't be loaded, without blaming the others",
    { tags: 'full' },
    async () => {
      const cwd = makeFolder({ 'a.ts': suiteWith(''), 'b.ts': `throw new Error('half written');` });
      const { status, err } = await lockstep(['test', 'raft', '--suite', 'a.ts', '--suite', 'b.ts'], { cwd });
      expect([status, err.trim()]).toEqual([2, "lockstep: Can't use b.ts as a suite: half written"]);
    },
  );

  test('is not needed to replay a failure of the lab’s own tests', { tags: 'full' }, async () => {
    const cwd = makeFolder({ 'private/a.ts': suiteWith('') });
    const failing = ['--patch', BUG, '--test', 'raft/C/persist-3', '--seed', '1'];
    await lockstep(['test', 'raft', '--suite', 'private/a.ts', ...failing], { cwd });
    const file = '.lockstep/failures/raft-C-persist-3-1.json';
    expect(readFileSync(join(cwd, file), 'utf8')).not.toContain('private');
    rmSync(join(cwd, 'private'), { recursive: true });
    const { status, out } = await lockstep(['replay', file], { cwd });
    expect([status, out]).toEqual([1, expect.stringContaining('the same as when it was recorded')]);
  });
});

describe('the generated sample suite', async () => {
  const labs = (await discoverLabs()).map(({ id }) => id);
  test.for(isFull ? labs : ['raft'])('passes unchanged, for %s', async (lab) => {
    const cwd = makeFolder({});
    await lockstep(['new', lab, 'mine', '--suite'], { cwd });
    if (process.platform !== 'win32') expect(statSync(join(cwd, 'mine')).mode & 0o777).toBe(0o700);
    const run = ['test', lab, '--suite', 'mine/hidden.ts', '--part', 'H', '--seed', '1'];
    const { status, out } = await lockstep(run, { cwd });
    expect([status, out]).toEqual([0, expect.stringContaining(`✓ ${lab}/H/`)]);
  });
});

describe("a student's sample test", async () => {
  const labs = (await discoverLabs()).filter(({ id }) => isFull || id === 'kv');
  test.for(labs)('passes with our code for part A of $id', async (lab) => {
    const cwd = makeFolder({});
    const step = readSteps(lab).find(({ part }) => part === 'B');
    expect.assert(step !== undefined);
    await lockstep(['new', lab.id, 'mine', '--step', step.id], { cwd });
    await lockstep(['new', lab.id, 'mine', '--test'], { cwd });
    const run = ['test', lab.id, '--impl', 'mine', '--part', 'T', '--jobs', '1'];
    const { status, out } = await lockstep(run, { cwd });
    expect([status, out]).toEqual([0, expect.stringContaining(`✓ ${lab.id}/T/`)]);
  });
});
