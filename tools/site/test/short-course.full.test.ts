import { expect } from 'vitest';
import { press } from './controls.ts';
import { passWithOurCode, testStep, write } from './student.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

test('the first evening leads to a stop, which gets its tick and leaves the lab alone', async ({
  openLab,
}) => {
  const tab = await openLab('#/lab/kv/step-2.3');
  await passWithOurCode(tab);
  await tab.text('.finished', 'Your first evening is done');
  await tab.click('Take the short course');
  await tab.page.locator('.stops a[href*=primary-backup]').click();
  await tab.text('.cm-content[aria-label="primary.ts"]', 'async send(');
  expect(await tab.text('.controls')).not.toContain('graded');
  expect(await testStep(tab)).toMatch(/[1-9] failed/);
  await passWithOurCode(tab);
  await tab.text('.finished .stops a[href*=primary-backup]', '✓');
  await tab.text('.finished .learned', 'One design');
  await tab.click('Performance');
  await tab.text('.cm-content', 'onSilence(worker: NodeId)');
  await tab.click('Short course');
  await tab.page.reload();
  expect((await tab.text('.stops')).match(/✓/g)).toHaveLength(1);
  expect(await tab.read(`lockstepWorkspaces.history('primary-backup')`)).toEqual([]);
  expect(await tab.read(`lockstepWorkspaces.runs('primary-backup')`)).toEqual([]);
});

test("the evening's challenge needs no Raft, and offers no crash that would fail correct code", async ({
  openLab,
  site,
}) => {
  site.files.set('index.html', site.files.get('index.html')?.replace(/"(reference|bug)-[^,]*,/g, '') ?? '');
  const tab = await openLab('#/lab/kv/step-2.3');
  await passWithOurCode(tab);
  await tab.text('.finished');
  await tab.click('Make a retry execute twice');
  await tab.click('Your store');
  await press(tab, 'c1: Append', 'Play');
  expect(await tab.text('.playground', 'returns on c1')).not.toMatch(/Crash|part B/);
  expect(await tab.page.$('[aria-label^=Crash]')).toBeNull();
  await tab.page.locator('.challenges [href*=stale-read]').click();
  await tab.text('.brief', 'needs part B');
});

test('a stop whose code breaks an earlier step shows that failure, and gets its tick only after the fix', async ({
  openLab,
}) => {
  const tab = await openLab('#/short-course/raft');
  for (const label of ['Solution to this step', 'Show the solution anyway', 'Continue from our code'])
    await tab.click(label);
  await tab.text('.test-step');
  const vote = 'this.votedFor = args.candidateId;';
  await write(tab, [['raft.ts', vote, '/* forgotten */']]);
  expect(await testStep(tab)).toMatch(/Step 5b isn't done yet: its own tests pass, but step \S+ fails/);
  await tab.page.reload();
  expect(await tab.text('.handout footer')).toMatch(/Step \S+ fails/);
  expect(await tab.page.$('.finished, .design[open]')).toBeNull();
  await write(tab, [['raft.ts', '/* forgotten */', vote]]);
  await testStep(tab);
  await tab.text('.finished .learned', 'One design');
  await write(tab, [['raft.ts', vote, '/* forgotten */']]);
  await tab.click('Run tests');
  await tab.text('.sheet', "Replication: Raft isn't finished yet");
  expect(await tab.page.$('.finished, a.is-pass')).toBeNull();
});

test('a stop opens with a run to watch, and the last one ends with the price of consistency', async ({
  openLab,
}) => {
  const shardkv = await openLab('#/short-course/shardkv');
  await shardkv.click('Show it here');
  await shardkv.text('.verdict', 'was executed again', await shardkv.timeline());
  const tab = await openLab('#/short-course/dynamo');
  await tab.click('the last seven scenes');
  await tab.text('.lesson .caption', 'stale read');
  await tab.read(`location.hash = '#/lesson/course/13'`);
  await tab.click('Back to: Short course');
  expect(await tab.text('.sheet')).not.toContain('The price.');
  await passWithOurCode(tab);
  await tab.text('.finished table', 'stale reads');
});

test('the sharding stop of release 1.7.0 keeps its link and its tick, and its code stays in the history', async ({
  open,
  openLab,
}) => {
  const achieved = { tests: [], steps: ['2'], parts: ['A'], points: 0 };
  const earlier = await open('#/course');
  await earlier.text('.reading');
  const files = { 'shardkv.ts': '', 'history.ts': '// My rebalance' };
  const saved = {
    '1-2': { id: '1-2', lab: 'short-shardkv', at: 1, files, passed: [] },
    'note/achieved/short-shardkv': achieved,
    'note/place/short-shardkv': { page: 'step-2', step: '2', at: 1 },
  };
  await earlier.read(`for (const [key, value] of Object.entries(${JSON.stringify(saved)}))
    localStorage['lockstep/2/%2Fcourse%2F2027%2F/' + key] = JSON.stringify(value);`);
  const tab = await openLab('#/short-course/shardkv/step-2');
  // A finished step doesn't jump to the place of its work.
  await tab.click('group.ts', '//*[contains(@class, "file-tabs")]');
  await tab.text('.cm-content[aria-label="group.ts"]', 'NO_GROUP');
  await tab.page.reload();
  await tab.click('Short course');
  await tab.text('.stops a[href*=shardkv]', '✓');
  const histories = `lockstepWorkspaces.history('short-shardkv').then((all) => Promise.all(all.map(
    async ({ code }) => (await lockstepWorkspaces.filesOf('short-shardkv', code))['history.ts'])))`;
  expect(await tab.read(histories)).toEqual([expect.stringContaining('rebalance('), '// My rebalance']);
});

test("a lab's step unfolds our answer once it passes", async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/step-5b');
  expect(await tab.page.$('.design[open]')).toBeNull();
  await passWithOurCode(tab);
  await tab.text('.has-passed .design[open]', 'RequestVote carries');
});
