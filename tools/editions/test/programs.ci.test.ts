import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { beforeAll, expect, test } from 'vitest';
import { labIn } from '../../../test-harness/runner/src/run/labs.ts';
import { NOTICES } from '../src/notices.ts';
import { makePrograms, PROGRAMS } from '../src/programs.ts';
import { emptyFolder } from './installed.ts';

const [root, title] = [emptyFolder(), 'The secret part of the exam'];

beforeAll(async () => {
  const suite = join(root, 'hidden.ts');
  writeFileSync(suite, `export default { id: 'H', title: '${title}', tests: [] };`);
  const { parts } = await labIn(join(REPO_ROOT, 'labs/raft'), [suite]);
  if (parts.at(-1)?.title !== title) throw new Error("the hidden tests aren't in the cache");
  await makePrograms(root, ['raft']);
});

test("a package gets a lab's program from the cache, but not the one with a teacher's hidden tests", () => {
  const files = readdirSync(join(root, PROGRAMS)).filter((name) => name.startsWith('run-raft-'));
  expect(files.map((name) => name.replace(/^[^.]*/, '')).sort()).toEqual(['.cjs', '.json', '.lab.json']);
  expect(files.filter((name) => readFileSync(join(root, PROGRAMS, name)).includes(title))).toEqual([]);
});

test('a package has the license of each library in its command line, its runs and its pages', () => {
  const notices = readFileSync(join(root, PROGRAMS, NOTICES), 'utf8');
  for (const library of ['commander', 'zod', 'ses', 'preact', '@codemirror/view', 'typescript']) {
    const folder = join(REPO_ROOT, 'node_modules', library);
    const file = readdirSync(folder).find((name) => name.startsWith('LICENSE')) ?? '';
    expect(notices).toContain(`Library: ${library} `);
    expect(notices).toContain(readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n').trim());
  }
  expect(notices).not.toContain('The package has no license file');
});
