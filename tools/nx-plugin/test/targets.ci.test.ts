import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { copyWorkspace, type CopiedWorkspace } from '../../editions/test/copied-workspace.ts';
import { targetArguments } from '../src/command-line.mjs';

let workspace: CopiedWorkspace;
const inCopy = (path: string): string => join(workspace.root, path);

beforeAll(() => {
  workspace = copyWorkspace();
  cpSync(inCopy('labs/raft/starter'), inCopy('work/class/ann'), { recursive: true });
});

afterAll(() => workspace.delete());

/** Returns the exit status and the output. No command may print a warning of Node's. */
async function nx(line: string): Promise<[number, string]> {
  const { status, stdout, stderr } = await workspace.run('nx', ...line.split(' '));
  expect(stdout + stderr).not.toMatch(/\(node:\d+\)/);
  return [status, stdout + stderr];
}

test('nx lab tests a step of the code in --impl, and refuses what lockstep test refuses', async () => {
  const step = 'lab raft --step 1 --seed 1 --jobs 1';
  expect(await nx(step)).toEqual([0, expect.stringContaining('raft/A/initial-election')]);
  expect(await nx(`${step} --impl work/class/ann`)).toEqual([1, expect.stringContaining('not implemented')]);
  expect(await nx('lab raft --stpe 1')).toEqual([1, expect.stringContaining("unknown option '--stpe'")]);
});

test('nx test names the command that gives the points of a lab', async () => {
  expect(await nx('test primary-backup output-rule')).toEqual([
    0,
    expect.stringContaining('npx nx lab primary-backup'),
  ]);
});

test('nx generate prints no warning', async () => {
  expect(await nx('generate @lockstep/nx-plugin:lab spare --dry-run')).toEqual([
    0,
    expect.stringContaining('labs/spare/lab.ts'),
  ]);
});

test('nx grade takes a path after any flag, and grades the examples only without one', async () => {
  writeFileSync(inCopy('work/grading.yaml'), 'version: lockstep-grading/1\nlabs: { raft: {} }\n');
  const [status, output] = await nx('grade raft --config work/grading.yaml --dry-run work/class');
  expect([status, output]).toEqual([0, expect.stringContaining('ann')]);
  expect(output).not.toContain('figure-8');
  expect(await nx('grade raft --seeds 1 --dry-run')).toEqual([0, expect.stringContaining('figure-8')]);
});

test("nx grade compares the examples' scores with the expected ones", async () => {
  writeFileSync(inCopy('examples/submissions/raft/expected.json'), 'damaged');
  expect(await nx('grade raft')).toEqual([1, expect.stringMatching(/lockstep: .*raft.expected\.json/)]);
});

test.each([
  ['test raft --impl work/class/ann', /Unknown option `--impl`.*nx lab/s],
  ['test raft --seeds 20 --batch=false', /Unknown option `--seeds`/],
  ['test raft --watch', /can't use --watch/],
  ['lint raft --impl work/class/ann', /--impl/],
  ['lab raft --impl work/class/ann -- --step 1', /Nx would ignore "--impl/],
  ['typecheck raft --strict', /unknown option '--strict'/],
])('nx %s fails, and says why', async (line, reason) => {
  expect(await nx(line)).toEqual([1, expect.stringMatching(reason)]);
});

/** Returns the flags that a command's help lists. */
async function flagsOf(program: string, command: string): Promise<string[]> {
  const { stdout, stderr } = await workspace.run(program, command, '--help');
  const flags = (stdout + stderr).match(/(?<=^ {2,6}(-[\w-]+, )*)--?[a-z][\w-]*/gim) ?? [];
  expect(flags.length).toBeGreaterThan(15);
  return flags.filter((flag) => !['-h', '--help'].includes(flag));
}

test.each(['run-many', 'affected'])('the plugin knows every flag of nx %s', async (command) => {
  expect(targetArguments([command, ...(await flagsOf('nx', command))])).toEqual([]);
});

test.each([
  ['lab', 'test'],
  ['grade', 'grade'],
])('nx %s keeps no option of lockstep %s for itself', async (target, command) => {
  const flags = [...(await flagsOf('lockstep', command)), '-run', '-race', '-count', '-failfast', '-v'];
  const { stdout } = await workspace.run('nx', target, 'raft', '--graph=stdout', ...flags);
  expect(stdout.replace(/\s/g, '')).toContain(JSON.stringify(flags));
  expect(targetArguments([target, 'raft', ...flags])).toEqual(flags);
});

test('a pass is replayed, unless an argument may have named a file outside the inputs', async () => {
  const target = 'test @lockstep/sentences';
  await nx(target);
  expect(await nx(target)).toEqual([0, expect.stringContaining('instead of running the command')]);

  mkdirSync(inCopy('work/out'));
  const report = inCopy('work/out/report.json');
  for (const _ of ['first', 'again']) {
    writeFileSync(report, '');
    const [, output] = await nx(`${target} --reporter=json --outputFile=${report}`);
    expect(output).not.toContain('skip-nx-cache');
    expect(readFileSync(report, 'utf8')).toContain('"success":true');
  }
});
