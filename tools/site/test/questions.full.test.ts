import { expect } from 'vitest';
import { continueFromOurs, downloaded, newFile, passWithOurCode, testStep, typeAtStart } from './student.ts';
import type { Tab } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

const TILE = '.questions a[href="#/questions/raft/3/step-3"]';

async function frontPage(tab: Tab): Promise<string> {
  await tab.page.locator('.brand').click();
  await tab.page.waitForSelector('.front a[href^="#/lab/raft"]');
  return tab.read(
    `[...document.querySelectorAll('.front a[href^="#/lab/"]')].map((a) => a.href + a.innerText).join()`,
  );
}

test("answering a question changes neither the lab's files, nor its points, nor where it continues", async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/start');
  await typeAtStart(tab, '// my own Raft\n');
  await newFile(tab, 'tests/mine.lockstep.ts');
  const before = { files: await downloaded(tab), front: await frontPage(tab) };

  await tab.click('See all questions');
  expect(await tab.text('.questions')).not.toMatch(/Why it works|✓/);
  await tab.page.locator(TILE).click();
  await tab.text('.test-step');
  expect(await tab.text('.file-tabs')).not.toContain('mine');
  await passWithOurCode(tab);
  await tab.text('.finished .learned', 'One design');
  await tab.click('Next question: Repair logs that diverge');
  await tab.text('.sheet h1', 'Repair logs that diverge');
  await tab.click('Questions');
  await tab.text(TILE, '✓');

  expect(await frontPage(tab)).toBe(before.front);
  await tab.read(`location.hash = '#/lab/raft'`);
  await tab.text('.cm-content');
  expect(await tab.read('location.hash')).toBe('#/lab/raft/step-0.1');
  expect(await tab.text('.score b')).toBe('0');
  expect(await downloaded(tab)).toEqual(before.files);
});

test('the short course leads to the questions, where a half-answered tile continues its answer', async ({
  open,
}) => {
  const tab = await open('#/short-course');
  await tab.click('See all questions');
  await tab.text(TILE, 'Start from our code');
  await tab.page.locator(TILE).click();
  await typeAtStart(tab, '// half an answer\n');
  await tab.click('Questions');
  await tab.text(TILE, 'Continue your answer');
  await tab.page.locator(TILE).click();
  await tab.text('.cm-content', '// half an answer');
});

test("our code isn't blamed for an old answer, and a pass counts only once the earlier steps are checked", async ({
  openLab,
}) => {
  const tab = await openLab('#/questions/raft/3');
  expect(await testStep(tab)).toMatch(/[1-9] failed/);
  await continueFromOurs(tab);
  await tab.text('.goals', 'The code has changed since');
  await tab.click('Test this step');
  await tab.text('.summary', 'Checking the earlier steps');
  await tab.click('Stop');
  await tab.text('.summary', "The earlier steps aren't checked yet");
  await testStep(tab);
  await tab.text('.finished', 'Next question');
});
