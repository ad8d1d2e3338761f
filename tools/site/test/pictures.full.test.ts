import { inThisTurn } from '@lockstep/runner/vitest';
import { runSimulation } from '@lockstep/simulator/node';
import { makeFailure } from '@lockstep/simulator/failure';
import type { Lab, RunOptions, RunResult } from '@lockstep/simulator/suite';
import { renderRunPage, viewOf } from '@lockstep/viewer';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { overlapsIn, WATCH_CANVAS } from '../../viewer/test/overlaps.ts';
import { codeOf, labOf, optionsOf } from './player.ts';
import type { Tab } from './tab.ts';
import { testIn } from './visit.ts';

const test = testIn('chromium');

const SCREENS = [
  { width: 1366, height: 768 },
  { width: 390, height: 800 },
];

const BUGS = {
  raft: 'vote-not-persisted',
  kv: 'waits-by-index-alone',
  mapreduce: 'two-executions-mixed',
  shardkv: 'sessions-left-behind',
  dynamo: 'last-writer-wins',
  'primary-backup': 'no-test-and-set',
};

/** Returns the test and the seed with the most machines, among the first seeds of a lab's tests. */
async function largestRun(
  options: Omit<RunOptions, 'test' | 'seed'>,
): Promise<Pick<RunOptions, 'test' | 'seed'>> {
  const { lab } = options;
  let largest = { test: '', seed: '', size: 0 };
  for (const one of lab.parts.flatMap(({ tests }) => tests))
    for (let seed = 1; seed <= (one.world === undefined ? 1 : 25); seed++) {
      const asked = { test: one.id, seed: String(seed) };
      const drawn = one.world?.((await runSimulation({ ...options, ...asked, maxEvents: 1 })).plan);
      const whole = { ...one, ...drawn, settings: { ...one.settings, ...drawn?.settings } };
      const size = whole.servers + (lab.extraNodes?.(whole).length ?? 0);
      if (size > largest.size) largest = { ...asked, size };
    }
  return largest;
}

/** Opens a run's page, and returns the labels that overlap anywhere along the run, on any screen. */
async function overlapsAlong(tab: Tab, { id, contract, layers }: Lab, row: RunResult): Promise<string[]> {
  const facts = { lab: id, test: { id: row.test, title: '', about: '' }, seed: row.seed };
  const code = { implementation: { name: '', hash: '' }, source: { kind: 'folder' }, layers: {} } as const;
  const failure = makeFailure(row, {
    lockstepVersion: null,
    ...facts,
    ...code,
    contract,
    nodeMajor: 0,
    runIdentity: '',
    suites: [],
    overrides: {},
  });
  const html = await renderRunPage(
    viewOf(row, { ...facts, implementation: '', commands: [], layers }, failure),
  );
  const { page } = tab;
  await page.goto('about:blank');
  await page.emulateMediaFeatures([{ name: 'prefers-reduced-motion', value: 'reduce' }]);
  await page.evaluate(WATCH_CANVAS);
  await page.setContent(html);
  await page.waitForSelector('.system .machine');
  const found = new Set<string>();
  const look = async (): Promise<void> => {
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))');
    for (const pair of await overlapsIn(page)) found.add(pair);
  };
  for (const screen of SCREENS) {
    await page.setViewport(screen);
    await look();
    await tab.click('Whole run');
    for (const share of [0.2, 0.4, 0.6, 0.8, 0.97]) {
      const timeline = await page.waitForSelector('.picture');
      await timeline?.click({
        offset: { x: 52 + share * (((await timeline.boundingBox())?.width ?? 0) - 52), y: 10 },
      });
      await look();
    }
  }
  return [...found];
}

for (const [id, bug] of inThisTurn(Object.entries(BUGS), 1)) {
  test(`no label covers another on the page of a failure in ${id}`, async ({ open }) => {
    const { caughtBy } = JSON.parse(readFileSync(join(labOf(id).folder, 'bugs', `${bug}.json`), 'utf8')) as {
      caughtBy: string;
    };
    const options = {
      ...(await optionsOf(id, await codeOf(id, bug))),
      test: caughtBy,
      record: true,
      inspect: true,
    };
    let row = await runSimulation({ ...options, seed: '1' });
    for (let seed = 2; seed <= 10 && row.verdict.status === 'pass'; seed++)
      row = await runSimulation({ ...options, seed: String(seed) });
    expect(row.verdict.status).toBe('fail');
    expect(await overlapsAlong(await open(), options.lab, row)).toEqual([]);
  });

  test(`the picture of ${id} stays readable with the largest cluster of its tests`, async ({ open }) => {
    const options = await optionsOf(id, await codeOf(id));
    const largest = await largestRun(options);
    const row = await runSimulation({
      ...options,
      ...largest,
      record: true,
      inspect: true,
      maxEvents: 20_000,
    });
    expect(await overlapsAlong(await open(), options.lab, { ...row, verdict: { status: 'pass' } })).toEqual(
      [],
    );
  });
}
