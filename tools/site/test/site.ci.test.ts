import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { expectLanguageOfNode } from './hashes.ts';
import { lockstep } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

test('code that fails on the site shows its timeline, and its run has the same trace hash on Node', async ({
  openLab,
  folder,
}) => {
  const tab = await openLab('#/lab/raft', 'any-answer');
  expect(await tab.run('raft/A/initial-election')).toContain('0 passed, 1 failed');
  await tab.timeline();
  writeFileSync(join(folder, 'run.json'), await tab.download('Download this run', '//main'));
  expect((await lockstep(folder, 'replay', 'run.json')).out).toContain('the same as in the browser');
});

test('a solution that uses the whole language has the same trace as in the terminal', async ({ open }) => {
  await expectLanguageOfNode((await open('#/course')).page);
});
