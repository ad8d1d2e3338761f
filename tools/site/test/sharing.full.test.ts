import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { REPO_ROOT } from '../../../test-harness/runner/src/repo.ts';
import { click } from '../../viewer/test/browser.ts';
import { linkTo, type SharedRun } from '../src/shared-run.ts';
import { lockstep } from './tab.ts';
import { RAFTS, testWithFirefox } from './visit.ts';

const test = testWithFirefox();

test('a failure shows its timeline, and a "what if" run opens from a link and replays in a terminal', async ({
  open,
  openLab,
  folder,
}) => {
  const tab = await openLab('#/lab/raft', 'any-answer');
  expect(await tab.run('A')).toContain('0 passed, 11 failed');
  const timeline = await tab.timeline();
  const original = await tab.shownHash();
  await (await timeline.waitForSelector('.options button'))?.click();
  await timeline.waitForSelector('.what-if li');
  const hash = await tab.shownHash();
  expect(original).not.toContain(hash);
  await tab.click('Copy a link to this run');
  const link = String(
    await (await tab.page.waitForSelector('.run-pane input'))?.evaluate((input) => input.value),
  );
  const [reader, replayed] = await Promise.all([open(link), lockstep(folder, 'replay', link)]);
  expect(await reader.shownHash()).toBe(hash);
  const [change = ''] = (await tab.text('.what-if li', '', timeline)).split(' Undo');
  expect(await reader.text('.what-if-changes', '', await reader.timeline())).toContain(change);
  expect(await reader.text('aside')).toContain('class Server implements Raft');
  expect(replayed.out).toContain(`${hash}, the same as in the browser`);
  expect(replayed.status).toBe(1);

  await reader.page.bringToFront();
  const shared = await reader.timeline();
  await click(shared, 'Undo');
  await shared.waitForSelector('.what-if li', { hidden: true });
  expect(await reader.shownHash()).toBe(original);
});

test('a run of an own test is the same in a browser and in a terminal', async ({ open, site, folder }) => {
  const files = {
    'raft.ts': readFileSync(join(REPO_ROOT, RAFTS, 'any-answer/raft.ts'), 'utf8'),
    'tests/mine.lockstep.ts': `import { test } from '@lockstep/lab-raft/test';
      test('mine', (cluster) => cluster.agree('x'));`,
  };
  const run: SharedRun = { version: 'lockstep-run/1', lab: 'raft', test: 'raft/T/mine', seed: '1', files };
  const traceHash = await (await open(`${linkTo(site.url, run)}).`)).shownHash();
  const { out } = await lockstep(folder, 'replay', linkTo(site.url, { ...run, traceHash }), '--trust');
  expect(out).toContain(`${traceHash}, the same as in the browser`);
});

test('a failure file without a recording says how to get its timeline', async ({ open, folder }) => {
  const code = join(REPO_ROOT, RAFTS, 'any-answer');
  await lockstep(
    folder,
    'test',
    'raft',
    '--impl',
    code,
    '--test',
    'initial-election,leader-crash',
    '--seed',
    '1',
  );
  const name = 'raft-A-leader-crash-1.json';
  const tab = await open();
  const picker = await tab.page.waitForSelector('input[accept*=url]');
  await picker?.uploadFile(join(folder, '.lockstep/failures', name));
  const page = await tab.timeline();
  expect(await tab.text('.origin', '', page)).toContain('run the command below');
  expect(await tab.text('.about-run', '', page)).toContain(`npx lockstep view ${name} --recorded`);
});

test('shared code has no origin and no network, and its output is escaped', async ({ open, site }) => {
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
  const tab = await open(linkTo(site.url, run));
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
