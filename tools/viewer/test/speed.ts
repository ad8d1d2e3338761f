/**
 * `nx run viewer:speed` measures how quickly the page responds for a run of 100,000 events. It times each key press
 * or click until the next frame is painted. It needs Chromium and an idle machine.
 */
import type { StateChange } from '@lockstep/test-harness/trace';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import type { Page } from 'puppeteer-core';
import { renderRunPage, type RunView } from '../src/index.ts';
import { startBrowser } from './browser.ts';
import { viewOfRun } from './sample-run.ts';

// There are no options, so this refuses any argument.
parseArgs({});

const EVENTS = 100_000;
const TIMES = 60;
const SIZE = { width: 1400, height: 900 };

/** Runs in the page, and records how long each input took to be painted. */
const STOPWATCH = `
  globalThis.taken = [];
  for (const kind of ['keydown', 'pointerdown']) {
    const note = ({ timeStamp }) =>
      requestAnimationFrame(() => setTimeout(() => taken.push(performance.now() - timeStamp)));
    addEventListener(kind, note, true);
  }
`;

type Action = (page: Page, i: number) => Promise<void>;

const ACTIONS: readonly (readonly [title: string, limitMs: number, act: Action])[] = [
  ['cursor to the next step', 50, (page) => page.keyboard.press('ArrowRight')],
  ['cursor to another time', 50, (page, i) => page.mouse.click(100 + ((i * 397) % (SIZE.width - 150)), 300)],
  ['zoom', 100, (page, i) => page.keyboard.press(i % 20 < 10 ? '+' : '-')],
  ['cursor to the next step, zoomed in', 50, (page) => page.keyboard.press('ArrowRight')],
];

/** Repeats the run until it has this many events. */
function prolonged(view: RunView): RunView {
  const { sequence: length = 1, atUs: durationUs = 1 } = view.trace.at(-1) ?? {};
  const rounds = Array.from({ length: Math.ceil(EVENTS / view.trace.length) }, (_, round) => round);
  const trace = rounds.flatMap((round) =>
    view.trace.map((event) => ({
      ...event,
      sequence: event.sequence + round * length,
      atUs: event.atUs + round * durationUs,
      ...(event.parent === undefined ? {} : { parent: event.parent + round * length }),
      ...(event.message === undefined ? {} : { message: `${event.message}${round}` }),
    })),
  );
  const states = rounds.flatMap((round) =>
    view.states.map(([sequence, atUs, ...rest]): StateChange => [
      sequence + round * length,
      atUs + round * durationUs,
      ...rest,
    ]),
  );
  return { ...view, trace: trace.slice(0, EVENTS), states };
}

async function measure(page: Page, act: Action): Promise<number[]> {
  await page.evaluate('taken.length = 0');
  for (let i = 0; i < TIMES; i++) {
    await act(page, i);
    await page.waitForFunction(`taken.length > ${i}`);
  }
  const taken = (await page.evaluate('taken')) as number[];
  return taken.sort((a, b) => a - b);
}

const folder = mkdtempSync(join(tmpdir(), 'lockstep-speed-'));
const browser = await startBrowser();
try {
  const view = prolonged(await viewOfRun('raft/C/figure-8-unreliable'));
  const file = join(folder, 'run.html');
  writeFileSync(file, await renderRunPage(view));
  const page = await browser.newPage();
  await page.setViewport(SIZE);
  await page.setBypassCSP(true);
  await page.evaluateOnNewDocument(STOPWATCH);
  const begun = performance.now();
  await page.goto(pathToFileURL(file).href);
  await page.waitForSelector('[role=slider]');
  const opened = performance.now() - begun;
  console.log(
    `${view.trace.length} events, ${view.states.length} changes; there after ${opened.toFixed(0)} ms`,
  );
  await page.keyboard.press('Home');
  for (const [title, limitMs, act] of ACTIONS) {
    const taken = await measure(page, act);
    const [median = 0, high = 0] = [0.5, 0.95].map((share) => taken[Math.floor(taken.length * share)]);
    console.log(
      `${title}: median ${median.toFixed(1)} ms, 95 % within ${high.toFixed(1)} ms (limit ${limitMs})`,
    );
  }
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
