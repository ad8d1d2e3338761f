import type { ExecutorContext } from '@nx/devkit';
import { describe, expect, test } from 'vitest';
import { targetArguments } from '../src/command-line.mjs';
import { argumentsOf } from '../src/executors/arguments.ts';
import { gradeArguments } from '../src/executors/grade/grade.ts';

describe('the arguments for lockstep', () => {
  function passed(line: string, context: Partial<ExecutorContext> = {}): string {
    return argumentsOf({ args: line.split(' ') }, context as ExecutorContext).join(' ');
  }

  test.each([
    '--step 1.10 --watch --advance',
    '--seed 007 --no-race -count 3 --bail',
    'class --config grading.yaml --student ann --student bob',
    '--with raft=work/a,b --some-future-option=1',
    '--suite',
  ])('stay as they are: %s', (line) => {
    expect(passed(line)).toBe(line);
  });

  test("include the target's configured options, unless the command line overrides them", () => {
    const target = {
      options: { impl: 'work/kv', with: ['raft=a'], seeds: 9, race: false, firstSeed: 4 },
      configurations: { quick: { seeds: 1, bail: true } },
    };
    expect(passed('--impl=mine', { target })).toBe(
      '--impl=mine --with raft=a --seeds 9 --no-race --first-seed 4',
    );
    expect(passed('--with raft=b', { target, configurationName: 'quick' })).toBe(
      '--with raft=b --impl work/kv --seeds 1 --no-race --first-seed 4 --bail',
    );
  });

  test('name the lab to grade, unless an assignment does', () => {
    expect(gradeArguments('raft', ['class']).join(' ')).toContain('--lab raft');
    expect(gradeArguments('raft', ['class', '--assignment=week1'])).not.toContain('--lab');
  });
});

describe("Nx's command line", () => {
  const read = (line: string): string => targetArguments(line.split(' ')).join(' ');

  test.each([
    ['lint', ''],
    ['test raft --skip-nx-cache --batch false --parallel 1 -c ci', ''],
    ['test --skipNxCache --no-tui raft', ''],
    ['run-many -t test lint -p raft kv --exclude zab --outputStyle stream', ''],
    ['affected -t test --base main', ''],
    ['lint --fix', '--fix'],
    ['lab --step 5', '--step 5'],
    ['lint raft --verbose ../other', '../other'],
    ['lint raft --exclude zab ../other', '../other'],
    ['run-many --targets=lint ../other', '../other'],
    ['run raft:lab --step 1 -count 3', '--step 1 -count 3'],
    ['affected -t test --changed', '--changed'],
    ['run-many -t lab -p raft kv --skip-nx-cache -- --impl work', '--impl work'],
    ['test raft -- suite -t figure-8 --exclude x', 'suite -t figure-8 --exclude x'],
  ])('"%s" gives the target "%s"', (line, expected) => {
    expect(read(line)).toBe(expected);
  });

  test.each([
    ['lab raft --impl work/raft -- --step 1', '"--impl work/raft"'],
    ['lab raft --impl=work/raft --', '"--impl=work/raft"'],
    ['grade raft class -- --seeds 1', '"class"'],
    ['run-many -t lab --impl work -- --step 1', '"--impl work"'],
  ])('"%s" is refused, because Nx would drop %s', (line, dropped) => {
    expect(() => read(line)).toThrow(dropped);
  });
});
