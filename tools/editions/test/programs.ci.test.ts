import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { expect, test } from 'vitest';
import { labIn } from '../../../test-harness/runner/src/run/labs.ts';
import { makePrograms, PROGRAMS } from '../src/programs.ts';
import { emptyFolder } from './installed.ts';

test("a package gets a lab's program from the cache, but not the one with a teacher's hidden tests", async () => {
  const [root, title] = [emptyFolder(), 'The secret part of the exam'];
  const suite = join(root, 'hidden.ts');
  writeFileSync(suite, `export default { id: 'H', title: '${title}', tests: [] };`);
  expect((await labIn(join(REPO_ROOT, 'labs/raft'), [suite])).parts.at(-1)?.title).toBe(title);
  await makePrograms(root, ['raft']);
  const files = readdirSync(join(root, PROGRAMS)).filter((name) => name.startsWith('run-raft-'));
  expect(files.map((name) => name.replace(/^[^.]*/, '')).sort()).toEqual(['.cjs', '.json', '.lab.json']);
  expect(files.filter((name) => readFileSync(join(root, PROGRAMS, name)).includes(title))).toEqual([]);
});
