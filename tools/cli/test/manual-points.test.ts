import { readGradingConfig } from '@lockstep/grader';
import { discoverLabs } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { termsOf } from '../src/commands/course/terms.ts';
import { summarize } from '../src/labs/assignments.ts';
import { findLab } from '../src/labs/choose.ts';
import { makeFolder } from './run-cli.ts';

test('a course tells students which points come on top of the tests', async () => {
  const folder = makeFolder({
    'grading.yaml': `version: lockstep-grading/1
secret: none
safetyCeiling: 60
assignments:
  lab3a: { lab: raft, parts: [A], points: 40, manual: { style: 5 }, due: 2026-10-01T23:59:00Z }
`,
  });
  const raft = findLab(await discoverLabs(), 'raft');
  const terms = await termsOf(readGradingConfig(join(folder, 'grading.yaml')), [raft]);
  const [own] = terms.get('raft')?.assignments ?? [];
  const onTop = 'Up to 5 points for style come on top of the tests. Your teacher gives them.';
  expect(own?.summary).toEqual([expect.stringContaining('lab3a is worth 45 points'), onTop]);
  expect(own?.rules).toEqual(expect.arrayContaining([onTop, "A ceiling applies only to the tests' points."]));
  expect(own?.record).toMatchObject({ total: 45, manual: { style: 5 } });
  expect(own && summarize(own).points).toBe('45');
});
