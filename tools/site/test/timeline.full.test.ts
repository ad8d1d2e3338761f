import { expect } from 'vitest';
import { click } from '../../viewer/test/browser.ts';
import { chord, ended, find, pasteAll, RAFT_STEPS, testStep, write } from './student.ts';
import { PATIENCE_MS } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

test('an event and its line link both ways, also after an edit has moved the line', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await pasteAll(tab);
  await write(tab, RAFT_STEPS['0.2']);
  await tab.run('raft/0/three-servers');
  await tab.click('Watch a run');
  const timeline = await tab.timeline();
  await write(tab, [['raft.ts', 'this.host = host;', '\n\n\nthis.host = host;']]);
  await find(tab, 'raft.ts', 'const voteGranted');
  await tab.page.locator('.cm-lineNumbers .cm-activeLineGutter.has-events').click();
  const first = await tab.text('.selected', 'requestVote', timeline);
  await tab.text('.is-event', 'return { term: this.currentTerm, voteGranted }');
  await tab.text('.cm-activeLine.has-run', 'const voteGranted');
  await chord(tab, 'Alt', 'Enter');
  await expect.poll(() => tab.text('.selected', '', timeline), { timeout: PATIENCE_MS }).not.toBe(first);

  await tab.click('rpc.ts', '//*[contains(@class, "file-tabs")]');
  await click(timeline, 'raft.ts:', '//aside');
  await tab.text('.cm-focused .cm-activeLine', 'requestVote(');
  await timeline.click('h1');
  await tab.page.keyboard.press('c');
  await tab.text('.is-event', 'peer.requestVote(');
  await tab.click('Handout');
  await tab.page.waitForSelector('.has-events, .has-run', { hidden: true });
});

test("a timeline leaves the editor alone until an event is selected, and then returns to the student's place", async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/step-1', 'any-answer');
  const top = `document.querySelector('.cm-scroller').scrollTop`;
  await tab.page.click('.cm-content');
  await chord(tab, 'Control', 'Home');
  await tab.until(`${top} < 10`);
  const line = await tab.text('.cm-activeLine');
  await tab.run('raft/A/initial-election');
  const timeline = await tab.timeline();
  await tab.text('.quote', 'raft.ts:', timeline);
  await tab.text('.run-legend');
  expect(await tab.read(top)).toBeLessThan(10);
  await click(timeline, 'raft.ts:32', '//ol');
  await tab.until(`${top} > 100`);
  await tab.click('Handout');
  await tab.until(`${top} < 10`);
  expect(await tab.text('.cm-activeLine')).toBe(line);
});

test('"Search events", "Crash c1 here" and Ctrl+Enter all work inside the frame', async ({ openLab }) => {
  const tab = await openLab('#/lab/kv/start');
  await pasteAll(tab);
  await testStep(tab);
  await tab.click('Watch a run');
  const timeline = await tab.timeline();
  const before = await tab.shownHash();
  await timeline.click('[type=search]');
  await tab.page.keyboard.type('put\n');
  await tab.text('.selected', 'put', timeline);
  await click(timeline, 'Crash c1 here');
  await timeline.waitForSelector('.what-if li');
  expect(await tab.shownHash()).not.toBe(before);
  await chord(tab, 'Control', 'Enter');
  await tab.page.waitForSelector('.results progress');
  expect(await ended(tab)).toContain('1 passed');
});
