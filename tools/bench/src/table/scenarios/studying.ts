/* What a student runs while the code works. */
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { copyFolder } from '../../copy-folder.ts';
import type { Scenario, Trial } from '../trial.ts';

/** Each lab, with one short test for the warm-up. */
const LABS = {
  mapreduce: 'A/word-count',
  'primary-backup': 'A/timer',
  raft: 'A/initial-election',
  kv: 'B/basic',
  shardkv: 'B/first-get',
  reshard: 'A/one-shard',
  dynamo: 'A/restart',
  paxos: 'A/initial-election',
  zab: 'A/initial-election',
};

/** A correct Raft in a student's style. Every checkout gets the same one. */
export const EXAMPLE_RAFT = join(REPO_ROOT, 'examples/submissions/raft/async-loops');

/** Returns the command that tests Raft's part A on the folder `work`, with as many seeds as the trial's size. */
export function testElections(trial: Trial): string[] {
  const seeds = ['--seeds', trial.size, '--first-seed', trial.firstSeed];
  return trial.lockstep('test', 'raft', '--impl', 'work', '--part', 'A', ...seeds);
}

/** Adds modules of a hundred lines each to the Raft in `work`. */
function addModules(trial: Trial): void {
  const names = Array.from({ length: trial.size }, (_, i) => `helpers-${i}.ts`);
  for (const [i, name] of names.entries()) {
    const lines = Array.from(
      { length: 100 },
      (_, n) =>
        `export const scale${i}x${n} = (ms: number): number => ms * ${trial.random.integer(1, 999)};\n`,
    );
    trial.write(`work/${name}`, lines.join(''));
  }
  const entry = readFileSync(join(EXAMPLE_RAFT, 'raft.ts'), 'utf8');
  trial.write('work/raft.ts', entry + names.map((name) => `export * from './${name}';\n`).join(''));
}

/** The scenarios of a student's commands. */
export const STUDYING: readonly Scenario[] = [
  {
    name: 'start',
    async run(trial) {
      await trial.time('`--help`', trial.lockstep('--help'));
      await trial.time('`tour`', trial.lockstep('tour'));
      await trial.time('`demo`', trial.lockstep('demo', 'two-leaders'));
      await trial.time('`new --step`', trial.lockstep('new', 'raft', '--step', 6));
      await trial.time('`labs`', trial.lockstep('labs'));
      await trial.time('`labs --step`', trial.lockstep('labs', 'raft', '--step', 6));
      await trial.time('`mistakes`', trial.lockstep('mistakes', 'raft', '--step', 6));
      await trial.time('`solution`', trial.lockstep('solution', 'raft', '--step', 6, '--yes'));
      await trial.time(
        '`test --step`',
        trial.lockstep('test', 'raft', '--impl', 'work/raft', '--step', '5b'),
      );
    },
  },
  ...Object.entries(LABS).map(([lab, short]): Scenario => ({
    name: `suite/${lab}`,
    async run(trial) {
      const tests = trial.isWarmUp ? ['--test', short] : [];
      await trial.time(
        'one seed',
        trial.lockstep('test', lab, '--reference', '--seed', trial.firstSeed, ...tests),
      );
    },
  })),
  {
    name: 'seeds',
    size: [5, 'seeds'],
    async run(trial) {
      copyFolder(EXAMPLE_RAFT, join(trial.folder, 'work'));
      await trial.time('`test --part A`', testElections(trial));
      await trial.time('with `--reached`', [...testElections(trial), '--reached']);
    },
  },
  {
    name: 'sources',
    size: [20, 'files'],
    async run(trial) {
      copyFolder(EXAMPLE_RAFT, join(trial.folder, 'work'));
      addModules(trial);
      await trial.time('one test', trial.lockstep('test', 'raft', '--impl', 'work', '--test', LABS.raft));
      await trial.time('`submit`', trial.lockstep('submit', 'raft', 'work'));
    },
  },
  {
    name: 'explore',
    size: [50, 'schedules'],
    async run(trial) {
      const limits = ['--max-schedules', trial.size, '--seed', trial.firstSeed];
      await trial.time('Raft', trial.lockstep('explore', 'raft', '--reference', ...limits));
    },
  },
  {
    name: 'compare',
    size: [1, 'seed'],
    run: (trial) =>
      trial.time('Raft and Paxos', trial.lockstep('compare', 'raft', 'paxos', '--seeds', trial.size)),
  },
  {
    name: 'guest',
    size: [2, 'million instructions'],
    async run(trial) {
      const program = join(REPO_ROOT, 'libs/guest-machine/guests/build/compute.machine.elf');
      // The program needs more instructions than it gets, so the outcome is unknown.
      await trial.time(
        '`guest run`',
        trial.lockstep('guest', 'run', program, '--instructions', trial.size * 1e6),
        4,
      );
    },
  },
  {
    name: 'go',
    size: [1, 'seed'],
    needs: ['go'],
    async run(trial) {
      copyFolder(join(REPO_ROOT, 'tools/go/example'), join(trial.folder, 'work'));
      // The compiler's cache is warm, but it has never seen this edit.
      const edit = `\nvar _ int64 = ${Date.now()}\n`;
      trial.write(
        'work/raft1/raft.go',
        readFileSync(join(trial.folder, 'work/raft1/raft.go'), 'utf8') + edit,
      );
      await trial.time('`test --part A` after an edit', [...testElections(trial), '--no-race']);
      trial.write('empty/go.mod', 'module empty\n');
      trial.write(
        'empty/empty_test.go',
        `package empty\n\nimport "testing"\n\nfunc TestNothing(*testing.T) {}\n${edit}`,
      );
      await trial.timePeer('an empty `go test`', 'cd empty && go test');
    },
  },
];
