import { discoverLabs } from '@lockstep/runner';
import { expect } from 'vitest';
import type { LabContent } from '../src/formats.ts';
import { next, pasteAll, RAFT_STEPS, testStep, write } from './student.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

test("a student types Raft's first steps and part A, one step at a time", async ({ openLab }) => {
  const tab = await openLab('#/lab/raft');
  await next(tab, 'Elect a single server');
  await tab.text('.cm-activeLine', 'start the election timer');
  await pasteAll(tab);
  expect(await testStep(tab)).toContain('1 passed, 0 failed');
  await tab.text('.handout footer', 'Step passed');
  await next(tab, 'Ask for votes');
  expect(await testStep(tab)).toContain('0 passed, 1 failed');
  await write(tab, RAFT_STEPS['0.2']);
  await testStep(tab);
  await tab.text('.finished', 'First steps done');
  for (const title of ['The contract', 'The simulated world', 'A structure', 'Keep the leader'])
    await next(tab, title);
  await tab.text('.cm-activeLine', 'async appendEntries(');
  await write(tab, RAFT_STEPS['1']);
  await testStep(tab);
  await tab.text('.score', '5 / 100');
  await next(tab, 'Step down');
  expect(await testStep(tab)).toContain('2 passed, 2 failed');
  await write(tab, RAFT_STEPS['2']);
  await testStep(tab);
  await next(tab, 'Survive repeated elections');
  await write(tab, RAFT_STEPS['3']);
  expect(await testStep(tab)).toContain('11 passed, 0 failed');
  expect(await tab.text('.finished', 'Part A is done')).toContain('+14');
  expect((await tab.download('Download your work', '//main')).subarray(0, 2).toString()).toBe('PK');
  await next(tab, 'Apply commands');
  await tab.click('Contents');
  expect(await tab.text('.contents')).toContain('5 of 23 steps done. Points left: 86.');
  await tab.click('Keep the leader', '//section');
  await tab.text('.handout footer', 'Step passed');
  await tab.page.click('.handout footer .square');
  await tab.text('.sheet h1', 'A structure');
  await tab.page.click('.segments a:last-child');
  await tab.text('.sheet h1', 'Work at any scale');
});

for (const { id } of await discoverLabs())
  test(`the samples of ${id} paste into place and pass the first step`, async ({ openLab }) => {
    const language = id === 'raft' ? 'zh-CN' : 'en';
    const tab = await openLab(`?lang=${language}#/lab/${id}/start`);
    await pasteAll(tab);
    await testStep(tab);
    await tab.page.waitForSelector('footer.is-done');
  });

test('a sample can also be copied and pasted over the lines that "Show where" selects', async ({
  openLab,
  site,
  context,
}) => {
  const tab = await openLab('#/lab/dynamo/start');
  await context.overridePermissions(new URL(site.url).origin, [
    'clipboard-read',
    'clipboard-sanitized-write',
  ]);
  await tab.click('Copy', '//figure');
  await tab.text('.sample', 'Copied.');
  await tab.click('Show where');
  await tab.page.waitForSelector('.cm-content:focus');
  await tab.page.keyboard.sendCharacter(await tab.read<string>('navigator.clipboard.readText()'));
  await tab.text('.sample', 'In your code');
  expect(await tab.read<string>(`lockstepWorkspaces.head('dynamo').files['dynamo.ts']`)).not.toContain(
    'put()',
  );
  expect(await testStep(tab)).toContain('1 passed, 0 failed');
});

test('a part is not finished if its last step has broken an earlier one', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await pasteAll(tab);
  await testStep(tab);
  await next(tab, 'Ask for votes');
  // Without the second check for a majority, a single server never leads.
  await write(tab, [
    ...RAFT_STEPS['0.2'],
    ['raft.ts', 'if (votes > (this.peers.size + 1) / 2) this.lead();', ''],
  ]);
  expect(await testStep(tab)).toMatch(/1 passed, 1 failed.*its own tests pass, but step 0\.1 fails/);
  expect(await tab.page.$('.finished')).toBeNull();
});

test('a forgotten import is called that', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start');
  await pasteAll(tab);
  await write(tab, [['raft.ts', 'this.currentTerm += 1;', 'encode(1);']]);
  await testStep(tab);
  expect(await tab.text('.results', 'encode')).toContain('forgotten import');
});

test('parts that an earlier release saved as passed have their ticks and points', async ({
  openLab,
  site,
}) => {
  const first = await openLab('#/lab/kv');
  const { starter } = site.asset<LabContent>('en/raft.json');
  const version = JSON.stringify({ id: '1-2', lab: 'raft', at: 1, files: starter, passed: ['0', 'A'] });
  await first.page.evaluate(`localStorage['lockstep/1/1-2'] = ${JSON.stringify(version)}`);
  const tab = await openLab('#/lab/raft');
  await tab.text('.score', '14 / 100');
  await tab.text('.controls', 'Step 4');
});
