import { appendText } from '@lockstep/files';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { print, quoted, type Cost } from './measure.ts';
import { buildTests, copySources, filesIn, hasScript, inside, scriptCommand } from './mit-tests.ts';
import { sampled, type Usage } from './process-tree.ts';

interface Bench {
  /** The arguments of `lockstep test`, and one short test from that selection. */
  readonly args: readonly string[];
  readonly first: string;
  /** The packages that may have MIT's tests. Each year has some of them. */
  readonly packages: readonly string[];
}

const BENCHES = new Map<string, Bench>([
  ['raft', { args: ['raft', '--part', 'A,B,C,D'], first: 'A/initial-election', packages: ['raft', 'raft1'] }],
  ['mapreduce', { args: ['mapreduce'], first: 'A/word-count', packages: ['mr'] }],
  ['kvsrv', { args: ['kv', '--part', 'A'], first: 'A/basic', packages: ['kvsrv', 'kvsrv1', 'kvsrv1/lock'] }],
  ['kvraft', { args: ['kv', '--part', 'B,C'], first: 'B/basic', packages: ['kvraft', 'kvraft1'] }],
  [
    'shardkv',
    { args: ['shardkv'], first: 'A/m', packages: ['shardmaster', 'shardctrler', 'shardkv', 'shardkv1'] },
  ],
]);

/** The time of a further seed is the mean of this many. */
const FURTHER_SEEDS = 3;

const shown = ({ wall, cpu, mib }: Usage): string =>
  `${wall.toFixed(1)} s (${cpu.toFixed(1)} s of CPU time, ${mib.toFixed(0)} MiB in all processes)`;

/** Compiles MIT's tests with these flags, and returns the command that runs them. */
async function theirTests(
  src: string,
  lab: string,
  packages: readonly string[],
  run: string,
  flags: string,
): Promise<string> {
  for (const path of packages) await buildTests(src, lab, path, flags);
  if (hasScript(src, lab)) return scriptCommand(src, flags);
  return packages
    .map((path) => inside(path, `./tests -test.timeout 20m -test.run ${quoted(run)}`))
    .join(' && ');
}

/**
 * Compares the first and a further seed with MIT's tests on the same solution, with and without the check for races.
 * MIT's check needs a C compiler. Only the times after an edit include compiling.
 *
 * @param repository has MIT's labs, and passes both.
 * @param lab `raft`, `mapreduce`, `kvsrv`, `kvraft` or `shardkv`.
 * @param folder gets the copy on which the commands run.
 * @param run chooses MIT's tests and our counterparts, as in `go test -run`. The default is all tests of both.
 */
export async function againstMit(
  repository: string,
  lab: string,
  folder: string,
  run?: string,
): Promise<void> {
  const bench = BENCHES.get(lab);
  if (bench === undefined)
    throw new Error(`Name a folder, and then one of ${[...BENCHES.keys()].join(', ')}.`);
  const src = copySources(repository, folder);
  const packages = bench.packages.map((name) => join(src, name)).filter((path) => existsSync(path));
  if (packages.length === 0) throw new Error(`${repository} has none of ${bench.packages.join(', ')}.`);
  const command = [process.execPath, join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), 'test'];
  const chosen = run === undefined ? bench.args : [lab, '--run', run];
  const lockstep = (...args: readonly string[]): Promise<Usage> =>
    sampled(inside(folder, quoted(...command, '--impl', 'src', '--seeds', '1', ...args)));
  const first = [...bench.args, '--test', bench.first];
  const edit = (): void => {
    for (const path of packages)
      for (const file of filesIn(path).filter((one) => /^(?:raft|worker|client)\.go$/.test(one)))
        appendText(join(path, file), `\nvar _ int64 = ${Date.now()}\n`, { isScratch: true });
  };
  await lockstep(...first);
  edit();
  print(
    `from a saved file to the first result: ${(await lockstep(...first, '--no-race')).wall.toFixed(1)} s`,
  );
  edit();
  print(`one seed after an edit, with a sample checked for races: ${shown(await lockstep(...chosen))}`);
  for (const flags of ['', '-race']) {
    const ours = [...chosen, '--jobs', '1', flags === '' ? '--no-race' : '--race'];
    const one = await lockstep(...ours);
    const all = await lockstep(...ours, '--seeds', `${1 + FURTHER_SEEDS}`);
    const further = (clock: keyof Cost): number => (all[clock] - one[clock]) / FURTHER_SEEDS;
    print(flags === '' ? 'without -race, in one job:' : 'with -race, in one job:');
    print(`  the first seed  ${shown(one)}`);
    const [wall, cpu] = [further('wall'), further('cpu')];
    print(`  a further seed  ${wall > 0 && cpu > 0 ? shown({ ...all, wall, cpu }) : 'too short to measure'}`);
    print(
      `  go test         ${shown(await sampled(await theirTests(src, lab, packages, run ?? '.', flags)))}`,
    );
  }
}
