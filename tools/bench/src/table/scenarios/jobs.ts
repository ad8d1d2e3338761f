/* `lockstep mr`, beside the Unix tools that do the same job. */
import type { Scenario, Trial } from '../trial.ts';

const AWK =
  '{ gsub(/[^A-Za-z]+/, " "); for (i = 1; i <= NF; i++) n[$i]++ } END { for (w in n) print w, n[w] }';
const COUNT_WORDS = `awk '${AWK}' text/* | sort`;

function generate(trial: Trial, files: number, bytes: number): string[] {
  return trial.lockstep('mr', 'input', 'text', '--seed', trial.seed, '--files', files, '--bytes', bytes);
}

async function timeJob(trial: Trial, app: string, ...args: readonly string[]): Promise<void> {
  await trial.time(app, trial.lockstep('mr', 'run', app, 'text', '--out', app, '--workers', 2, ...args));
}

/** The scenarios of MapReduce jobs. */
export const JOBS: readonly Scenario[] = [
  {
    name: 'mr/bytes',
    size: [5_000, 'kB'],
    async run(trial) {
      await trial.time('`mr input`', generate(trial, 8, trial.size * 1_000));
      await timeJob(trial, 'word-count');
      await trial.timePeer('awk', COUNT_WORDS);
      await timeJob(trial, 'sort');
      await trial.timePeer('sort', 'sort text/* >sorted');
      await timeJob(trial, 'grep', '--set', 'pattern=the.*end');
      await trial.timePeer('grep', `grep -E 'the.*end' text/*; [ $? -le 1 ]`);
    },
  },
  {
    name: 'mr/files',
    size: [300, 'files'],
    async run(trial) {
      await trial.prepare(generate(trial, trial.size, trial.size * 2_000));
      await timeJob(trial, 'word-count');
      await trial.timePeer('awk', COUNT_WORDS);
    },
  },
];
