import { describe, expect, test } from 'vitest';
import { folderOf } from '../../../test-harness/runner/test/run/echo.ts';
import { addUp } from '../src/add-up.ts';

const RAFT = { 'raft.json': '{"passed":3,"failed":0}' };

describe('the last line of npm test counts', () => {
  test('the tests of all packages, and a failed check as one', () => {
    const folder = folderOf({ ...RAFT, '@lockstep/kv.json': '{"passed":4,"failed":2}' });
    expect(addUp(folder, false, [false, true])).toMatchObject({ passed: 7, failed: 3 });
  });

  test('no failure if everything passes', () => {
    expect(addUp(folderOf(RAFT), true, [true])).toMatchObject({ passed: 3, failed: 0 });
  });

  test('the checks, if no tests were asked for', () => {
    expect(addUp('/no/such/folder', undefined, [true, true, false])).toMatchObject({ passed: 2, failed: 1 });
  });

  test('the skipped tests of a cached run too', () => {
    const folder = folderOf({ ...RAFT, 'go.json': '{"passed":1,"failed":0,"skipped":["a.test.ts"]}' });
    expect(addUp(folder, true, []).skipped).toEqual(['a.test.ts']);
  });

  test('a failure for an error outside any test, or a run that ended without counts', () => {
    expect(addUp(folderOf(RAFT), false, [])).toMatchObject({ passed: 3, failed: 1 });
    expect(addUp('/no/such/folder', false, [])).toMatchObject({ passed: 0, failed: 1 });
  });
});
