import { expect } from 'vitest';
import { pasteAll, testStep } from './student.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');
const of = (selector: string): string => `document.querySelector('${selector}')`;

test('Back, a reload, another language and another file keep the step, the scrolling and the results', async ({
  openLab,
  site,
}) => {
  const tab = await openLab('#/lab/raft/step-13');
  await tab.run('raft/E/vote-reply');
  await tab.page.click('.text summary');
  await tab.page.evaluate(`${of('.sheet')}.scrollTop = 300; ${of('.cm-scroller')}.scrollTop = 1500`);
  await tab.until(`lockstepWorkspaces.fields('scroll/raft')['step-13']?.share > 0`);
  // The editor only estimates the height of the lines above, so its offset in pixels may change.
  const topLine = `[...document.querySelectorAll('.cm-lineNumbers > *')].find((number) =>
    number.getBoundingClientRect().bottom > ${of('.cm-scroller')}.getBoundingClientRect().top + 5)?.textContent`;
  await tab.until(`${topLine} > 50`);
  const line = await tab.read<string>(topLine);
  const check = async (slack: number): Promise<void> => {
    await tab.page.waitForSelector('[data-test="raft/E/vote-reply"] .failure');
    await tab.page.waitForSelector('.text details[open]');
    await tab.until(`Math.abs(${of('.sheet')}.scrollTop - 300) <= ${slack + 2}`);
    await tab.until(`Math.abs(${topLine} - ${line}) <= 1`);
    expect(tab.page.url()).toContain('#/lab/raft/step-13');
  };
  await tab.click('rpc.ts', '//*[contains(@class, "file-tabs")]');
  await tab.click('raft.ts', '//*[contains(@class, "file-tabs")]');
  await check(0);
  await tab.page.click('.top [href="#/"]');
  await tab.page.waitForSelector('.workbench', { hidden: true });
  await tab.page.goBack();
  await check(0);
  await tab.page.reload();
  await check(0);
  await tab.page.goto(`${site.url}#/lab/kv`);
  await tab.text('.sheet h1', 'key/value');
  await tab.page.goto(`${site.url}#/lab/raft`);
  await check(0);
  await tab.click('简体中文');
  await tab.text('.lab-tabs', '目录');
  await check(150);
});

for (const [route, page] of [
  ['#/lab/raft/part-b-log-replication-20-points', 'step-4.1'],
  ['#/lab/raft/the-simulated-world', 'the-simulated-world'],
  ['?lang=zh-CN#/lab/raft/模拟环境', 'the-simulated-world'],
  ['#/lab/raft/no-such-heading', 'overview'],
] as const)
  test(`the address ${route} leads to ${page}`, async ({ openLab }) => {
    await (await openLab(route)).until(`location.hash === '#/lab/raft/${page}'`);
  });

test('a link to a heading inside a page scrolls to it', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/ranges');
  expect(await tab.read<number>(`${of('#h-ranges')}.getBoundingClientRect().top`)).toBeLessThan(200);
});

test('panes resize by dragging and by key, keep their size, and reset on a double click', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/start');
  const width = `Math.round(${of('.handout')}.getBoundingClientRect().width)`;
  const [before, height] = await tab.read<[number, number]>(`[${width}, ${of('.results')}.clientHeight]`);
  await tab.page.mouse.move(before + 1, 400);
  await tab.page.mouse.down();
  await tab.page.mouse.move(before + 201, 400, { steps: 4 });
  await tab.page.mouse.up();
  await tab.page.focus('.along-y');
  await tab.page.keyboard.press('ArrowUp');
  await tab.page.reload();
  await tab.text('.cm-content');
  expect(Math.abs((await tab.read<number>(width)) - before - 200)).toBeLessThan(2);
  expect(await tab.read(`${of('.results')}.clientHeight`)).toBeGreaterThan(height);
  await tab.page.click('.along-x', { count: 2 });
  await tab.until(`${width} === ${before}`);
});

test('a phone shows one pane at a time, and returns to the step once it has passed', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await tab.page.setViewport({ width: 360, height: 740 });
  await testStep(tab);
  await tab.page.waitForSelector('.failure', { visible: true });
  await tab.page.waitForSelector('.sheet', { hidden: true });
  await tab.click('Handout');
  await pasteAll(tab);
  await testStep(tab);
  await tab.page.waitForSelector('footer.is-done', { visible: true });
  await tab.click('Code');
  await tab.page.waitForSelector('.cm-content', { visible: true });
  expect(await tab.read(`${of('.workbench')}.scrollWidth`)).toBe(360);
});
