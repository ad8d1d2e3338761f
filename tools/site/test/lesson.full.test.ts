import { expect } from 'vitest';
import { lessonsOf } from '../src/build/lessons.ts';
import { LABS } from './player.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

const FITS = `((main) => main.scrollHeight <= main.clientHeight && main.scrollWidth <= main.clientWidth)(
  document.querySelector('.lesson'))`;

/** The labels that are cut short, or smaller than 11 pixels on the screen. */
const UNREADABLE = `[...document.querySelectorAll('.cluster text')]
  .filter((it) => it.textContent !== '')
  .filter((it) => /.…$/.test(it.textContent) || parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().a < 11)
  .map((it) => it.textContent)`;

for (const [id, { scenes }] of lessonsOf(LABS))
  test(`the lesson of ${id} works with Enter alone and reduced motion, and fits on a phone`, async ({
    open,
  }) => {
    const tab = await open(`#/lesson/${id}`);
    await tab.page.setViewport({ width: 390, height: 844 });
    await tab.page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
    for (const [i, { start, caption, clicks, points = clicks }] of scenes.entries()) {
      await tab.text('.telling .caption', caption.replaceAll('*', ''));
      if (points !== undefined) await tab.page.waitForSelector('.pointer i');
      await tab.page.waitForSelector('.onward:focus');
      expect(await tab.read(FITS), caption).toBe(true);
      expect(await tab.read(UNREADABLE), caption).toEqual([]);
      expect((await tab.page.$('.new-run')) !== null, caption).toBe(i > 0 && start !== undefined);
      await tab.page.keyboard.press('Enter');
    }
    await tab.until(
      id === 'course'
        ? `location.hash.startsWith('#/lab/kv')`
        : `location.hash.startsWith('#/playground/${id}/')`,
    );
  });

test('a click on the ring makes the move, the scene plays to its end, and the language can change', async ({
  open,
}) => {
  const tab = await open('#/lesson/kv/5');
  await (await tab.page.waitForSelector('.is-move i'))?.click();
  await tab.text('.telling .caption', 'The client gets no reply');
  await tab.click('简体中文');
  await tab.text('.telling .caption', '客户端没有收到回复');
  await tab.page.keyboard.press('ArrowLeft');
  await tab.text('.onward', '丢掉这条回复');
});

test('the chosen language is remembered, unless the address names another', async ({ open }) => {
  await (await open('#/lesson/kv')).click('简体中文');
  expect(await (await open('#/lesson/kv')).text('.lesson h1')).toContain('键值存储');
  expect(await (await open('?lang=en#/lesson/kv')).text('.lesson h1')).toContain('key/value');
});

test('a press of "Skip" just after the scene has ended leaves its caption in view', async ({ open }) => {
  const tab = await open('#/lesson/kv/5');
  await tab.click('Lose the reply');
  const hash = await tab.read(`new Promise((resolve) => {
    const main = document.querySelector('.lesson');
    new MutationObserver(() => {
      if (main.ariaBusy === 'true') return;
      main.querySelector('.onward').click();
      resolve(location.hash);
    }).observe(main, { attributeFilter: ['aria-busy'] });
  })`);
  expect(hash).toBe('#/lesson/kv/6');
});

test('Enter on "Back" keeps going back, and the progress marks add nothing to the history', async ({
  open,
}) => {
  const tab = await open('#/lesson/kv/3');
  await tab.page.waitForSelector('.onward:focus');
  const entries = await tab.read('history.length');
  await tab.page.focus('.back');
  for (const scene of [2, 1]) {
    await tab.page.keyboard.press('Enter');
    await tab.text('.lesson > header > span', `${scene} /`);
    // Effects run after the next frame.
    await tab.read('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))');
    expect(await tab.read('document.activeElement.classList[0]')).toBe(scene > 1 ? 'back' : 'onward');
  }
  await tab.page.click('[aria-label="Scene 4"]');
  await tab.text('.lesson > header > span', '4 /');
  expect(await tab.read('history.length')).toBe(entries);
});

test("Paxos borrows Raft's lesson, which then leads to Paxos", async ({ open }) => {
  const tab = await open('#/lesson/paxos/99');
  await tab.text('.lesson h1', 'Raft');
  await tab.click('Start the lab');
  await tab.until(`location.hash.startsWith('#/lab/paxos')`);
});
