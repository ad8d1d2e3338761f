import { gzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { textsOf } from '../../viewer/test/browser.ts';
import { pasteAll, testStep } from './student.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

for (const language of ['en', 'zh-CN'])
  test(`the front page needs less than 300 kB in ${language}`, async ({ open, site }) => {
    // The service worker would download the whole site.
    site.files.delete('service-worker.js');
    await (await open(`?lang=${language}`)).page.waitForSelector('.famous .packet');
    expect(site.requests).toContain('index.html');
    const sizes = site.requests.map((path) => Buffer.byteLength(site.files.get(path) ?? ''));
    expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(300_000);
  });

test('a lab loads what its first test needs before the student asks, and no file twice', async ({
  openLab,
  site,
}) => {
  site.files.delete('service-worker.js');
  const tab = await openLab('?lang=en#/lab/raft/start');
  await expect.poll(() => site.requests.join()).toContain('assets/lab-raft-');
  expect(await testStep(tab)).toContain('0 passed, 1 failed');
  expect(site.requests).toEqual([...new Set(site.requests)]);
  const sizes = site.requests.map((path) => gzipSync(site.files.get(path) ?? '').length);
  // That takes 1.6 seconds at 10 Mbit/s.
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(2_000_000);
});

test("the front page leads to our license and to those of the site's libraries", async ({ open }) => {
  const tab = await open();
  await tab.click('Licenses');
  await tab.page.locator('.licenses summary::-p-text(@codemirror/view)').click();
  await tab.text('.licenses [open]', 'Marijn Haverbeke');
  const libraries = (await textsOf(tab.page, '.licenses summary')).map((text) => text.split(' ')[0]);
  expect(libraries).toEqual(expect.arrayContaining(['Lockstep', 'preact', 'typescript']));
});

test('a famous failure plays without scrolling, on a laptop and on a phone', async ({ open }) => {
  const tab = await open();
  await tab.text('.rule', 'The test fails');
  expect(await tab.page.$$('.machine.tone-bad')).toHaveLength(2);
  for (const size of [
    { width: 1366, height: 650 },
    { width: 390, height: 750 },
  ]) {
    await tab.page.setViewport(size);
    expect(await tab.read(`document.querySelector('.rule').getBoundingClientRect().bottom`)).toBeLessThan(
      size.height,
    );
    expect(await tab.read(`document.querySelector('.front').scrollWidth`)).toBeLessThanOrEqual(size.width);
  }
  await tab.page.click('[aria-label=Play]');
  await tab.text('.rule', 'The rule');
  await tab.page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
  await tab.page.reload();
  expect(await tab.text('.rule')).toContain('The test fails');
});

test("on a phone, a menu has all of the top bar's links, and closes after a choice", async ({ open }) => {
  const visibleLinks = `[...document.querySelectorAll(".top a")]
    .filter((it) => it.checkVisibility()).map((it) => it.text)`;
  const tab = await open('#/lesson/kv');
  await tab.text('.lesson h1');
  const all = await tab.read<string[]>(visibleLinks);
  expect(all).toContain('Playground');
  await tab.page.setViewport({ width: 390, height: 750 });
  expect(await tab.read(visibleLinks)).toEqual(['Lockstep']);
  await tab.page.click('.opens-top-menu');
  expect(await tab.read(visibleLinks)).toEqual(all);
  await tab.page.click('.top [href="#/course"]');
  await tab.text('.reading h1');
  expect(await tab.read(visibleLinks)).toEqual(['Lockstep']);
});

test('a famous failure has its own address, and Back returns to the same place', async ({ open }) => {
  const tab = await open('#/failure/two-leaders');
  expect(await tab.text('.verdict', '', await tab.timeline())).toContain('leader of term');
  await tab.click('Close');
  await tab.page.waitForSelector('dialog:not([open]), .front:not(:has(dialog))');
  await tab.click('A write is acknowledged');
  await tab.text('dialog', 'The leader acknowledges');
  expect(tab.page.url()).toMatch(/#\/failure\/lost-write$/);
  await tab.page.goBack();
  await tab.page.waitForSelector('dialog', { hidden: true });
  expect(await tab.read(`document.querySelector('.front').scrollTop`)).toBeGreaterThan(0);
});

test("the cards follow the course's order, and the links lead to their pages", async ({ open }) => {
  const tab = await open();
  await tab.text('.facts', '6 labs');
  const cards = await textsOf(tab.page, '.lab-card');
  expect(cards[0]).toMatch(/Lab 1 · about 20 hours\s+MapReduce.*Needs no other lab/s);
  expect(cards[4]).toMatch(/Lab 5 · about 45 hours.*Builds on Raft \+ Key\/value store/s);
  expect(cards[6]).toMatch(/Optional.*Paxos/s);
  for (const [label, within, selector, text] of [
    ['Test your labs in Go', '//main', '.reading table', 'lockstep test -run 3A'],
    ['In Go', '//nav', '.reading h1', 'Go'],
    ['Course', '//nav', '.reading h1', 'The course'],
    ['Playground', '//nav', '.brief', 'Free play'],
    ['Start your first evening', '//main', '.sheet h1', 'Put and get'],
    ['Get the idea in five minutes', '//main', '.lesson', 'Why distributed systems are hard'],
    ['Open it in the playground', '//main', '.brief', 'Elect two leaders'],
    ['Split the vote', '//main', '.brief', 'Split the vote'],
    ['See how a test explains it', '//main', 'dialog', 'forgets its vote'],
    ['MapReduce', '//main', '.top [aria-current]', 'MapReduce'],
  ] as const) {
    await tab.click(label, within);
    await tab.text(selector, text);
    await tab.page.goBack();
    await tab.page.waitForSelector('.front:not(:has(dialog)) .cluster');
  }
});

test("a lab that finishes loading just after Back doesn't change the address", async ({ open }) => {
  const tab = await open();
  await tab.text('.lab-card');
  // This prolongs the moment in which the address has changed, but the page hasn't had its event yet.
  await tab.read(
    `addEventListener('hashchange', () => history.replaceState(null, '', '#/'), { once: true })`,
  );
  await tab.click('Start with Raft');
  await tab.text('.cm-content');
  expect(await tab.read('location.hash')).toBe('#/');
});

test('the front page shows progress, and continues at the last step', async ({ open }) => {
  const tab = await open();
  await tab.click('Start with Raft');
  await tab.text('.cm-content');
  await pasteAll(tab);
  await testStep(tab);
  await tab.click('Next', '//footer');
  await tab.text('.sheet h1', 'Ask for votes');
  await tab.click('Lockstep');
  expect(await tab.text('.lab-card[href$=raft]')).toMatch(/1 \/ \d+ steps/);
  await tab.click('Continue Raft at step 0.2');
  await tab.text('.sheet h1', 'Ask for votes');
});
