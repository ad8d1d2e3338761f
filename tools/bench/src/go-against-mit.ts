import { appendFileSync, cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { print, quoted, timed } from './measure.ts';
import { sampled, type Usage } from './process-tree.ts';

interface Bench {
  /** The arguments of `lockstep test`, and one short test from that selection. */
  readonly args: readonly string[];
  readonly first: string;
  /** The packages that may have MIT's tests. Each edition has some of them. */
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

const AFTER_EDIT = 'after an edit';

const inside = (folder: string, line: string): string => `cd ${quoted(folder)} && ${line}`;
const filesIn = (folder: string): string[] => (existsSync(folder) ? readdirSync(folder) : []);
const shown = ({ wall, cpu, mib }: Usage): string =>
  `${wall.toFixed(1)} s (${cpu.toFixed(1)} s of CPU time, ${mib.toFixed(0)} MiB in all processes)`;

/** Compiles MIT's tests with Go's race detector, and returns the command that runs them. */
async function theirTests(
  src: string,
  lab: string,
  packages: readonly string[],
  run: string,
): Promise<string> {
  const main = join(src, 'main');
  const apps = join(src, 'mrapps');
  const hasScript = lab === 'mapreduce' && !filesIn(join(src, 'mr')).includes('mr_test.go');
  if (lab === 'mapreduce')
    for (const file of filesIn(apps).filter((name) => name.endsWith('.go')))
      await timed(inside(apps, `go build -race -buildmode=plugin ${quoted(file)}`));
  // From 2026, the tests start each server as a process.
  const programs = lab === 'mapreduce' ? /^mr\w+\.go$/ : /1d\.go$/;
  for (const file of filesIn(main).filter((name) => programs.test(name)))
    await timed(inside(main, `go build -race ${quoted(file)}`));
  if (hasScript) return inside(main, 'bash test-mr.sh');
  for (const path of packages) await timed(inside(path, 'go test -race -vet=off -c -o tests'));
  return packages
    .map((path) => inside(path, `./tests -test.timeout 20m -test.run ${quoted(run)}`))
    .join(' && ');
}

/**
 * Compares one seed with MIT's tests on the same solution. Both sides check for races: MIT's in all tests, which needs
 * a C compiler, and Lockstep in its sample. After an edit, the time of both sides includes compiling.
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
  const src = join(folder, 'src');
  cpSync(join(repository, 'src'), src, { recursive: true });
  const packages = bench.packages.map((name) => join(src, name)).filter((path) => existsSync(path));
  if (packages.length === 0) throw new Error(`${repository} has none of ${bench.packages.join(', ')}.`);
  const command = [process.execPath, join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), 'test'];
  const chosen = run === undefined ? bench.args : [lab, '--run', run];
  const lockstep = (...args: readonly string[]): Promise<Usage> =>
    sampled(inside(folder, quoted(...command, '--impl', 'src', '--seeds', '1', ...args)));
  if (!existsSync(join(src, 'go.mod'))) process.env['GO111MODULE'] = 'off';
  process.env['CGO_ENABLED'] = '1';
  const first = [...bench.args, '--test', bench.first];
  const edit = (): void => {
    for (const path of packages)
      for (const file of filesIn(path).filter((one) => /^(?:raft|worker|client)\.go$/.test(one)))
        appendFileSync(join(path, file), `\nvar _ int64 = ${Date.now()}\n`);
  };
  await lockstep(...first);
  edit();
  print(
    `from a saved file to the first result: ${(await lockstep(...first, '--no-race')).wall.toFixed(1)} s`,
  );
  edit();
  const ours = new Map([
    [AFTER_EDIT, await lockstep(...chosen)],
    ['with a warm cache', await lockstep(...chosen)],
    ['without the check for races', await lockstep(...chosen, '--no-race')],
    ['with one job', await lockstep(...chosen, '--jobs', '1')],
  ]);
  const theirs = await sampled(await theirTests(src, lab, packages, run ?? '.'));
  edit();
  const start = performance.now();
  await theirTests(src, lab, packages, '.');
  const compiling = (performance.now() - start) / 1000;
  print(`MIT's tests with -race: ${shown(theirs)}, and ${compiling.toFixed(1)} s more ${AFTER_EDIT}`);
  for (const [how, usage] of ours) {
    const wall = theirs.wall + (how === AFTER_EDIT ? compiling : 0);
    print(`Lockstep ${how}: ${shown(usage)}, ${(wall / usage.wall).toFixed(1)} times as fast`);
  }
}
