import axe from 'axe-core';
import { expect } from 'vitest';
import { READY } from './controls.ts';
import { LABS } from './player.ts';
import { testStep } from './student.ts';
import type { Tab } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

const SCREENS = [
  { width: 1366, height: 768, scheme: 'light' },
  { width: 390, height: 844, scheme: 'dark' },
];

/** The sandboxed frames have no axe-core that could answer. */
const VIOLATIONS = `axe.run({ iframes: false, resultTypes: ['violations'] }).then(({ violations }) =>
  violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => id + ': ' + html)))`;

async function violationsIn(tab: Tab): Promise<string[]> {
  const found: string[] = [];
  await tab.read(axe.source);
  for (const { scheme, ...size } of SCREENS) {
    await tab.page.setViewport(size);
    await tab.page.emulateMediaFeatures([
      { name: 'prefers-color-scheme', value: scheme },
      { name: 'prefers-reduced-motion', value: 'reduce' },
    ]);
    found.push(...(await tab.read<string[]>(VIOLATIONS)).map((one) => `${scheme}: ${one}`));
  }
  return found;
}

for (const [address, ready] of [
  ['#/lesson/shardkv/10', '.new-run'],
  ['#/lab/raft/start', '.cm-content'],
  ['#/questions/raft/3', '.cm-content'],
  ...LABS.map(({ id }) => [`#/playground/${id}`, READY] as const),
] as const)
  test(`axe-core finds nothing at ${address}`, async ({ open }) => {
    const tab = await open(address);
    await tab.page.waitForSelector(ready);
    expect(await violationsIn(tab)).toEqual([]);
  });

test('axe-core finds nothing around a failed test and its timeline', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/step-3', 'any-answer');
  await testStep(tab);
  await tab.click('Show the timeline');
  await tab.timeline();
  expect(await violationsIn(tab)).toEqual([]);
});

test('axe-core finds nothing in History', async ({ openLab }) => {
  const tab = await openLab('#/lab/raft/start', 'any-answer');
  await tab.click('History');
  await tab.text('.preview', 'Restoring this version');
  expect(await violationsIn(tab)).toEqual([]);
});
