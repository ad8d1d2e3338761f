import { describe, expect, test } from 'vitest';
import { addUp } from '../src/add-up.ts';

const task = (projectName: string, target: string, status: number) => ({ projectName, target, status });

const COUNTS: Readonly<Record<string, string>> = {
  'dist/tests/raft.json': '{"passed":3,"failed":0}',
  'dist/tests/@lockstep/kv.json': '{"passed":4,"failed":2}',
};

function count(status: number, ...tasks: readonly object[]): readonly [passed: number, failed: number] {
  const { passed, failed } = addUp(JSON.stringify({ tasks }), status, (path) => COUNTS[path]);
  return [passed, failed];
}

describe('the last line of npm test counts', () => {
  test('the tests of all packages, and a failed check as one', () => {
    const tests = [task('raft', 'test', 0), task('@lockstep/kv', 'test', 1)];
    expect(count(1, ...tests, task('lockstep', 'lint', 1), task('lockstep', 'format', 0))).toEqual([7, 3]);
  });

  test('a failure if tests end without a count, or with an error outside any test', () => {
    expect(count(1, task('gone', 'test', 1))).toEqual([0, 1]);
    expect(count(1, task('raft', 'test', 1))).toEqual([3, 1]);
  });

  test('a failure for a run that ended too early', () => {
    expect(count(1, task('raft', 'test', 0))).toEqual([3, 1]);
    expect(addUp(undefined, 1, () => undefined)).toEqual({ passed: 0, failed: 1 });
  });
});
