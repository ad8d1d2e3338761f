/* Nx, vitest, the site and the imported libraries. The peer of the first three is the command line. */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { host, Tab } from '../../../../site/test/tab.ts';
import { startBrowser, type BrowserName } from '../../../../viewer/test/browser.ts';
import { copyFolder } from '../../copy-folder.ts';
import { quoted } from '../../measure.ts';
import { withMeter, type Scenario, type Trial } from '../trial.ts';
import { EXAMPLE_RAFT, testElections } from './studying.ts';

const PEER = '`lockstep test`';

/** Returns a command of one of the checkout's dependencies. */
function tool({ root }: Trial, name: string, ...args: readonly string[]): string {
  return quoted(join(root, 'node_modules/.bin', name), ...args);
}

/** Runs a program that imports the checkout's libraries, as in `lockstep/raft`. */
function importing(program: string, size: Scenario['size'] & object): Scenario {
  return {
    name: `import/${program}`,
    size,
    async run(trial) {
      const file = join(REPO_ROOT, `tools/bench/fixtures/programs/${program}.mjs`);
      const tsconfig = join(trial.root, 'tsconfig.json');
      await trial.time(
        'with tsx',
        tool(trial, 'tsx', '--tsconfig', tsconfig, file, String(trial.size), trial.firstSeed),
      );
    },
  };
}

function buildSite(trial: Trial): string[] {
  return trial.lockstep('site', '--out', 'site', '--labs', 'raft');
}

async function testInBrowser(trial: Trial, name: BrowserName): Promise<void> {
  const site = await host(join(trial.folder, 'site'));
  await withMeter(async (meter) => {
    const browser = await startBrowser(name);
    try {
      const tab = await Tab.open(browser, site.url);
      await tab.click('Start with');
      await tab.upload(...readdirSync(EXAMPLE_RAFT).map((name) => join(EXAMPLE_RAFT, name)));
      // The first run loads the compiler and the suite.
      await tab.run('A');
      // The menu offers only a few numbers of seeds.
      await tab.read(`document.querySelector('.controls label select').add(new Option('${trial.size}'))`);
      trial.record(`part A in ${name}`, await meter(() => tab.run('A', trial.size)));
    } finally {
      await browser.close();
    }
  }).finally(site.close);
}

/** The scenarios of the other interfaces. */
export const INTERFACES: readonly Scenario[] = [
  {
    name: 'nx',
    size: [5, 'seeds'],
    async run(trial) {
      copyFolder(EXAMPLE_RAFT, join(trial.folder, 'work'));
      const options = ['--impl', join(trial.folder, 'work'), '--part', 'A', '--seeds', String(trial.size)];
      // A daemon would do some of the work where we can't measure it.
      const nx = `NX_DAEMON=false ${tool(trial, 'nx', 'lab', 'raft', ...options, '--first-seed', trial.firstSeed)}`;
      await trial.time('`nx lab --part A`', `cd ${quoted(trial.root)} && ${nx}`);
      await trial.timePeer(PEER, testElections(trial));
    },
  },
  {
    name: 'vitest/seeds',
    size: [5, 'seeds'],
    async run(trial) {
      await trial.prepare(trial.lockstep('new', 'raft', 'work'));
      copyFolder(EXAMPLE_RAFT, join(trial.folder, 'work'));
      await trial.time(
        'part A',
        `cd work && LOCKSTEP_SEEDS=${trial.size} ${tool(trial, 'vitest', 'run', '-t', 'Part A:')}`,
      );
      await trial.timePeer(PEER, testElections(trial));
    },
  },
  {
    name: 'vitest/unfinished',
    async run(trial) {
      await trial.prepare(trial.lockstep('new', 'raft', 'work', '--step', 6));
      const tests = trial.isWarmUp ? ['-t', 'Part C:'] : [];
      await trial.time('Raft before step 6', `cd work && ${tool(trial, 'vitest', 'run', ...tests)}`, 1);
      // Remembered failures would run again, so the peer gets a folder of its own.
      await trial.prepare(trial.lockstep('new', 'raft', 'other', '--step', 6));
      await trial.timePeer(PEER, trial.lockstep('test', 'raft', '--impl', 'other'), 1);
    },
  },
  { name: 'site/build', run: (trial) => trial.time('`site --out`, one lab', buildSite(trial)) },
  {
    name: 'site/seeds',
    size: [5, 'seeds'],
    async run(trial) {
      await trial.prepare(buildSite(trial));
      copyFolder(EXAMPLE_RAFT, join(trial.folder, 'work'));
      for (const browser of ['chromium', 'firefox'] as const) {
        await testInBrowser(trial, browser);
        await trial.timePeer(PEER, testElections(trial));
      }
    },
  },
  importing('simulate-seeds', [200, 'seeds']),
  importing('simulate-calls', [40, 'seeds']),
  importing('simulate-store', [200, 'operations']),
  importing('linearizability', [20_000, 'operations']),
  importing('host', [2_000, 'calls']),
];
