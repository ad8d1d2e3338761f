/**
 * `nx run site:speed` times the site and the command line on the same example Raft. Each browser starts with an empty
 * cache. Run it on an idle machine.
 */
import { REPO_ROOT } from '@lockstep/runner';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startBrowser, whyNot } from '../../viewer/test/browser.ts';
import { host, lockstep, sourcesIn, Tab } from './tab.ts';

// There are no options, so this refuses any argument.
parseArgs({});

const EXAMPLE = 'examples/submissions/raft/async-loops';

async function timed(action: () => Promise<unknown>): Promise<string> {
  const began = performance.now();
  await action();
  return `${((performance.now() - began) / 1000).toFixed(1)} s`;
}

const folder = mkdtempSync(join(tmpdir(), 'lockstep-speed-'));
await lockstep(folder, 'site', '--out', 'site', '--with-solutions', '--labs', 'raft');
const site = await host(join(folder, 'site'));
const test = (...more: string[]) =>
  lockstep(folder, 'test', 'raft', '--impl', join(REPO_ROOT, EXAMPLE), ...more);
await test('--part', '0');
const rows: Record<string, object> = {
  'command line': {
    'part A, 5 seeds': await timed(() => test('--part', 'A')),
    'all parts, 1 seed': await timed(() => test('--seeds', '1')),
  },
};
for (const name of ['chromium', 'firefox'] as const) {
  if (whyNot(name) !== '') continue;
  const browser = await startBrowser(name);
  const tab = await Tab.open(browser, 'about:blank');
  const first = await timed(() => tab.page.goto(site.url).then(() => tab.page.waitForSelector('.cluster')));
  await tab.click('Start with');
  await tab.upload(...sourcesIn(EXAMPLE));
  rows[name] = {
    'first page': first,
    'part A, 5 seeds': await timed(() => tab.run('A', 5)),
    'part A again': await timed(() => tab.run('A', 5)),
    'all parts, 1 seed': await timed(() => tab.run('*')),
  };
  await browser.close();
}
console.table(rows);
site.close();
rmSync(folder, { recursive: true });
