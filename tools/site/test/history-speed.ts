/**
 * `nx run site:history-speed` times typing and opening a lab in Chromium, with one saved version and with 2,000. The
 * two profiles take turns, so a busy machine slows both alike. LOCKSTEP_SITE may name a site that is already built.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startBrowser } from '../../viewer/test/browser.ts';
import type { LabContent } from '../src/formats.ts';
import { host, lockstep, Tab } from './tab.ts';

// There are no options, so this refuses any argument.
parseArgs({});

const COUNTS = [1, 2000];
const ROUNDS = 11;
const LINE = '// thirty keystrokes, or so ..';

/** Saves versions that History keeps, each with a run of five tests. One of those fails in most versions. */
function savingScript({ starter, parts }: LabContent, count: number): string {
  const tests = parts.flatMap((part) => part.tests.map(({ id }) => id)).slice(0, 5);
  return `(async (starter, tests) => {
    for (let i = ${count} - 1; i >= 0; i--) {
      const files = { ...starter, 'raft.ts': starter['raft.ts'] + '// version ' + i + '\\n' };
      lockstepWorkspaces.save('raft', files, 'typing');
      const { code, at } = lockstepWorkspaces.head('raft');
      const runs = tests.map((test, n) => ({
        test, code, at, seeds: 5, seed: '1', passes: 5, hashes: [], bounds: [],
        status: n > 0 && n === i % 5 ? 'fail' : 'pass',
      }));
      lockstepWorkspaces.addRuns('raft', files, runs, ['0.1']);
      if (i % 10 === 0) await lockstepWorkspaces.sync();
    }
    return (await lockstepWorkspaces.history('raft')).length;
  })(${JSON.stringify(starter)}, ${JSON.stringify(tests)})`;
}

async function timed(action: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await action();
  return performance.now() - began;
}

async function measure(tab: Tab): Promise<{ opening: number; typing: number }> {
  const opening = await timed(() => tab.page.reload().then(() => tab.page.waitForSelector('.cm-content')));
  await tab.page.focus('.cm-content');
  await tab.control('End');
  const typing = await timed(() =>
    tab.page.keyboard.type(LINE).then(() => tab.read('lockstepWorkspaces.sync()')),
  );
  // The other profile's turn shouldn't share the processor with this page's compiler.
  await tab.read(`location.hash = '#/course'`);
  await tab.page.reload();
  await tab.read(`history.replaceState(null, '', '#/lab/raft')`);
  return { opening, typing };
}

const folder = mkdtempSync(join(tmpdir(), 'lockstep-speed-'));
const built = process.env['LOCKSTEP_SITE'];
if (built === undefined) await lockstep(folder, 'site', '--out', 'site', '--labs', 'raft');
const site = await host(built ?? join(folder, 'site'));
const profiles = [];
for (const count of COUNTS) {
  const browser = await startBrowser();
  const tab = await Tab.open(browser, `${site.url}#/course`);
  await tab.text('.reading');
  const versions = await tab.read<number>(savingScript(site.asset<LabContent>('en/raft.json'), count));
  await tab.read(`history.replaceState(null, '', '#/lab/raft')`);
  // The first visit fills the caches.
  await measure(tab);
  profiles.push({ browser, tab, versions, opening: [] as number[], typing: [] as number[] });
}
for (let round = 0; round < ROUNDS; round++)
  for (const profile of round % 2 === 0 ? profiles : profiles.toReversed()) {
    const { opening, typing } = await measure(profile.tab);
    profile.opening.push(opening);
    profile.typing.push(typing);
  }
const median = (times: readonly number[] = []): number =>
  times.toSorted((a, b) => a - b)[(ROUNDS - 1) / 2] ?? NaN;
const [one] = profiles;
console.table(
  profiles.map(({ versions, opening, typing }) => ({
    versions,
    'opening, ms': Math.round(median(opening)),
    'opening, ratio': (median(opening) / median(one?.opening)).toFixed(2),
    'typing a line, ms': Math.round(median(typing)),
    'typing, ratio': (median(typing) / median(one?.typing)).toFixed(2),
  })),
);
for (const { browser } of profiles) await browser.close();
site.close();
rmSync(folder, { recursive: true });
