import { expect } from 'vitest';
import { write } from './student.ts';
import { sourcesIn } from './tab.ts';
import { testWithFirefox } from './visit.ts';

const test = testWithFirefox();

test('a store on one server needs no Raft, even if the student has written none', async ({ open }) => {
  const tab = await open('#/lab/kv');
  await (await tab.page.waitForSelector('.controls input'))?.click();
  await tab.upload(...sourcesIn('examples/submissions/kv/lanes'));
  expect(await tab.run('A')).toContain(' passed, 0 failed');
});

test("a store runs on the student's own Raft if they ask for it", async ({ openLab, site }) => {
  const tab = await openLab('#/lab/raft', 'throws-on-start');
  await tab.page.goto(`${site.url}#/lab/kv`);
  await (await tab.page.waitForSelector('.controls input'))?.click();
  await tab.upload(...sourcesIn('examples/submissions/kv/lanes'));
  expect(await tab.run('B')).toMatch(/0 passed.*TypeError.*term/s);
});

test("a syntax error in the student's Raft stops only the tests that need Raft", async ({
  openLab,
  site,
}) => {
  const tab = await openLab('#/lab/raft');
  await write(tab, [['raft.ts', 'import ', 'import ) ']]);
  await tab.page.goto(`${site.url}#/lab/kv`);
  await (await tab.page.waitForSelector('.controls input'))?.click();
  await tab.upload(...sourcesIn('examples/submissions/kv/lanes'));
  expect(await tab.run('A')).toContain(' passed, 0 failed');
  expect(await tab.run('B')).toMatch(/No test ran.*Your raft does not compile.*raft\.ts:\d+/s);
});
