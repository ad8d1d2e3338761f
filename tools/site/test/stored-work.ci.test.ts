import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { textsOf } from '../../viewer/test/browser.ts';
import { linkTo } from '../src/shared-run.ts';
import DATABASE_OF_2_0_0 from './samples/database-2.0.0.json' with { type: 'json' };
import SAVED_BY_1_9_0 from './samples/storage-1.9.0.json' with { type: 'json' };
import RELEASED from './samples/storage-56dda278.json' with { type: 'json' };
import SPLIT_STEP from './samples/storage-f9bf7f42.json' with { type: 'json' };
import type { Tab } from './tab.ts';
import { testIn } from './visit.ts';
import { playInBrowser } from './workspaces/in-browser.ts';

const test = testIn('chromium');

/** The numbers of the steps that have a tick. */
async function ticksIn(tab: Tab): Promise<string[]> {
  const titles = await tab.read<string[]>(
    `[...document.querySelectorAll('.segments .is-pass')].map(({ title }) => title)`,
  );
  return titles.map((title) => title.replace(/\. .*/, ''));
}

test('a student who passed steps 8a and 8b in 56dda278 finds their code, ticks and failure at 8c', async ({
  open,
  openLab,
}) => {
  await (await open('#/course')).read(`void Object.assign(localStorage, ${JSON.stringify(RELEASED)})`);
  const tab = await openLab('#/lab/primary-backup');
  expect(await tab.text('.sheet h1 .number')).toBe('8c');
  expect(await textsOf(tab.page, '.file-tabs button')).toEqual(
    expect.arrayContaining(['backup.ts', 'channel.ts', 'inbox.ts', 'primary.ts', 'server.ts', 'signal.ts']),
  );
  expect(await ticksIn(tab)).toEqual(['8a', '8b']);
  expect(await tab.text('.results .failure')).toContain('the guest sent packet 5');
});

test('a student who passed step 2.1 in f9bf7f42 finds their code, tick and failure at 2.2', async ({
  open,
  openLab,
}) => {
  await (await open('#/course')).read(`void Object.assign(localStorage, ${JSON.stringify(SPLIT_STEP)})`);
  const tab = await openLab('#/lab/primary-backup');
  expect(await tab.text('.sheet h1 .number')).toBe('2.2');
  expect(await textsOf(tab.page, '.file-tabs button')).toContain('channel.ts');
  expect(
    await tab.read(`[...document.querySelectorAll('.segments .is-pass')].map(({ title }) => title)`),
  ).toEqual(['2.1. Log the inputs']);
  expect(await tab.text('.results .failure')).toContain('the random word 569034388');
});

const MY_TEST = 'there are three servers';

test('a student of 1.9.0 finds their code, own test, History, ticks, failure and solved challenge', async ({
  open,
  openLab,
}) => {
  await (await open('#/course')).read(`void Object.assign(localStorage, ${JSON.stringify(SAVED_BY_1_9_0)})`);
  const tab = await openLab('#/lab/raft');
  // The student had left the timeline open.
  await tab.timeline('raft/A/re-election');
  await tab.click('Handout');
  await tab.text('.sheet h1', 'Step down');
  expect(await tab.text('.cm-content', MY_TEST)).toContain('三台服务器');
  expect(await ticksIn(tab)).toEqual(['0.1', '0.2', '1']);
  expect(await tab.text('.results .failure')).toContain("n3 accepted n1's appendEntries of term 1");
  await tab.click('History');
  await tab.text('.history ul', 'The starter');
  const versions = await textsOf(tab.page, '.history li');
  expect(versions).toHaveLength(5);
  expect(versions.filter((text) => text.includes('passed steps 0.1, 0.2'))).not.toEqual([]);
  await tab.click('Close');
  // Only the saved code has an election, so this pass shows that the tests get it.
  expect(await tab.run('0')).toContain('2 passed, 0 failed');
  expect(await tab.run('T')).toMatch(new RegExp(`1 passed, 0 failed.*${MY_TEST}`, 's'));
  expect(await tab.read(`Object.keys(localStorage).filter((key) => key.startsWith('lockstep/2/'))`)).toEqual(
    [],
  );
  const playground = await open('#/playground/raft');
  await playground.text('.playground [href*=two-leaders]', '✓');
});

/** A script that creates a dumped database. It uses none of today's code, so the layout is the release's too. */
function restoring(dump: typeof DATABASE_OF_2_0_0): string {
  return `new Promise((resolve, reject) => {
    const { name, version, stores } = ${JSON.stringify(dump)};
    const request = indexedDB.open(name, version);
    request.onupgradeneeded = () => {
      for (const { name, keyPath, indexes, records } of stores) {
        const store = request.result.createObjectStore(name, { keyPath });
        for (const [index, path] of Object.entries(indexes)) store.createIndex(index, path);
        for (const [key, value] of records) store.add(value, keyPath === null ? key : undefined);
      }
    };
    request.onsuccess = () => resolve(request.result.close());
    request.onerror = () => reject(request.error);
  })`;
}

/*
 * The sample is a dump of Chromium's IndexedDB after a visit to the site from `lockstep site --labs raft`. The student
 * solved a challenge, opened the files of step 1 and their own test, and ran part 0. Then they added a comment to
 * their test, and ran part A. Never regenerate or edit it.
 */
test('a student of 2.0.0 finds their code, own test, History, ticks, failure and solved challenge', async ({
  open,
  openLab,
}) => {
  // This address has the site's origin, but runs no page that would create the database first.
  await (await open('service-worker.js')).read(restoring(DATABASE_OF_2_0_0));
  const tab = await openLab('#/lab/raft');
  // The student had left the timeline open.
  await tab.timeline('raft/A/re-election');
  await tab.click('Handout');
  expect(await tab.text('.cm-content')).toMatch(/a leader stays.*领导者不变/s);
  expect(await textsOf(tab.page, '.file-tabs button')).toEqual(['mine.lockstep.ts', 'raft.ts', 'rpc.ts']);
  expect(await ticksIn(tab)).toEqual(['0.1', '0.2', '1']);
  expect(await tab.text('.results .failure')).toContain("n3 accepted n1's appendEntries of term 1");

  await tab.click('History');
  await tab.text('.history ul', 'The starter');
  expect(await textsOf(tab.page, '.history li')).toEqual([
    expect.stringMatching(/passed steps 0\.1, 0\.2, 1.*Your edit · 291 lines.*current/s),
    expect.stringMatching(/passed steps 0\.1, 0\.2, 1.*Opened from a file · 291 lines/s),
    expect.stringContaining('The starter'),
  ]);
  await tab.click('Restore', '//li[contains(., "Opened from a file")]');
  await tab.until(`!document.querySelector('.cm-content').innerText.includes('领导者不变')`);
  // The starter has no election, so this pass shows that the tests get the restored code.
  expect(await tab.run('T')).toMatch(/1 passed, 0 failed.*a leader stays/s);

  const playground = await open('#/playground/raft');
  await playground.text('.playground [href*=two-leaders]', '✓');
});

test('a link that 1.9.0 shared shows its code and its failure', async ({ open }) => {
  const tab = await open(readFileSync(new URL('samples/link-1.9.0.txt', import.meta.url), 'utf8').trim());
  expect(await tab.text('aside')).toContain('this.beat(this.currentTerm);');
  await tab.text('.verdict', 'Servers disagree on the term', await tab.timeline());
});

test('a link to a test that no longer exists still shows its code, and names the test', async ({
  open,
  site,
}) => {
  const files = { 'raft.ts': '// my code\nexport default () => ({});' };
  const tab = await open(
    linkTo(site.url, { version: 'lockstep-run/1', lab: 'raft', test: 'raft/A/gone', seed: '1', files }),
  );
  expect(await tab.text('aside')).toContain('// my code');
  await tab.text('.notice', 'raft/A/gone');
});

for (const [how, saved, lab, words] of [
  ['without a report', RELEASED, 'primary-backup', /5/],
  ['with a report', SAVED_BY_1_9_0, 'raft', /n3/],
] as const)
  test(`a failure that was saved ${how} also opens in Chinese`, async ({ open, openLab }) => {
    await (await open('#/course')).read(`void Object.assign(localStorage, ${JSON.stringify(saved)})`);
    const tab = await openLab(`?lang=zh-CN#/lab/${lab}`);
    expect(await tab.text('.results .failure .opening')).toMatch(words);
  });

// This seed draws nine kinds of actions in ten draws, among them a paste and a clearing of the site's data.
test('two tabs agree, keep History and show true ticks after drawn actions', (visit) =>
  playInBrowser(visit, 1366, 10));
