import { expect, test } from 'vitest';
import { makeProgram } from '../src/program.ts';
import { listHint } from '../src/terminal/list-hint.ts';
import { lockstep, makeFolder, quietIo } from './run-cli.ts';

test.each([
  ['test raft --part A B', '--part A,B'],
  ['test raft --part a, b c --seeds 1', '--part a,b,c'],
  ['test --part=0 A raft', '--part 0,A'],
  ['bugs raft --test raft/A/one raft/B/two', '--test raft/A/one,raft/B/two'],
  ['test --part A raft', undefined],
  ['test raft --part A,B --seeds x', undefined],
])('the hint for "%s" is %s', (line, hint) => {
  expect(listHint(line.split(' '))).toBe(hint);
});

test('--part A B is refused with a hint', async () => {
  const { status, err } = await lockstep(['test', 'raft', '--part', 'A', 'B'], { cwd: makeFolder() });
  expect([status, err]).toEqual([2, expect.stringContaining('--part A,B')]);
});

test('the help groups the commands by who needs them', () => {
  const help = makeProgram(quietIo().io, () => undefined).helpInformation();
  expect(help).toMatch(
    /^For students:.*^ {2}test .*^For teachers:.*^ {2}grade .*^For real clusters:.*^ {2}run /ms,
  );
  expect(help).not.toContain('Commands:');
});
