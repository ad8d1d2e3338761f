import { expect } from 'vitest';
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
