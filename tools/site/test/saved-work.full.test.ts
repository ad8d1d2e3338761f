import { expect } from 'vitest';
import type { Tab } from './tab.ts';
import { testIn, testWithFirefox } from './visit.ts';

const test = testWithFirefox();
const testInChromium = testIn('chromium');

async function replaceCode(tab: Tab, text: string): Promise<void> {
  await (await tab.page.waitForSelector('.cm-content'))?.click();
  await tab.control('a');
  await tab.page.keyboard.type(text);
}

test('edits survive a closed tab and reach a second tab, and the passing version can be restored', async ({
  open,
  openLab,
}) => {
  const [first, second] = [await openLab('#/lab/raft', 'async-loops'), await open('#/lab/raft')];
  await first.page.bringToFront();
  await first.run('A', 5);
  await replaceCode(first, '// gone');
  await first.page.close();
  await second.page.bringToFront();
  expect(await second.text('.cm-content', '// gone')).toBe('// gone');
  const third = await open('#/lab/raft');
  await third.click('History');
  await third.click('Restore', '//li[contains(., "passed step")]');
  expect(await third.run('A')).toContain('11 passed, 0 failed');
});

test("an open tab saves another lab's code again when the browser clears the site's data", async ({
  open,
  site,
}) => {
  const tab = await open('#/lab/raft');
  await replaceCode(tab, '// three weeks');
  await tab.until(`lockstepWorkspaces.head('raft')?.files['raft.ts'] === '// three weeks'`);
  await tab.read(`location.hash = '#/course', lockstepWorkspaces.sync()`);
  site.server.prependListener('request', ({ url = '' }, response) => {
    if (url.endsWith('?clear')) response.setHeader('clear-site-data', '"storage"');
  });
  await tab.read(`fetch('index.html?clear').then(() => undefined)`);
  await tab.until(`lockstepWorkspaces.history('raft').then(([newest]) => newest?.cause === 'recovered')`);
  await tab.page.close();
  await (await open('#/lab/raft')).text('.cm-content', '// three weeks');
});

test('a full Web Storage keeps nothing from being saved', async ({ open }) => {
  const tab = await open('#/lab/raft');
  await tab.page.evaluate(
    `for (let size = 1 << 22, i = 0; size > 0; )
        try { localStorage['x' + i++] = 'x'.repeat(size); } catch { size >>= 1; }`,
  );
  await replaceCode(tab, '// kept');
  await tab.page.reload();
  await tab.text('.cm-content', '// kept');
  expect(await tab.page.$('.unsaved')).toBeNull();
});

testInChromium(
  'a full disk is reported until it has room, also after a reload, and the edit stays',
  async ({ open, site }) => {
    const tab = await open('about:blank');
    const session = await tab.page.createCDPSession();
    const { origin } = new URL(site.url);
    await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 1 });
    await tab.page.goto(`${site.url}#/lab/raft`);
    await replaceCode(tab, '// kept');
    await tab.text('.unsaved', 'storage is full');
    tab.page.on('dialog', (dialog) => void dialog.accept().catch(() => undefined));
    await tab.page.reload();
    await tab.text('.cm-content', '// kept');
    await tab.text('.unsaved', 'storage is full');
    await session.send('Storage.overrideQuotaForOrigin', { origin });
    await tab.page.waitForSelector('.unsaved', { hidden: true });
    await tab.read('localStorage.clear()');
    await (await open('#/lab/raft')).text('.cm-content', '// kept');
  },
);

test('with blocked storage, the lab works and says that it saves nothing', async ({ open, site }) => {
  const tab = await open('about:blank');
  await tab.page.evaluateOnNewDocument(`for (const name of ['indexedDB', 'localStorage', 'sessionStorage'])
    Object.defineProperty(window, name, { get() { throw new DOMException('Blocked', 'SecurityError'); } });`);
  await tab.page.goto(`${site.url}#/lab/raft`);
  await replaceCode(tab, '// kept');
  await tab.text('.unsaved', 'blocked');
  await tab.click('Course');
  await tab.text('.reading');
  await tab.read(`location.hash = '#/lab/raft'`);
  await tab.text('.cm-content', '// kept');
});

test('the first edit brings a reminder to keep a copy, and a download ends it', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  expect(await tab.page.$('.backup')).toBeNull();
  await tab.click('Paste it for me');
  await tab.text('.backup', 'Safari');
  expect((await tab.download('Keep a copy')).subarray(0, 2).toString()).toBe('PK');
  await tab.page.waitForSelector('.backup', { hidden: true });
});

test("work that lacks a starter's file can get it, and keeps its own edits", async ({ openLab }) => {
  const tab = await openLab('#/lab/raft');
  await tab.page.click('.cm-content');
  await tab.control('a');
  await tab.page.keyboard.type('// mine');
  const fileTabs = '//*[contains(@class, "file-tabs")]';
  await tab.click('rpc.ts', fileTabs);
  for (const item of ['Delete', 'Add missing starter files']) {
    await tab.click('Files');
    await tab.click(item);
  }
  await tab.click('rpc.ts', fileTabs);
  await tab.text('.cm-content', 'RequestVote');
  await tab.click('raft.ts', fileTabs);
  expect(await tab.text('.cm-content', '// mine')).toBe('// mine');
  expect(await tab.read(`document.querySelector('#file-menu').textContent`)).not.toContain('Add missing');
});
