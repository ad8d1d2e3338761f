import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { describe, expect, test } from 'vitest';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

const isFull = process.env['LOCKSTEP_FULL'] === '1';
const BUG = join(ROOT, 'labs/raft/bugs/log-not-persisted.json');

/** A suite with one test, which runs this script. */
const suiteWith = (script: string): string => `
import { definePart, defineTest } from '@lockstep/test-harness/suite';
import type { Cluster } from '@lockstep/lab-raft/cluster';
const one = defineTest<Cluster>({
  id: 'raft/H/one', title: 'A secret', about: 'What it is about.', points: 1, servers: 3,
  async run(cluster) {
    await cluster.world.sleep(3000);
    ${script}
  },
});
export default definePart<Cluster>({ id: 'H', title: 'Hidden tests', tests: [one] });
`;
const THROWS = `const nothing: any = undefined; nothing.foo();`;

describe('a custom suite', () => {
  test('may be a folder', async () => {
    const cwd = makeFolder({ 'suites/a.ts': suiteWith('') });
    const { status, out } = await lockstep(
      ['test', 'raft', '--suite', 'suites', '--part', 'H', '--seed', '1'],
      { cwd },
    );
    expect([status, out]).toEqual([0, expect.stringContaining('raft/H/one')]);
  });

  test('gets an explanation of void runs', async () => {
    const suite = suiteWith('').replace('servers: 3,', `servers: 3, situations: { 'a crash': 'always' },`);
    const cwd = makeFolder({ 'a.ts': suite });
    const run = ['test', 'raft', '--suite', 'a.ts', '--part', 'H', '--seed', '1'];
    const { out } = await lockstep(run, { cwd });
    expect(out).toContain('void: never reached "a crash"');
    expect(out).toContain('void: no property was violated, but the run never reached the situation');
  });

  test('is reported with the line on which its test throws', async () => {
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

  test("is reported by name if it can't be loaded, without blaming the others", async () => {
    const cwd = makeFolder({ 'a.ts': suiteWith(''), 'b.ts': `throw new Error('half written');` });
    const { status, err } = await lockstep(['test', 'raft', '--suite', 'a.ts', '--suite', 'b.ts'], { cwd });
    expect([status, err.trim()]).toEqual([2, "lockstep: Can't use b.ts as a suite: half written"]);
  });

  test('is not needed to replay a failure of the lab’s own tests', async () => {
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
    const run = ['test', lab, '--suite', 'mine/hidden.ts', '--part', 'H', '--seed', '1'];
    const { status, out } = await lockstep(run, { cwd });
    expect([status, out]).toEqual([0, expect.stringContaining(`✓ ${lab}/H/first`)]);
  });
});

describe('hidden tests that throw', () => {
  const grading = `version: lockstep-grading/1
seeds: 1
labs:
  raft:
    tests: [raft/A/initial-election, raft/H/*]
    suites: [private]
`;

  /** Grades a copy of an example. @returns its scores by test, the page for the student, and all that was written. */
  async function gradeWith(script: string, change = (code: string) => code) {
    const cwd = makeFolder({
      'private/a.ts': suiteWith(script),
      'grading.yaml': grading,
    });
    cpSync(join(ROOT, 'examples/submissions/raft/async-loops'), join(cwd, 'class/ann'), { recursive: true });
    const code = join(cwd, 'class/ann/raft.ts');
    writeFileSync(code, change(readFileSync(code, 'utf8')));
    const { err, out } = await lockstep(['grade', 'class', '--config', 'grading.yaml', '--out', 'out'], {
      cwd,
    });
    const results = JSON.parse(readFileSync(join(cwd, 'out/results.json'), 'utf8'));
    const exported = await lockstep(['results', 'export', 'gradescope', '--from', 'out'], { cwd });
    return { tests: results.submissions[0].labs[0].tests, exported: exported.out, said: err + out };
  }

  test('cost no points if they also throw on the reference', async () => {
    const { tests, said } = await gradeWith(THROWS);
    expect(tests).toMatchObject([
      { id: 'raft/A/initial-election', status: 'pass' },
      { id: 'raft/H/one', status: 'suite-fault', possible: 0, note: expect.stringContaining('(a.ts:8)') },
    ]);
    expect(said).toContain('because of a problem in the suite');
  });

  test('otherwise cost only their own points, and students learn no more than that', async () => {
    const patient = (code: string): string =>
      code.replace('{ min: 500, max: 1000 }', '{ min: 8000, max: 9000 }');
    const { tests, exported } = await gradeWith(`cluster.claimants()[0].trim();`, patient);
    const message = expect.stringMatching(/^the test threw an error .* 'trim'\) \(a\.ts:8\)$/) as string;
    expect(tests[1]).toMatchObject({ status: 'fail', possible: 1, failure: { message } });
    expect(exported).toContain('the test comes to its end');
    expect(exported).not.toContain('trim');
  });
});
