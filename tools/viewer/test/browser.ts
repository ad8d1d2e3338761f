import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Browser, Frame, Page } from 'puppeteer-core';

/** The names that systems give each browser. The headless shell starts in a third of the time. */
const BROWSERS = {
  chromium: {
    variable: 'LOCKSTEP_BROWSER',
    names: [
      'chromium-headless-shell',
      'chromium',
      'chromium-browser',
      'google-chrome',
      'google-chrome-stable',
      'microsoft-edge',
    ],
  },
  firefox: { variable: 'LOCKSTEP_FIREFOX', names: ['firefox-esr', 'firefox'] },
  webkit: { variable: 'LOCKSTEP_WEBKIT', names: ['WebKitWebDriver'] },
};

/** The browsers that Puppeteer can drive. */
export type BrowserName = 'chromium' | 'firefox';

/**
 * Returns the browser that its environment variable names, or the first one on the PATH, or `undefined` if there is
 * none.
 */
export function findBrowser(browser: keyof typeof BROWSERS): string | undefined {
  const { variable, names } = BROWSERS[browser];
  const { [variable]: own, PATH = '' } = process.env;
  if (own !== undefined && own !== '') return own;
  const paths = PATH.split(delimiter).flatMap((folder) => names.map((name) => join(folder, name)));
  return paths.find((path) => {
    try {
      accessSync(path, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

/** The end of a test's name. It is empty unless the browser is missing. */
export function whyNot(browser: keyof typeof BROWSERS = 'chromium'): string {
  return findBrowser(browser) === undefined
    ? ` (skipped: no ${browser} here; ${BROWSERS[browser].variable} can name it)`
    : '';
}

/** Starts a browser without a window. */
export async function startBrowser(browser: BrowserName = 'chromium'): Promise<Browser> {
  const { launch } = await import('puppeteer-core');
  const common = {
    executablePath: findBrowser(browser) ?? '',
    defaultViewport: { width: 1400, height: 900 },
    timeout: 0,
    protocolTimeout: 1_800_000,
  };
  if (browser === 'firefox') return launch({ ...common, browser });
  // Chromium's own sandbox doesn't start for root, nor on most CI machines.
  const isBare = process.getuid?.() === 0 || process.env['CI'] !== undefined;
  return launch({
    ...common,
    headless: common.executablePath.endsWith('shell') ? 'shell' : true,
    args: isBare ? ['--no-sandbox'] : [],
  });
}

/** Waits until the first element that matches contains `wanted`, and returns its text. */
export async function textOf(place: Page | Frame, selector: string, wanted = ''): Promise<string> {
  const text = `document.querySelector(${JSON.stringify(selector)})?.innerText`;
  await place.waitForFunction(`${text}?.includes(${JSON.stringify(wanted)})`, { polling: 50 });
  return String(await place.evaluate(text));
}

/** The texts of all visible elements that match. */
export async function textsOf(page: Page, selector: string): Promise<string[]> {
  const all = `[...document.querySelectorAll(${JSON.stringify(selector)})]`;
  return (await page.evaluate(
    `${all}.filter((one) => one.checkVisibility()).map((one) => one.innerText)`,
  )) as string[];
}

/** Clicks the first enabled button or link whose label contains `label`, below an XPath. */
export async function click(place: Page | Frame, label: string, within = '//body'): Promise<void> {
  const path = `${within}//*[self::button or self::a][not(@disabled)][contains(., '${label}')]`;
  await (await place.waitForSelector(`xpath/${path}`))?.click();
}
