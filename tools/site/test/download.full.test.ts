import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { downloadOf } from '@lockstep/handouts/download';
import { workedStepsOf } from './saved.ts';
import { downloaded, newFile, typeAtStart } from './student.ts';
import type { Hosted } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

/** Changes the site as `layers: own` in a course does. */
function gradeOnOwnLayers({ files }: Hosted): void {
  for (const [path, text] of files)
    if (path.includes('catalogue'))
      files.set(path, text.replaceAll('"layers":', '"isGradedOnOwn":true,"layers":'));
}

test('a download opens with its lower layer and its tests, and History keeps what it replaced', async ({
  site,
  openLab,
  folder,
}) => {
  gradeOnOwnLayers(site);
  const raft = await openLab('#/lab/raft/start');
  await typeAtStart(raft, '// the Raft in this browser\n');
  const archive = join(folder, 'kv-submission.zip');
  const [upper, lower] = [{ 'kv.ts': '// kv', 'tests/a.lockstep.ts': '// test' }, { 'raft.ts': '// raft' }];
  writeFileSync(archive, downloadOf(Object.entries({ kv: upper, raft: lower })));

  const kv = await openLab('#/lab/kv');
  await kv.upload(archive);
  await kv.text('.code [role=alert]', 'Also opened your code for Raft');
  expect(await downloaded(kv)).toEqual({
    'work/kv/kv.ts': '// kv',
    'work/kv/tests/a.lockstep.ts': '// test',
    'work/raft/raft.ts': '// raft',
  });
  await raft.page.bringToFront();
  await raft.text('.cm-content', '// raft');
  await raft.click('History');
  await raft.click('Kept from before you opened a file');
  await raft.text('.preview', '// the Raft in this browser');
});

test('a download finds its ticks, also across a reload, and shows no failure of the next step', async ({
  openLab,
  folder,
}) => {
  const archive = join(folder, 'raft-submission.zip');
  writeFileSync(archive, downloadOf([['raft', workedStepsOf('raft')[2]?.after ?? {}]]));
  const tab = await openLab('#/lab/raft/start');
  await tab.upload(archive);
  await tab.page.reload();
  await tab.text('.tick-search', 'Steps done: 3 of');
  expect(await tab.page.$$('.segments .is-pass')).toHaveLength(3);
  await tab.click('Continue at step 2');
  await tab.text('.sheet h1', 'Step down');
  await tab.text('.results', 'Not run yet.');
});

test("a download says so if it lacks the lower layer that it's graded on", async ({ site, openLab }) => {
  gradeOnOwnLayers(site);
  const tab = await openLab('#/lab/kv');
  await downloaded(tab);
  await tab.text('.code .notice', 'This browser has none, so the download lacks it');
});

test('New file refuses a name that the grader ignores, and the download has the next one', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft');
  const questions = await newFile(tab, 'tsconfig.json', 'log/limits.json');
  expect(questions[1]).toContain('ignore a file with that name');
  expect(Object.keys(await downloaded(tab))).toContain('log/limits.json');
});
