/* Long runs that pass, and the same runs with a failure at their end. They show what grows with a run's length. */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario, Trial } from '../trial.ts';

/** Each lab's fixture does `size` operations. `field` changes with most of them. */
const LONG_RUNS = [
  { lab: 'raft', field: 'commitIndex' },
  { lab: 'kv' },
  { lab: 'shardkv' },
  { lab: 'dynamo' },
  { lab: 'primary-backup' },
];

function testLongRun(trial: Trial, lab: string, fails: boolean): string[] {
  const suite = readFileSync(join(REPO_ROOT, `tools/bench/fixtures/long-runs/${lab}.ts`), 'utf8');
  trial.write('long.ts', `const [OPERATIONS, FAILS] = [${trial.size}, ${fails}];\n${suite}`);
  return trial.lockstep(
    'test',
    lab,
    '--reference',
    '--suite',
    'long.ts',
    '--part',
    'H',
    '--seed',
    trial.firstSeed,
  );
}

/** The scenarios of long runs and their reports. */
export const FAILURES: readonly Scenario[] = LONG_RUNS.map(({ lab, field }) => ({
  name: `long-run/${lab}`,
  size: [100, 'operations'],
  async run(trial) {
    await trial.time('a pass', testLongRun(trial, lab, false));
    await trial.time('a failure', testLongRun(trial, lab, true), 1);
    // These commands are the same for all labs.
    if (field === undefined) return;
    const failures = join(trial.folder, '.lockstep/failures');
    const file = join(failures, readdirSync(failures).find((name) => name.endsWith('.json')) ?? '');
    await trial.time('`replay`', trial.lockstep('replay', file), 1);
    await trial.time('`replay --field`', trial.lockstep('replay', file, '--field', field), 1);
    await trial.time('`view`', trial.lockstep('view', file, '--out', 'page.html'));
  },
}));
