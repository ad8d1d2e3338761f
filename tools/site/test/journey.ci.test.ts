import { expect } from 'vitest';
import { textsOf } from '../../viewer/test/browser.ts';
import RELEASED from './samples/storage-663d50af.json' with { type: 'json' };
import { pasteAll, testStep, write } from './student.ts';
import type { Tab } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

async function typeOverAll(tab: Tab, text: string): Promise<void> {
  await tab.page.click('.cm-content');
  await tab.control('a');
  await tab.page.keyboard.type(text);
}

async function codeAfterReload(tab: Tab): Promise<string> {
  await tab.page.reload();
  await tab.page.waitForSelector('.cm-content[aria-label$=".ts"]');
  return tab.text('.cm-content');
}

test('typed code survives a reload, and is the code that the tests run', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await typeOverAll(tab, 'export default typedByHand;');
  expect(await codeAfterReload(tab)).toBe('export default typedByHand;');
  expect(await testStep(tab)).toContain('typedByHand');
});

test('a stuck student reads the solution after a warning, passes with it, and gets their code back', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/step-0.2');
  await typeOverAll(tab, '// my attempt');
  await tab.click('Solution to this step');
  await tab.text('.warning', "can't unsee");
  expect(await tab.page.$('.changes')).toBeNull();
  await tab.click('Show the solution anyway');
  expect((await textsOf(tab.page, '.changes [data-change="+"]')).join('')).toContain('.requestVote(');
  await tab.click('Continue from our code');
  await tab.page.waitForSelector('.test-step');
  expect(await testStep(tab)).toContain('1 passed, 0 failed');

  await tab.click('Start here with our code');
  await tab.click('Continue from our code');
  await tab.page.waitForSelector('.test-step');
  expect(await testStep(tab)).toContain('0 passed, 1 failed');

  await tab.click('History');
  // The newer of these two entries is our solution, which our code for the step's start has replaced.
  await tab.click('Restore', '//li[contains(., "before you continued from ours")][last()]');
  // The version is read from the database first, and a reload would cancel that.
  await tab.text('.cm-content', '// my attempt');
  expect(await codeAfterReload(tab)).toBe('// my attempt');
});

test('"Stuck?" and a failure that breaks a limit both lead to the limits', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  expect(await textsOf(tab.page, '.stuck a')).toContain('Limits and ranges');
  await pasteAll(tab);
  const flood = 'for (let i = 0; i < 11_000; i++) this.host.clock.after(1000, () => {});';
  await write(tab, [['raft.ts', 'this.currentTerm += 1;', flood]]);
  expect(await tab.run('step')).toContain('Limits and ranges');
  await tab.click('Limits and ranges', '//*[@class="ways-on"]');
  await tab.text('.sheet h1', 'Limits and ranges');
});

test("the release's saved code, ticks, results, place and links still work after steps were split", async ({
  open,
  openLab,
}) => {
  await (await open('#/course')).read(`void Object.assign(localStorage, ${JSON.stringify(RELEASED)})`);
  const tab = await openLab('#/lab/primary-backup');
  expect(await tab.text('.sheet h1 .number')).toMatch(/^9a?$/);
  expect(await textsOf(tab.page, '.file-tabs button')).toContain('lead.ts');
  const titles = (selector: string): Promise<string[]> =>
    tab.read(`[...document.querySelectorAll('.segments ${selector}')].map(({ title }) => title)`);
  expect(await titles('.is-pass[title^="8"]')).toEqual(await titles('[title^="8"]'));
  expect(await titles('.is-pass[title^="9"]')).toEqual([]);
  const linked = await openLab('#/lab/primary-backup/step-8');
  expect(await linked.text('.sheet h1 .number')).toMatch(/^8a?$/);
  const raft = await openLab('#/lab/raft');
  await raft.text('.results .failure', 'Timed out after 4954 ms');
});
