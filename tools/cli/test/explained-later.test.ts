import { parseFailure } from '@lockstep/test-harness/trace';
import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { idleRaft, lockstep, makeFolder, writeFiles, type Outcome } from './run-cli.ts';

const FIRST = '.lockstep/failures/raft-A-initial-election-1.json';
const SECOND = '.lockstep/failures/raft-A-leader-crash-1.json';
const TEST = ['test', 'raft', '--impl', 'own', '--test', 'A/initial-election,A/leader-crash', '--seed', '1'];
const PRINTING = "for (let i = 0; i < 20; i++) console.log('line', i);";
const CODE = { 'own/raft.ts': idleRaft(PRINTING) };
const TIMELINE = /ms +n1 +n2 +n3/;

const pageOf = (file: string): string => file.replace(/json$/, 'html');
const isRecorded = (cwd: string, file: string): boolean =>
  parseFailure(readFileSync(join(cwd, file), 'utf8')).trace !== null;

describe('of two failures', () => {
  const tested = makeFolder({ ...CODE, [pageOf(SECOND)]: 'the page of older code' });
  let outcome: Outcome;

  beforeAll(async () => {
    outcome = await lockstep(TEST, { cwd: tested });
  });

  function copy(): string {
    const cwd = makeFolder();
    cpSync(tested, cwd, { recursive: true });
    return cwd;
  }

  test('only the one that is shown has a recording and a page', () => {
    expect([FIRST, SECOND].map((file) => isRecorded(tested, file))).toEqual([true, false]);
    expect([FIRST, SECOND].map((file) => existsSync(join(tested, pageOf(file))))).toEqual([true, false]);
  });

  test('the output ends with the one to start with, and its command', () => {
    const [start, command] = outcome.out.trimEnd().split('\n').slice(-2);
    expect(start).toBe('Start with raft/A/initial-election. Its report is above.');
    expect(command).toContain(`replay ${FIRST}`);
    expect(outcome.out).not.toContain('The grader');
  });

  test('the other is explained when it is replayed', async () => {
    const { out } = await lockstep(['replay', SECOND], { cwd: tested });
    expect(out).toMatch(TIMELINE);
    expect(out).toContain('the same as when it was recorded');
  });

  test('the other can still be explained after the code has changed', async () => {
    const cwd = copy();
    writeFiles(cwd, { 'own/raft.ts': idleRaft("throw new Error('changed');") });
    expect((await lockstep(['replay', SECOND], { cwd })).out).toContain(`replay ${SECOND} --recorded`);
    const { out } = await lockstep(['replay', SECOND, '--recorded'], { cwd });
    expect(out).toMatch(TIMELINE);
    expect(out).toContain('the same as when it was recorded');
  });

  test('the other has a whole page even after the code is gone', async () => {
    const cwd = copy();
    rmSync(join(cwd, 'own'), { recursive: true });
    await lockstep(['view', SECOND, '--out', 'page.html'], { cwd });
    const [, data = ''] = /id="data">(.*?)</.exec(readFileSync(join(cwd, 'page.html'), 'utf8')) ?? [];
    expect(inflateRawSync(Buffer.from(data, 'base64')).includes('line 19')).toBe(true);
  });

  test('both are recorded for --json, which names their files', async () => {
    const cwd = makeFolder(CODE);
    await lockstep([...TEST, '--json', 'results.json'], { cwd });
    expect([FIRST, SECOND].map((file) => isRecorded(cwd, file))).toEqual([true, true]);
  });
});

test('after Ctrl-C, the first failure still gets its timeline', async () => {
  const { status, out } = await lockstep([...TEST.slice(0, -2), '--seeds', '5000', '--watch'], {
    cwd: makeFolder(CODE),
    onOutput: (text, interrupt) => {
      if (text.includes('replay raft/A/initial-election --seed 1 --impl own')) interrupt();
    },
  });
  expect(out).toMatch(/Stopped early, so there is no score/);
  expect(out).toMatch(TIMELINE);
  expect(status).toBe(130);
});

describe('replay with a test id', () => {
  test('explains a failure, and writes the file that its report names', async () => {
    const cwd = makeFolder(CODE);
    const { status, out } = await lockstep(['replay', 'raft/A/leader-crash', '--impl', 'own'], { cwd });
    expect(out).toContain(`replay ${SECOND}`);
    expect([status, isRecorded(cwd, SECOND)]).toEqual([1, true]);
  });

  test('shows the end of a run that passes', async () => {
    const { status, out } = await lockstep(['replay', 'raft/A/leader-crash', '--seed', '3'], {
      cwd: makeFolder(),
    });
    expect(out).toMatch(TIMELINE);
    expect(out).toContain('✓ raft/A/leader-crash, seed 3: passes.');
    expect(status).toBe(0);
  });

  test('lists every line that a passing run prints, with the command that the test suggests', async () => {
    const cwd = makeFolder();
    await lockstep(['new', 'raft', 'own', '--step', '3'], { cwd });
    const code = readFileSync(join(cwd, 'own/raft.ts'), 'utf8');
    writeFiles(cwd, { 'own/raft.ts': `${code}\n${PRINTING}` });
    const { out } = await lockstep(['test', 'raft', '--impl', 'own', '--part', '0', '--seed', '1'], { cwd });
    const command = /To see what your code prints:\n.* (replay .*)/.exec(out)?.[1] ?? '';
    const logs = await lockstep(command.split(' '), { cwd });
    expect(logs.out.match(/^ +0\.00 {2}n1 {2}line \d+$/gm)).toHaveLength(20);
    expect(logs.status).toBe(0);
  });

  test.each([
    [['raft/A/leader-crash', '--recorded'], '--recorded works only with a failure file'],
    [['failure.json', '--seed', '2'], '--seed works only with a test id'],
    [['raft/A/nothing'], 'Raft has no test "raft/A/nothing"'],
  ])('refuses %j', async (args, why) => {
    const { status, err } = await lockstep(['replay', ...args], { cwd: makeFolder() });
    expect(err).toContain(why);
    expect(status).toBe(2);
  });
});
