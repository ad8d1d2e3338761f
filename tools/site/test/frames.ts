/**
 * `nx run site:frames` measures how long each playground takes to draw a frame in Chromium: scripts, layout and paint.
 * It plays the longest recording of each lab. Run it on an idle machine.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startBrowser } from '../../viewer/test/browser.ts';
import { READY, SLIDER } from './controls.ts';
import { SOLUTIONS } from './solutions.ts';
import { host, lockstep, Tab } from './tab.ts';

// There are no options, so this refuses any argument.
parseArgs({});

/** A task that a frame posts runs after that frame has been painted. */
const MEASURE = `(async () => {
  const times = [];
  for (let frame = 0; frame < 200; frame++) {
    await new Promise(requestAnimationFrame);
    const began = performance.now();
    ${SLIDER}.value = (${SLIDER}.max * frame) / 200;
    ${SLIDER}.dispatchEvent(new Event('input'));
    await new Promise((done) => setTimeout(done));
    document.body.getBoundingClientRect();
    times.push(performance.now() - began);
  }
  return times.sort((a, b) => a - b);
})()`;

const folder = mkdtempSync(join(tmpdir(), 'lockstep-frames-'));
const { LOCKSTEP_SITE: built } = process.env;
if (built === undefined) await lockstep(folder, 'site', '--out', 'site', '--with-solutions');
const site = await host(built ?? join(folder, 'site'));
const browser = await startBrowser();
const rows: Record<string, object> = {};
for (const [lab, solutions] of Object.entries(SOLUTIONS)) {
  const [[id] = []] = Object.entries(solutions).sort(([, [a]], [, [b]]) => b - a);
  const tab = await Tab.open(browser, `${site.url}#/playground/${lab}/${id}/recording`);
  await tab.page.waitForSelector(READY);
  const times = await tab.read<number[]>(MEASURE);
  rows[lab] = { 'median, ms': times[100]?.toFixed(1), '95 %, ms': times[190]?.toFixed(1) };
  await tab.page.close();
}
console.table(rows);
await browser.close();
site.close();
rmSync(folder, { recursive: true });
