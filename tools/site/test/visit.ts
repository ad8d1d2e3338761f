import { inThisTurn } from '@lockstep/runner/vitest';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, BrowserContext } from 'puppeteer-core';
import { afterAll, expect, test } from 'vitest';
import { startBrowser, whyNot, type BrowserName } from '../../viewer/test/browser.ts';
import { host, lockstep, sourcesIn, Tab, type Hosted } from './tab.ts';

/** The folder of the example submissions for Raft. */
export const RAFTS = 'examples/submissions/raft';

/** One test's own server, browser profile and empty folder. */
export interface Visit {
  readonly site: Hosted;
  readonly context: BrowserContext;
  readonly folder: string;
  /** Opens a tab of a laptop's size. The address is relative to the site's. */
  readonly open: (address?: string) => Promise<Tab>;
  /** Opens a lab and waits for its editor. `example` names one of the {@link RAFTS} to load into it. */
  readonly openLab: (address: string, example?: string) => Promise<Tab>;
}

type Journey = (visit: Visit) => Promise<void>;

let built: Promise<string> | undefined;

/**
 * Serves the site, which is built once per process unless LOCKSTEP_SITE names a folder that has it. Each lab takes
 * seconds to build, so only a full run has them all.
 */
export async function hostSite(): Promise<Hosted> {
  const ready = process.env['LOCKSTEP_SITE'];
  if (ready !== undefined) return host(ready);
  const labs = process.env['LOCKSTEP_CI'] === '1' ? 'raft,primary-backup' : 'raft';
  built ??= build(process.env['LOCKSTEP_FULL'] === '1' ? [] : ['--labs', labs]);
  return host(await built);
}

async function build(flags: readonly string[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-site-'));
  const { status, out } = await lockstep(folder, 'site', '--out', 'site', '--with-solutions', ...flags);
  expect(status, out).toBe(0);
  return join(folder, 'site');
}

/** Returns a function that declares a test in each of these browsers. An uncaught error in a tab fails the test. */
export function testIn(...names: BrowserName[]): (title: string, journey: Journey) => void {
  const browsers: Partial<Record<BrowserName, Promise<Browser>>> = {};
  afterAll(() => Promise.all(Object.values(browsers).map(async (browser) => (await browser).close())));
  return (title, journey) => {
    for (const name of names)
      // oxlint-disable-next-line no-restricted-properties -- the browser is optional; the title says when it is missing
      test.runIf(whyNot(name) === '')(`${name}: ${title}${whyNot(name)}`, async () => {
        const [site, browser] = await Promise.all([hostSite(), (browsers[name] ??= startBrowser(name))]);
        await visit(site, await browser.createBrowserContext(), journey);
      });
  };
}

/** Like {@link testIn}, for Chromium. Firefox repeats every third test of the file, and the turn decides which. */
export function testWithFirefox(): ReturnType<typeof testIn> {
  const [inChromium, inFirefox] = [testIn('chromium'), testIn('firefox')];
  let count = 0;
  return (title, journey) => {
    inChromium(title, journey);
    if (inThisTurn([0, 1, 2]).includes(++count % 3)) inFirefox(title, journey);
  };
}

async function visit(site: Hosted, context: BrowserContext, journey: Journey): Promise<void> {
  const tabs: Tab[] = [];
  const open: Visit['open'] = async (address = '') => {
    const tab = new Tab(await context.newPage());
    tabs.push(tab);
    await tab.page.setViewport({ width: 1366, height: 768 });
    await tab.page.goto(new URL(address, site.url).href);
    return tab;
  };
  const openLab: Visit['openLab'] = async (address, example) => {
    const tab = await open(address);
    await tab.text('.cm-content');
    if (example !== undefined) await tab.upload(...sourcesIn(`${RAFTS}/${example}`));
    return tab;
  };
  try {
    await journey({ site, context, open, openLab, folder: mkdtempSync(join(tmpdir(), 'lockstep-visit-')) });
  } finally {
    await context.close();
    site.close();
  }
  expect(tabs.flatMap(({ errors }) => errors)).toEqual([]);
}
