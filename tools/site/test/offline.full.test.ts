import type { RequestListener } from 'node:http';
import { expect } from 'vitest';
import { downloaded, testStep, typeAtStart } from './student.ts';
import { sourcesIn, type Hosted } from './tab.ts';
import { RAFTS, testIn, testWithFirefox } from './visit.ts';

const test = testWithFirefox();
const testInChromium = testIn('chromium');

/** Counts the files in all caches. */
const STORED = `caches.keys()
  .then((names) => Promise.all(names.map(async (name) => (await caches.open(name)).keys())))
  .then((lists) => lists.flat().length)`;

test('after a visit to the first page, a lab works without the server', async ({ open, site }) => {
  const first = await open();
  await first.text('.offline', 'Works offline');
  site.close();
  const tab = await open('?lang=en#/lab/raft');
  await tab.upload(...sourcesIn(`${RAFTS}/any-answer`));
  expect(await tab.run('A')).toContain('0 passed, 11 failed');
  await tab.timeline();
});

testInChromium('the offline copy waits while a page is loading a file', async ({ open, site }) => {
  const [serve] = site.server.listeners('request') as RequestListener[];
  let answer: (() => void) | undefined;
  site.server.removeAllListeners('request').on('request', (request, response) => {
    if (answer === undefined && request.url?.includes('en-course-') === true)
      answer = () => serve?.(request, response);
    else serve?.(request, response);
  });
  const tab = await open('?lang=en#/course');
  // The service worker has asked for the lock, which the page still holds.
  await tab.until(
    `navigator.locks.query().then(({ pending }) => pending.some(({ mode }) => mode === 'exclusive'))`,
  );
  expect(await tab.read(STORED)).toBe(0);
  answer?.();
  await tab.text('.offline', 'Works offline');
});

testInChromium('an offline copy that fails leaves nothing in the storage', async ({ open, site }) => {
  const last = [...site.files.keys()].find((path) => path.startsWith('assets/zh-CN-raft-')) ?? '';
  site.files.delete(last);
  const tab = await open('?lang=en#/course');
  await expect.poll(() => site.requests).toContain(last);
  await tab.until('navigator.serviceWorker.getRegistration().then((found) => !found?.installing)');
  expect([await tab.read(STORED), await tab.text('.offline')]).toEqual([0, '']);
});

test('a lab opens while the server answers 503', async ({ open, openLab, site }) => {
  await (await open()).until('navigator.serviceWorker.controller !== null');
  site.server
    .removeAllListeners('request')
    .on('request', (_, response) => response.writeHead(503).end('Busy'));
  expect(await (await openLab('?lang=en#/lab/raft')).text('.sheet h1')).toContain('Raft');
});

test('after a redeploy, the new version works offline while the old worker is still active', async ({
  open,
  openLab,
  site,
}) => {
  const tab = await open('#/course');
  await tab.until('navigator.serviceWorker.controller !== null');
  const old = [...site.files.keys()].find((path) => path.startsWith('assets/en-raft-')) ?? '';
  const edit = (path: string, from: string, to: string): string =>
    site.files.get(path)?.replaceAll(from, to) ?? '';
  site.files.set('assets/new.json', edit(old, 'Raft', 'Redeployed Raft'));
  for (const path of ['index.html', 'service-worker.js'])
    site.files.set(path, edit(path, old, 'assets/new.json'));
  site.files.set('service-worker.js', edit('service-worker.js', "PREFIX + '", "PREFIX + 'new"));
  await tab.page.reload();
  await tab.read(
    'navigator.serviceWorker.ready.then((registration) => registration.update()).then(() => {})',
  );
  await tab.until('navigator.serviceWorker.ready.then(({ waiting }) => waiting !== null)');
  site.close();
  await tab.read(`location.hash = '#/lab/raft'`);
  await tab.text('.sheet', 'Redeployed Raft');
  // A reload could interrupt the editor's downloads, which Firefox reports as errors.
  await (await openLab('#/lab/raft')).text('.sheet', 'Redeployed Raft');
});

/** Gives every file a new address, and removes the old ones from the server. */
function redeploy({ files }: Hosted, name: string): void {
  const all = [...files];
  files.clear();
  for (const [path, text] of all)
    if (path.startsWith('assets/')) files.set(path.replace('assets/', `assets/${name}-`), text);
    else files.set(path, text.replaceAll('"assets/', `"assets/${name}-`).replace("PREFIX + '", `$&${name}`));
}

testInChromium(
  'a tab that is open during an update goes on working, and the new version has its work',
  async ({ open, openLab, site }) => {
    const old = await open('#/course');
    await old.text('.offline', 'Works offline');
    redeploy(site, 'second');
    const updated = await openLab('#/lab/raft/start');
    await typeAtStart(updated, '// in the new version\n');
    await updated.text('.offline', 'Works offline');

    // The old tab hasn't loaded the editor, the compiler or the lab yet, and the server no longer has them.
    await old.page.bringToFront();
    await old.read(`location.hash = '#/lab/raft/start'`);
    await typeAtStart(old, '// in the old version\n');
    expect(await testStep(old)).toContain('0 passed, 1 failed');
    site.close();
    const offline = await openLab('#/lab/raft');
    expect(await offline.read(`document.querySelector('script[src]').src`)).toContain('second-');
    expect((await downloaded(offline))['raft.ts']).toMatch(
      /^\/\/ in the old version\n\/\/ in the new version\n/,
    );
    await offline.text('.results', '1 failed');
  },
);

testInChromium(
  "before the site is cached, it doesn't claim to be, and Download needs no server",
  async ({ openLab, site }) => {
    site.files.delete('service-worker.js');
    const tab = await openLab('#/lab/raft/start');
    await typeAtStart(tab, '// mine\n');
    for (const path of site.files.keys()) if (path.includes('file-formats')) site.files.delete(path);
    expect((await downloaded(tab))['raft.ts']).toMatch(/^\/\/ mine\n/);
    await (await tab.page.$('input[accept*=zip]'))?.uploadFile(...sourcesIn(`${RAFTS}/any-answer`));
    await tab.text('.code .notice', 'Check your connection');
    expect(await tab.text('.offline')).toBe('');
  },
);
