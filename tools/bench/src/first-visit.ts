/**
 * Times a first visit to the site in Chromium, at 10 Mbit/s and with an empty cache. The visitor opens the front page,
 * starts a lab, and tests its first step. Each click comes as soon as its button does, unless the visitor reads first.
 *
 * `--site FOLDER` takes a site that is already built, and `--runs N` sets how many visits each median covers.
 */
import { serveSite } from '@lockstep/site';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { once } from 'node:events';
import { mkdtempDisposableSync, readdirSync, readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { startBrowser } from '../../viewer/test/browser.ts';
import { median, print, quoted, timed } from './measure.ts';
import { ProcessSampler } from './process-tree.ts';
import { slowLink, type Speed } from './slow-link.ts';

const SPEED: Speed = { mbitPerSecond: 10, roundTripMs: 40 };

type Site = ReadonlyMap<string, string>;

interface Visitor {
  readonly lab: string;
  /** How long the visitor reads the front page. The times leave this out. */
  readonly readsMs: number;
}

const VISITORS: readonly Visitor[] = [
  { lab: 'kv', readsMs: 0 },
  { lab: 'raft', readsMs: 0 },
  // By now, the download for offline use has started.
  { lab: 'kv', readsMs: 3_000 },
];

/** What a visit has cost until the test's result is on the page. */
interface Cost {
  readonly frontPage: number;
  readonly editor: number;
  readonly result: number;
  readonly megabytes: number;
  /** The CPU time of all of the browser's processes, without its start. */
  readonly cpu: number;
}

/** Serves the files as GitHub Pages does: with gzip but never Brotli, and for ten minutes from the cache. */
async function serveAsPages(site: Site): Promise<Server> {
  const types: Record<string, string> = { '.html': 'text/html', '.js': 'application/javascript' };
  const zipped = new Map(site.entries().map(([path, text]) => [path, gzipSync(text, { level: 5 })]));
  const server = createServer(({ url = '' }, response) => {
    const path = url.slice(1) || 'index.html';
    response.writeHead(zipped.has(path) ? 200 : 404, {
      'content-type': `${types[extname(path)] ?? 'application/json'}; charset=utf-8`,
      'content-encoding': 'gzip',
      'cache-control': 'max-age=600',
      vary: 'Accept-Encoding',
    });
    response.end(zipped.get(path));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

const SERVERS: Readonly<Record<string, (site: Site) => Promise<Server>>> = {
  'GitHub Pages': serveAsPages,
  'lockstep site': (site) => serveSite(site, 0),
};

async function visit(server: Server, { lab, readsMs }: Visitor): Promise<Cost> {
  const link = await slowLink((server.address() as AddressInfo).port, SPEED);
  const processes = new ProcessSampler();
  const browser = await startBrowser();
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(300_000);
    const find = (selector: string): string => `document.querySelector(${JSON.stringify(selector)})`;
    const until = async (expression: string): Promise<number> => {
      await page.waitForFunction(`Boolean(${expression})`, { polling: 20 });
      return Number(await page.evaluate('performance.now()')) / 1000;
    };
    const cpuBefore = processes.sample();
    await page.goto(`http://127.0.0.1:${link.port}/`, { waitUntil: 'domcontentloaded' });
    const start = find(`.calls [href="#/lab/${lab}/start"]`);
    const frontPage = await until(start);
    await sleep(readsMs);
    await page.evaluate(`${start}.click()`);
    const editor = await until(`${find('.cm-content')} && ${find('.test-step')}`);
    await page.evaluate(`${find('.test-step')}.click()`);
    const result = await until(`${find('[data-test]')} && !${find('.results progress')}`);
    const [megabytes, cpu] = [link.received() / 1e6, processes.sample() - cpuBefore];
    const shown = String(await page.evaluate(`${find('.results')}.textContent`));
    // The starter fails its first test. Any other text means that the test didn't run.
    if (!/[1-9]\d* failed/.test(shown)) throw new Error(`the first test of ${lab} didn't run: ${shown}`);
    return { frontPage, editor: editor - readsMs / 1000, result: result - readsMs / 1000, megabytes, cpu };
  } finally {
    await browser.close();
    processes.stop();
    link.close();
  }
}

function readSite(folder: string): Site {
  const assets = readdirSync(join(folder, 'assets')).map((name) => `assets/${name}`);
  const paths = ['index.html', 'service-worker.js', ...assets];
  return new Map(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
}

/** Builds the whole site, because its size decides how much the offline copy competes for the link. */
async function buildSite(): Promise<Site> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-first-visit-'));
  const lockstep = quoted(process.execPath, join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'));
  await timed(`cd ${quoted(folder.path)} && ${lockstep} site --out site --with-solutions`);
  return readSite(join(folder.path, 'site'));
}

const { values } = parseArgs({
  options: { site: { type: 'string' }, runs: { type: 'string', default: '3' } },
});
const site = values.site === undefined ? await buildSite() : readSite(values.site);
print('| server | visitor | front page | editor | first result | downloaded | CPU time |');
print('|---|---|---|---|---|---|---|');
for (const [name, serve] of Object.entries(SERVERS))
  for (const visitor of VISITORS) {
    const costs: Cost[] = [];
    for (let run = 0; run < Number(values.runs); run++) {
      const server = await serve(site);
      costs.push(await visit(server, visitor).finally(() => server.close().closeAllConnections()));
    }
    const cell = (key: keyof Cost, unit = 's'): string =>
      `${median(costs.map((cost) => cost[key])).toFixed(1)} ${unit}`;
    const who =
      visitor.readsMs === 0 ? visitor.lab : `${visitor.lab}, after ${visitor.readsMs / 1000} s of reading`;
    const cells = [cell('frontPage'), cell('editor'), cell('result'), cell('megabytes', 'MB'), cell('cpu')];
    print(`| ${[name, who, ...cells].join(' | ')} |`);
  }
