import { discoverLabs } from '@lockstep/test-harness/runner';
import { afterEach, expect, test } from 'vitest';
import { UsageError } from '../src/shared/exit.ts';
import { withOwnWork, type TestOptions } from '../src/test/prepare.ts';
import { makeFolder, ROOT } from './run-cli.ts';

const TYPED: TestOptions = { seeds: 1, firstSeed: 1, watch: true };

afterEach(() => process.chdir(ROOT));

test("in a course without a reference, the student's work is tested and watched", async () => {
  const [raft] = await discoverLabs('raft');
  if (raft === undefined) throw new Error('there is no lab raft');
  expect(withOwnWork(raft, TYPED)).toEqual(TYPED);
  const inCourse = { ...raft, reference: 'nowhere/raft.ts' };
  process.chdir(makeFolder({ 'work/raft/raft.ts': '' }));
  expect(withOwnWork(inCourse, TYPED).impl).toBe('work/raft');
  expect(withOwnWork(inCourse, { ...TYPED, impl: 'other' }).impl).toBe('other');
  process.chdir(makeFolder());
  expect(() => withOwnWork(inCourse, TYPED)).toThrow(UsageError);
});
