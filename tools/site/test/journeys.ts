import { buildReference, bundleOf, discoverLabs, REPO_ROOT, runJob, type LabInfo } from '@lockstep/runner';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContext } from 'puppeteer-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { startBrowser, whyNot, type BrowserName } from '../../viewer/test/browser.ts';
import type { Document, LabContent } from '../src/formats.ts';
import { linkTo, type SharedRun } from '../src/shared-run.ts';
import { host, lockstep, sourcesIn, Tab, type Hosted } from './tab.ts';

/*
 * What students do on the site. `npm test` runs the quick tests in Chromium. A full run has all tests, in both
 * browsers.
 */

const RAFTS = 'examples/submissions/raft';
/** Building a lab for the browser takes seconds, so a quick run has only one store and the layer below it. */
const QUICK_LABS = ['raft', 'kv'];
const folder = mkdtempSync(join(tmpdir(), 'lockstep-site-'));
let site: Hosted;
let browser: Browser;
let context: BrowserContext;
const tabs: Tab[] = [];

async function open(route = '', url = site.url + route): Promise<Tab> {
  tabs.push(await Tab.open(context, url));
  return tabs.at(-1) as Tab;
}

/** Opens Raft's page with one of the example submissions in it. */
async function raftWith(example: string): Promise<Tab> {
  const tab = await open('#/lab/raft');
  await tab.upload(...sourcesIn(`${RAFTS}/${example}`));
  return tab;
}

/** Declares the tests of the site in one browser. */
export function describeSite(name: BrowserName, isFull: boolean): void {
  // oxlint-disable-next-line no-restricted-properties -- the browser is optional; the title says when it is missing
  describe.runIf(whyNot(name) === '')(`the site in ${name}${whyNot(name)}`, () => {
    beforeAll(async () => {
      const [built, started] = await Promise.all([
        lockstep(folder, 'site', '--out', 'site', ...(isFull ? [] : ['--labs', QUICK_LABS.join()])),
        startBrowser(name),
      ]);
      browser = started;
      expect(built.status, built.out).toBe(0);
      site = await host(join(folder, 'site'));
    }, 180_000);
    afterAll(async () => {
      site.close();
      await browser.close();
    });
    beforeEach(async () => void (context = await browser.createBrowserContext()));
    afterEach(async () => {
      await context.close();
      expect(tabs.splice(0).flatMap(({ errors }) => errors)).toEqual([]);
    });
    sameRuns(isFull);
    firstVisit();
    sharing();
    if (!isFull) return;
    editing();
    hostileCode();
    reading();
    offline();
  });
}

/** Calls the site's runner directly, because the page has no button that runs hundreds of tests on the references. */
const DRIVER = `
  import { Runner, stackOf } from './tools/site/src/page/runner.ts';
  globalThis.hashesOf = async (lab, labs, runs) => {
    const runner = new Runner(lab, await stackOf({ lab }, labs, ''));
    const outcomes = await Promise.all(runs.map((run) => runner.run(run, false)));
    runner.close();
    return outcomes.map(({ traceHash }, i) => runs[i].test + ' ' + traceHash);
  };`;

async function hashesOnNode(labs: LabInfo[], lab: LabInfo, runs: { test: string; seed: string }[]) {
  const bundle = async (id: string) => {
    const built = await buildReference(labs.find((one) => one.id === id) as LabInfo);
    if (!built.ok) throw new Error(built.message);
    return [id, built.bundle] as const;
  };
  const layers = Object.fromEntries(await Promise.all(lab.layers.map(bundle)));
  const { rows } = await runJob(
    { lab, implementation: (await bundle(lab.id))[1], layers, runs },
    () => undefined,
  );
  return rows.map((row) => `${row.test} ${row.traceHash}`);
}

function sameRuns(isFull: boolean): void {
  test(
    `${isFull ? 'all tests of each lab' : 'a few tests'} have the same trace hash as on Node`,
    async () => {
      const { page } = await open('#/course');
      await page.evaluate(
        readFileSync(await bundleOf({ name: 'site-driver', source: DRIVER, isForBrowsers: true }), 'utf8'),
      );
      const labs = await discoverLabs();
      for (const lab of labs.filter(({ id }) => isFull || QUICK_LABS.includes(id))) {
        const tests = isFull
          ? lab.parts.flatMap((part) => part.tests)
          : lab.parts.slice(0, 3).flatMap((part) => part.tests.slice(0, 1));
        const runs = tests.map(({ id }) => ({ test: id, seed: '1' }));
        const asked = JSON.stringify([lab.id, labs.map(({ id, layers }) => ({ id, layers })), runs]);
        const [here, there] = await Promise.all([
          page.evaluate(`hashesOf(...${asked})`),
          hashesOnNode(labs, lab, runs),
        ]);
        expect(there).toHaveLength(runs.length);
        expect(here).toEqual(there);
      }
    },
    isFull ? 1_800_000 : 120_000,
  );

  if (!isFull) return;

  test('the download is the archive that `submit` makes, and has the same hashes on the command line', async () => {
    const submitted = join(folder, 'raft-submission.zip');
    const [tab] = await Promise.all([
      open('#/lab/raft'),
      lockstep(folder, 'submit', 'raft', join(REPO_ROOT, RAFTS, 'async-loops')),
    ]);
    await tab.upload(submitted);
    expect(await tab.run('*')).toContain(' passed, 0 failed');
    const download = await tab.download('Download');
    expect(download.equals(readFileSync(submitted))).toBe(true);
    writeFileSync(join(folder, 'download.zip'), download);
    await lockstep(folder, ...'test raft --impl download.zip --seeds 1 --json runs.json'.split(' '));
    const { tests } = JSON.parse(readFileSync(join(folder, 'runs.json'), 'utf8')) as {
      tests: { id: string; runs: { traceHash: string }[] }[];
    };
    expect(await tab.hashes()).toEqual(
      Object.fromEntries(tests.map(({ id, runs }) => [id, runs[0]?.traceHash])),
    );
  });
}

function firstVisit(): void {
  test('the playground needs less than 300 kB, elects a new leader after a crash, and goes back', async () => {
    site.requests.length = 0;
    const tab = await open();
    const before = await tab.text('.cluster', 'leader');
    const first = site.requests.slice(
      0,
      [...site.requests, 'service-worker.js'].indexOf('service-worker.js'),
    );
    expect(first.reduce((sum, path) => sum + Buffer.byteLength(site.files.get(path) ?? ''), 0)).toBeLessThan(
      300_000,
    );
    await tab.click('Crash', '//section[contains(@class, "leader")]');
    await tab.click('Let a second pass');
    await tab.text('.script', 'leader of term 2');
    await tab.click('Go back');
    await tab.click('Go back');
    await tab.page.waitForSelector('.server.down', { hidden: true });
    expect(await tab.text('.cluster')).toBe(before);
  });
}

function sharing(): void {
  test('a failure shows its timeline, and a "what if" run opens from a link and replays in a terminal', async () => {
    const tab = await raftWith('any-answer');
    expect(await tab.run('A')).toContain('0 passed, 3 failed');
    const timeline = await tab.timeline();
    const original = await tab.text('.run-pane .bar');
    await (await timeline.waitForSelector('.options button'))?.click();
    await timeline.waitForSelector('.what-if li');
    const [hash = ''] = /\w{16}/.exec(await tab.text('.run-pane .bar')) ?? [];
    expect(original).not.toContain(hash);
    await tab.click('Copy a link to this run');
    const link = String(
      await (await tab.page.waitForSelector('.run-pane input'))?.evaluate((input) => input.value),
    );
    const [reader, replayed] = await Promise.all([open('', link), lockstep(folder, 'replay', link)]);
    await reader.text('.run-pane .bar', hash);
    expect(await reader.text('aside')).toContain('class Server implements Raft');
    expect(replayed.out).toContain(`${hash}, the same as in the browser`);
    expect(replayed.status).toBe(1);
  });

  test('shared code has no origin and no network, and its output is escaped', async () => {
    const source = `
      const outside = (() => {}).constructor('return globalThis')();
      const names = ['fetch', 'indexedDB', 'localStorage', 'importScripts', 'WebSocket', 'postMessage', 'Worker'];
      (() => {}).constructor('return imp' + 'ort("${site.url}leak.js").catch(() => {})')();
      throw new Error('<b id=bold>found [' + names.filter((name) => name in outside) + ']');`;
    const run: SharedRun = {
      version: 'lockstep-run/1',
      lab: 'raft',
      test: 'raft/A/initial-election',
      seed: '1',
      files: { 'raft.ts': source },
    };
    const tab = await open('', linkTo(site.url, run));
    const timeline = await tab.timeline();
    expect(await tab.text('.verdict', '', timeline)).toContain('<b id=bold>found []');
    const origins = await Promise.all(
      tab.page
        .mainFrame()
        .childFrames()
        .map((frame) => frame.evaluate('origin')),
    );
    expect(origins).toEqual(['null', 'null']);
    expect([await tab.page.$('#bold'), site.requests.includes('leak.js')]).toEqual([null, false]);
  });
}

function editing(): void {
  test("the editor completes, explains and checks with the contract's types", async () => {
    const tab = await open('#/lab/raft');
    await (await tab.page.waitForSelector('.cm-content'))?.click();
    await tab.control('End');
    await tab.page.keyboard.type('declare const h: Host; h.serv', { delay: 20 });
    await tab.text('.cm-tooltip-autocomplete', 'serve');
    expect(await tab.text('.explanation', 'Host.serve')).toMatch(/\n(\w+ ){4}/);
    await tab.page.keyboard.press('Escape');
    await tab.text('.cm-lintRange-error', 'serv');
  });

  test('edits survive a closed tab and reach a second tab, and the passing version can be restored', async () => {
    const [first, second] = [await raftWith('async-loops'), await open('#/lab/raft')];
    await first.page.bringToFront();
    await first.run('A');
    await (await first.page.waitForSelector('.cm-content'))?.click();
    await first.control('a');
    await first.page.keyboard.type('// gone');
    await first.page.close();
    await second.page.bringToFront();
    expect(await second.text('.cm-content', '// gone')).toBe('// gone');
    const third = await open('#/lab/raft');
    await third.click('History');
    await third.click('Restore', '//li[contains(., "passed part A")]');
    expect(await third.run('A')).toContain('3 passed');
  });

  test('a full storage is reported, and the work survives a reload', async () => {
    const tab = await open('#/lab/raft');
    await tab.page.evaluate(
      `for (let size = 1 << 22, i = 0; size > 0; )
        try { localStorage['x' + i++] = 'x'.repeat(size); } catch { size >>= 1; }`,
    );
    await (await tab.page.waitForSelector('.cm-content'))?.click();
    await tab.control('a');
    await tab.page.keyboard.type('// kept');
    await tab.text('.notice', 'storage is full');
    tab.page.on('dialog', (dialog) => void dialog.accept().catch(() => undefined));
    await tab.page.reload();
    await tab.text('.cm-content', '// kept');
  });

  test('a store on one server needs no Raft, even if the student has written none', async () => {
    const tab = await open('#/lab/kv');
    await (await tab.page.waitForSelector('.controls input'))?.click();
    await tab.upload(...sourcesIn('examples/submissions/kv/lanes'));
    expect(await tab.run('A')).toContain(' passed, 0 failed');
  });

  test("a store runs on the student's own Raft if they ask for it", async () => {
    const tab = await raftWith('throws-on-start');
    await tab.page.goto(`${site.url}#/lab/kv`);
    await (await tab.page.waitForSelector('.controls input'))?.click();
    await tab.upload(...sourcesIn('examples/submissions/kv/lanes'));
    expect(await tab.run('B')).toMatch(/0 passed.*TypeError.*term/s);
  });
}

function hostileCode(): void {
  test.each([
    ['never-yields', /hang.*within 1,000,000,000 steps.*raft\.ts:44/s],
    ['memory-hog', /ran out of memory.*tick \(raft\.ts:\d+/s],
    ['throws-on-start', /TypeError.*restoreTerm \(raft\.ts:\d+/s],
  ])('%s is reported with its line, and the page keeps working', async (example, shown) => {
    const tab = await raftWith(example);
    expect(await tab.run('A')).toMatch(shown);
    await tab.timeline();
    await tab.upload(...sourcesIn(`${RAFTS}/async-loops`));
    expect(await tab.run('A')).toContain('3 passed');
  });
}

function reading(): void {
  test("every button for a command shows a run, and a failure unless it's a plain reference", async () => {
    for (const name of ['course', ...(await discoverLabs()).map(({ id }) => id)]) {
      const content = site.asset<LabContent | Document>(`en/${name}.json`);
      const pages =
        'pages' in content
          ? content.pages.map((page) => [`lab/${name}/${page.id}`, page] as const)
          : [[name, content] as const];
      const playable = pages.filter(([, { actions }]) => actions.some((action) => 'show' in action));
      expect(playable.length, name).toBeGreaterThan(0);
      for (const [route, { actions }] of playable) {
        const tab = await open(`#/${route}`);
        for (const [i, action] of actions.entries()) {
          if (!('show' in action)) continue;
          await tab.page.locator(`.reading [data-action="${i}"]`).click();
          const passes = (await (await tab.timeline()).$('.verdict.good')) !== null;
          expect(passes, `${route} ${i}`).toBe((action.show.bug ?? action.show.title) === undefined);
          await tab.click('Close');
          await tab.page.waitForSelector('dialog', { hidden: true });
        }
        await tab.page.close();
      }
    }
  });

  test('in Chinese, the page, the handout and a failure are translated', async () => {
    const tab = await open('?lang=zh-CN#/lab/raft');
    expect(await tab.text('.reading')).toMatch(/\p{Script=Han}/u);
    await tab.upload(...sourcesIn(`${RAFTS}/any-answer`));
    await tab.page.select('.controls > select', 'A');
    await tab.click('运行测试');
    expect(await tab.text('.verdict', '', await tab.timeline())).toContain('任期');
    expect(await tab.text('.results li p')).toContain('任期');
  });
}

function offline(): void {
  test('after a visit to the first page, a lab works without the server', async () => {
    const own = await host(join(folder, 'site'));
    const first = await open('', own.url);
    await first.page.evaluate('navigator.serviceWorker.ready.then(() => {})');
    own.close();
    const tab = await open('', `${own.url}?lang=en#/lab/raft`);
    await tab.upload(...sourcesIn(`${RAFTS}/any-answer`));
    expect(await tab.run('A')).toContain('3 failed');
    await tab.timeline();
  });
}
