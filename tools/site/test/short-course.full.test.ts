import { expect } from 'vitest';
import { press } from './controls.ts';
import { testStep } from './student.ts';
import type { Tab } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

async function passWithOurCode(tab: Tab): Promise<void> {
  for (const label of ['Solution to this step', 'Show the solution anyway', 'Continue from our code'])
    await tab.click(label);
  await tab.text('.test-step');
  await testStep(tab);
}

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
  await tab.click('Performance');
  await tab.text('.cm-content', 'onSilence(worker: NodeId)');
  await tab.click('Short course');
  await tab.page.reload();
  expect((await tab.text('.stops')).match(/✓/g)).toHaveLength(1);
  expect(await tab.read(`lockstepVersions.list('primary-backup')`)).toEqual([]);
  expect(
    await tab.read(`Object.keys(localStorage).filter((key) => key.endsWith('/primary-backup'))`),
  ).toEqual([]);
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
  await press(tab, 'c1: Append');
  expect(await tab.text('.playground', 'returns on c1')).not.toMatch(/Crash|part B/);
  expect(await tab.page.$('[aria-label^=Crash]')).toBeNull();
  await tab.page.locator('.challenges [href*=stale-read]').click();
  await tab.text('.brief', 'needs part B');
});
