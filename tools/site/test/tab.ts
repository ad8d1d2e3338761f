import { REPO_ROOT } from '@lockstep/runner';
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Browser, BrowserContext, Frame, Page } from 'puppeteer-core';
import { click, textOf } from '../../viewer/test/browser.ts';
import { serveSite } from '../src/index.ts';

/** A page that takes this long is stuck, even on a busy machine. Set LOCKSTEP_PATIENCE to see a failure sooner. */
export const PATIENCE_MS = Number(process.env['LOCKSTEP_PATIENCE'] ?? 600_000);

/** A script that sets the page's `isOpened` once uploaded files are in the workspace. */
export const WATCH_FOR_UPLOAD = `{
  const { saveAll } = Object.getPrototypeOf(lockstepWorkspaces);
  lockstepWorkspaces.saveAll = (all, cause) => {
    saveAll.call(lockstepWorkspaces, all, cause);
    window.isOpened ||= cause === 'opened';
  };
  window.isOpened = false;
}`;

/** Runs the command line in a folder. */
export function lockstep(cwd: string, ...args: string[]): Promise<{ status: unknown; out: string }> {
  const binary = join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs');
  return new Promise((resolve) =>
    execFile(
      process.execPath,
      [binary, ...args],
      { cwd, env: { ...process.env, LC_ALL: 'C' } },
      (error, out, err) => resolve({ status: error?.code ?? 0, out: out + err }),
    ),
  );
}

/** A site that is being served, with the paths that were asked for. */
export type Hosted = Awaited<ReturnType<typeof host>>;

/** Serves a folder under a sub-path, as GitHub Pages does. */
export async function host(folder: string) {
  const paths = [
    'index.html',
    'service-worker.js',
    ...readdirSync(join(folder, 'assets')).map((name) => `assets/${name}`),
  ];
  const files = new Map(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
  const server = await serveSite(files, 0, '/course/2027/');
  const requests: string[] = [];
  server.on('request', ({ url = '' }) =>
    requests.push(url.replace(/^\/course\/2027\/|\?.*/g, '') || 'index.html'),
  );
  const close = () => server.close().closeAllConnections();
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/course/2027/`,
    server,
    files,
    requests,
    /** Reads one of the site's JSON files, by the name that the page uses. */
    asset: <T>(name: string): T => {
      const [, table = '{}'] = /id="assets">(.*)<\/script>/.exec(files.get('index.html') ?? '') ?? [];
      return JSON.parse(files.get((JSON.parse(table) as Record<string, string>)[name] ?? '') ?? '') as T;
    },
    close,
  };
}

/** The paths of the source files in a folder of this repository. */
export function sourcesIn(folder: string): string[] {
  return readdirSync(join(REPO_ROOT, folder))
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join(REPO_ROOT, folder, name));
}

/** One tab, with what a student can do in it. */
export class Tab {
  readonly page: Page;
  readonly errors: unknown[] = [];

  constructor(page: Page) {
    this.page = page;
    // Firefox reports a request that the policy has blocked as an error.
    page.on('pageerror', (error) => String(error).includes('leak.js') || this.errors.push(error));
    page.setDefaultTimeout(PATIENCE_MS);
  }

  static async open(browser: Browser | BrowserContext, url: string): Promise<Tab> {
    const tab = new Tab(await browser.newPage());
    await tab.page.goto(url);
    return tab;
  }

  click(label: string, within?: string): Promise<void> {
    return click(this.page, label, within);
  }

  text(selector: string, wanted = '', place: Page | Frame = this.page): Promise<string> {
    return textOf(place, selector, wanted);
  }

  /** Evaluates an expression in the page. */
  async read<T>(expression: string): Promise<T> {
    return (await this.page.evaluate(expression)) as T;
  }

  /** Waits until an expression is true in the page. */
  async until(expression: string): Promise<void> {
    await this.page.waitForFunction(expression, { polling: 50 });
  }

  /** Opens files from the disk in a lab's page. */
  async upload(...paths: string[]): Promise<void> {
    await this.text('.cm-content');
    await this.page.evaluate(WATCH_FOR_UPLOAD);
    await (await this.page.waitForSelector('input[accept*=zip]'))?.uploadFile(...paths);
    await this.until('isOpened');
    await this.page.evaluate('lockstepWorkspaces.sync()');
  }

  /** Runs a part, or `*` for all. Returns the results as text. */
  async run(part: string, seeds = 1): Promise<string> {
    await this.page.waitForSelector('.controls');
    await this.page.select('.controls > select', part);
    await this.page.select('.controls label select', String(seeds));
    await this.click('Run tests');
    await this.text('.controls .primary', 'Run tests');
    return this.text('.results');
  }

  /** The trace hashes of the last run, by test. */
  async hashes(): Promise<Record<string, string>> {
    const rows = `[...document.querySelectorAll('[data-test]')].map(({ dataset }) => [dataset.test, dataset.hashes])`;
    return Object.fromEntries((await this.page.evaluate(rows)) as [string, string][]);
  }

  /** Clicks a button, and returns the file that the page offers for download. */
  async download(label: string, within = '//*[@class="code" or @class="shared"]'): Promise<Buffer> {
    await this.page.evaluate(`{
      const create = URL.createObjectURL;
      window.offered = new Promise((resolve) => (URL.createObjectURL = (blob) => (resolve(blob), create(blob))));
      HTMLAnchorElement.prototype.click = () => {};
    }`);
    await this.click(label, within);
    const bytes = 'offered.then((blob) => blob.arrayBuffer()).then((buffer) => [...new Uint8Array(buffer)])';
    return Buffer.from((await this.page.evaluate(bytes)) as number[]);
  }

  /** Presses a key with Control. */
  async control(key: 'a' | 'End' | 'Enter'): Promise<void> {
    await this.page.keyboard.down('Control');
    await this.page.keyboard.press(key);
    await this.page.keyboard.up('Control');
  }

  /** The trace hash of the run in the timeline. */
  async shownHash(): Promise<string> {
    await this.page.waitForSelector('.run-pane .bar');
    return (await this.read<string>(`document.querySelector('.run-pane .bar').title`)).slice(-16);
  }

  /** The frame that shows a run. If an earlier run may still be open, pass a part of the new one's test or seed. */
  async timeline(origin?: string): Promise<Frame> {
    const frame = await (await this.page.waitForSelector('.viewer iframe'))?.contentFrame();
    // The frame isn't attached yet, or the page has just replaced it.
    if (!frame) return this.timeline(origin);
    try {
      await frame.waitForSelector('.verdict');
      if (origin !== undefined) await this.text('.origin', origin, frame);
      return frame;
    } catch (error) {
      if (!frame.detached) throw error;
      return this.timeline(origin);
    }
  }
}
