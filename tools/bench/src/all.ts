/**
 * `nx run bench:all` measures the headline figures. Each figure compares the times of two commands. The commands take
 * turns, so other load on the machine affects both. `--beside FOLDER` adds comparisons with the version of Lockstep
 * installed there. `--rounds N` sets the number of rounds (default 3), and `--only WORD` selects the lines that
 * contain WORD.
 */
import { writeWhole } from '@lockstep/files';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { generateText } from '@lockstep/mr';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { historyOf } from './history.ts';
import { median, timed, type Cost } from './measure.ts';

/** Both versions grade the same submissions, which come from the examples of the version named by `--beside`. */
const CLASS = 'examples/submissions/raft';
const LABS = ['mapreduce', 'primary-backup', 'raft', 'kv', 'shardkv'];
const COMMAND = 'tools/cli/bin/lockstep.mjs';
const COUNT_WORDS =
  '{ gsub(/[^A-Za-z]+/, " "); for (i = 1; i <= NF; i++) n[$i]++ } END { for (w in n) print w, n[w] }';

interface Pair {
  readonly title: string;
  readonly ours: () => string;
  readonly theirs: () => string;
}

const { values: options } = parseArgs({
  options: {
    beside: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    only: { type: 'string', default: '' },
  },
});
const rounds = Number(options.rounds);
if (!Number.isInteger(rounds) || rounds < 1)
  throw new RangeError('--rounds must be a whole number, 1 or more');
const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
let outputs = 0;

/** Returns an unused path, so that a command can't reuse the work of an earlier round. */
function newOutput(): string {
  return join(folder, `out-${outputs++}`);
}

function lockstep(root: string, ...args: readonly string[]): string {
  return [process.execPath, join(root, COMMAND), ...args].map((part) => `'${part}'`).join(' ');
}

/** Returns the benchmarks that compare this version of Lockstep with another version. */
function besideOther(other: string): Pair[] {
  const history = join(folder, 'history.jsonl');
  writeWhole(history, historyOf({ operations: 100_000, clients: 50, keys: 10, values: Infinity }), {
    isScratch: true,
  });
  const both = (title: string, ...args: readonly string[]): Pair => ({
    title,
    ours: () => lockstep(REPO_ROOT, ...args),
    theirs: () => lockstep(other, ...args),
  });
  return [
    {
      title: `one seed of all five labs in one command, compared with five commands in ${other}`,
      ours: () => lockstep(REPO_ROOT, 'test', ...LABS, '--seeds', '1'),
      theirs: () => LABS.map((lab) => lockstep(other, 'test', lab, '--seeds', '1')).join(' && '),
    },
    ...LABS.map((lab) => both(`one seed of ${lab}, compared with ${other}`, 'test', lab, '--seeds', '1')),
    gradeClass(other),
    both(`a history of 100,000 operations, compared with ${other}`, 'check', history),
  ];
}

function gradeClass(other: string): Pair {
  const grade = (root: string): string =>
    lockstep(root, 'grade', join(other, CLASS), '--lab', 'raft', '--seeds', '5', '--out', newOutput());
  return {
    title: `the class of Raft examples with five seeds, compared with ${other}`,
    ours: () => grade(REPO_ROOT),
    theirs: () => grade(other),
  };
}

async function wordCount(): Promise<Pair> {
  const input = join(folder, 'text');
  await generateText({ seed: '1', files: 8, bytes: 30_000_000, words: 20_000, folder: input });
  return {
    title: 'word count of 30 MB with two workers, compared with awk and sort',
    ours: () =>
      lockstep(
        REPO_ROOT,
        'mr',
        'run',
        'word-count',
        input,
        '--out',
        newOutput(),
        '--reduce',
        '4',
        '--workers',
        '2',
      ),
    theirs: () => `awk '${COUNT_WORDS}' '${input}'/* | sort`,
  };
}

/** The first round warms the file and bundle caches, and isn't counted. */
async function compare({ title, ours, theirs }: Pair): Promise<void> {
  const costs: [Cost, Cost][] = [];
  for (let round = 0; round <= rounds; round++) costs.push([await timed(ours()), await timed(theirs())]);
  const counted = costs.slice(1);
  const ratio = (of: keyof Cost): string =>
    median(counted.map(([own, other]) => own[of] / other[of])).toFixed(2);
  const seconds = median(counted.map(([own]) => own.wall)).toFixed(2);
  const text = `${ratio('wall')} times the wall time, ${ratio('cpu')} times the CPU time (${seconds} s)`;
  process.stdout.write(`${title}: ${text}\n`);
}

try {
  const other = options.beside === undefined ? undefined : resolve(options.beside);
  if (other !== undefined && !existsSync(join(other, COMMAND)))
    throw new Error(`--beside ${other}: there is no ${COMMAND} in it`);
  const pairs = [...(other === undefined ? [] : besideOther(other)), await wordCount()];
  for (const pair of pairs) if (pair.title.includes(options.only)) await compare(pair);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
