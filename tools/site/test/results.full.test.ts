import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { textsOf } from '../../viewer/test/browser.ts';
import { chord, ended, pasteAll, RAFT_STEPS, testStep, write } from './student.ts';
import { sourcesIn } from './tab.ts';
import { RAFTS, testIn } from './visit.ts';

const test = testIn('chromium');

/** Writes a lone leader that crashes if it draws this number out of 20. */
function unluckyRaft(number: number): string {
  const path = join(mkdtempSync(join(tmpdir(), 'unlucky-')), 'raft.ts');
  const code = `export default (host, _peers, _apply, options) => {
    if (host.random.integer(1, 20) === ${number}) throw new Error('rare');
    options.onLeader(1);
    host.serve({});
    return { start() {}, status: () => ({ term: 1, isLeader: true }), snapshot() {} };
  };`;
  writeFileSync(path, code);
  return path;
}

test('a failure leads to its timeline and its hints, and runs again alone with any one seed', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/step-3', 'any-answer');
  await testStep(tab);
  await tab.click('Show the timeline');
  await tab.timeline('raft/A/many-elections');
  await tab.click('Hints for step 3');
  await tab.page.waitForSelector('.text details[open]', { visible: true });
  const [, , third] = (await tab.hashes())['raft/A/many-elections']?.split(' ') ?? [];
  await tab.click('Run only this test');
  await tab.text('.results .count', 'of 1');
  await ended(tab);
  await tab.page.locator('.seed').fill('3');
  await tab.page.keyboard.press('Enter');
  await tab.page.waitForSelector(`[data-hashes="${third}"]`);
  await tab.click('Timeline');
  await tab.timeline('seed 3');
});

test('a rare failure is found on request, repeated after a reload, and doubted when it passes', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/step-0.1');
  await tab.upload(unluckyRaft(20));
  await tab.run('raft/0/one-server', 5);
  await tab.click('Look for a rare failure');
  await tab.text('.rare', 'fails with seed');
  await tab.page.reload();
  expect(await tab.run('raft/0/one-server', 5)).toContain('1 passed');
  await tab.text('.rare', 'your grade may be lower');
  await tab.click('Show the timeline', '//*[@class="rare"]');
  await tab.text('body', 'crash', await tab.timeline());
  await tab.upload(unluckyRaft(19));
  expect(await tab.text('.results', 'The code has changed')).toContain('fails with seed');
  await tab.run('raft/0/one-server', 5);
  await tab.text('.rare', 'may be luck');
});

test('a rare failure that one tab finds appears in another, and outlasts its runs', async ({ openLab }) => {
  const [tab, other] = [await openLab('#/lab/raft/step-0.1'), await openLab('#/lab/raft/step-0.1')];
  await tab.page.bringToFront();
  await tab.upload(unluckyRaft(20));
  await tab.run('raft/0/one-server', 5);
  await tab.click('Look for a rare failure');
  await tab.text('.rare', 'fails with seed');
  await other.page.bringToFront();
  await other.text('.rare', 'fails with seed');
  await other.run('raft/0/one-server', 5);
  await other.page.reload();
  await other.text('.rare', 'fails with seed');
});

test('one seed earns no tick, and a passed test shows its limits', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/step-6', 'async-loops');
  await tab.run('raft/B/count');
  expect(await tab.text('.score')).toContain('0 / 100');
  await tab.page.click('.results .row');
  await tab.text('.details', 'at most');
  await tab.click('make it count');
  await tab.text('.handout footer', 'Step passed');
  await tab.page.click('.cm-content');
  await tab.page.keyboard.sendCharacter(' ');
  await tab.text('.handout footer', 'Passed earlier');
  await tab.text('.goals', 'The code has changed since.');
});

test('an exception in a handler has a link to its line, which follows edits and outlasts a reload', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/start');
  await pasteAll(tab);
  await write(tab, RAFT_STEPS['0.2']);
  await write(tab, [['raft.ts', 'const voteGranted =', "JSON.parse('{');\n    const voteGranted ="]]);
  expect(await tab.run('raft/0/three-servers')).toContain('SyntaxError');
  await tab.click('raft.ts:', '//*[@class="results"]');
  await tab.text('.cm-activeLine', 'JSON.parse');
  await write(tab, [['raft.ts', 'import ', '\n\n\nimport ']]);
  await tab.page.reload();
  await tab.click('raft.ts:', '//*[@class="results"]');
  await tab.text('.cm-activeLine', 'JSON.parse');
});

test('a failure comes with its type error, its swallowed error and its prints', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await pasteAll(tab);
  await write(tab, RAFT_STEPS['0.2']);
  const slip =
    "console.log('<b>asked</b>'); try { args.no.field; } catch {} const voteGranted = args.term < 0;";
  await write(tab, [['raft.ts', 'const voteGranted =', `${slip} const unused =`]]);
  await tab.run('raft/0/three-servers');
  await tab.text('.type-errors', 'does not exist');
  await tab.text('.results .evidence', 'caught TypeError');
  expect(await tab.text('.results', 'What some of your lines did')).toMatch(
    /found this condition false: .*voteGranted.*raft\.ts:\d+/,
  );
  await tab.text('.results .prints', '<b>asked</b>');
});

test('failed tests run and are listed first, under a count of all runs, until "Stop"', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/step-4');
  await tab.run('raft/E/swarm');
  await tab.upload(...sourcesIn(`${RAFTS}/async-loops`));
  await tab.page.select('.controls > select', '*');
  expect((await textsOf(tab.page, '.results code'))[0]).toBe('raft/E/swarm');
  await tab.page.select('.controls label select', '100');
  await tab.click('Run tests');
  await tab.text('[data-test="raft/E/swarm"] .count', 'of 100');
  expect((await textsOf(tab.page, '.results .count')).length).toBeLessThan(10);
  expect(await tab.text('.summary')).toMatch(/\d+ of \d{2,}00/);
  await tab.click('Stop');
  expect(await ended(tab)).toContain('Stopped.');
});

for (const held of ['Control', 'Meta'] as const)
  test(`${held}+Enter runs the tests from the handout and the editor`, async ({ openLab }) => {
    const tab = await openLab('#/lab/raft/start');
    for (const place of ['.sheet h1', '.cm-line']) {
      await tab.page.click(place);
      await chord(tab, held, 'Enter');
      await tab.page.waitForSelector('.results progress');
      expect(await ended(tab)).toContain('1 failed');
    }
  });

test("`.map(Promise.resolve)` throws as in the grader, and the stack has none of the compiler's names", async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/raft/start');
  await pasteAll(tab);
  const call =
    "({ ...this.status(), ['on' + 1]: 1, check: () => [1].map(Promise.resolve) } as any)?.check?.();";
  await write(tab, [['raft.ts', 'this.currentTerm += 1;', call]]);
  await testStep(tab);
  await tab.text('.failure', 'TypeError');
  expect(await tab.text('.failure pre')).toMatch(
    /^at check \(raft.ts:\d+:\d+\)\nat RaftServer.standForElection /,
  );
});
