import { expect } from 'vitest';
import { testIn } from './visit.ts';

const test = testIn('chromium', 'firefox');

test('the playground needs less than 300 kB, elects a new leader after a crash, and goes back', async ({
  open,
  site,
}) => {
  site.requests.length = 0;
  const tab = await open();
  const before = await tab.text('.cluster', 'leader');
  const first = site.requests.slice(0, [...site.requests, 'service-worker.js'].indexOf('service-worker.js'));
  expect(first.reduce((sum, path) => sum + Buffer.byteLength(site.files.get(path) ?? ''), 0)).toBeLessThan(
    300_000,
  );
  await tab.click('Crash', '//section[contains(@class, "leader")]');
  await tab.click('Let a second pass');
  await tab.text('.script', 'leader of term 2');
  await tab.click('Go back');
  await tab.click('Go back');
  await tab.page.waitForSelector('.server.down', { hidden: true });
  expect(await tab.text('.cluster')).toBe(before);
});
