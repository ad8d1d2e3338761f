/**
 * `nx run bench:go FOLDER [LAB]` compares one seed with MIT's tests on the same solution. LAB is `raft` (the default),
 * `mapreduce`, `kvsrv`, `kvraft` or `shardkv`. FOLDER is a repository of MIT's labs that passes both. The commands run
 * on a copy, and each is compiled beforehand.
 */
import { appendFileSync, cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { print, timed } from './measure.ts';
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

const [given, lab = 'raft'] = process.argv.slice(2);
const bench = BENCHES.get(lab);
if (given === undefined || bench === undefined)
  throw new Error(`Name a folder, and then one of ${[...BENCHES.keys()].join(', ')}.`);
const original = resolve(process.env['INIT_CWD'] ?? '.', given, 'src');
const packages = bench.packages.filter((name) => existsSync(join(original, name)));
if (packages.length === 0) throw new Error(`${original} has none of ${bench.packages.join(', ')}.`);

const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
const src = join(folder, 'src');
const quoted = (...parts: readonly string[]): string =>
  parts.map((part) => `'${part.replaceAll("'", `'\\''`)}'`).join(' ');
const inside = (name: string, line: string): string => `cd ${quoted(join(src, name))} && ${line}`;
const filesIn = (name: string): string[] => (existsSync(join(src, name)) ? readdirSync(join(src, name)) : []);
const command = [process.execPath, join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), 'test', ...bench.args];
const lockstep = (...args: readonly string[]): Promise<Usage> =>
  sampled(inside('..', quoted(...command, '--impl', 'src', '--seeds', '1', ...args)));
const shown = ({ wall, cpu, mib }: Usage): string =>
  `${wall.toFixed(1)} s (${cpu.toFixed(1)} s of CPU time, ${mib.toFixed(0)} MiB in all processes)`;

/** Compiles MIT's tests, and returns the command that runs them. */
async function theirTests(): Promise<string> {
  const hasScript = lab === 'mapreduce' && !filesIn('mr').includes('mr_test.go');
  if (lab === 'mapreduce')
    for (const file of filesIn('mrapps').filter((name) => name.endsWith('.go')))
      await timed(inside('mrapps', `go build -buildmode=plugin ${quoted(file)}`));
  // From 2026, the tests start each server as a process.
  const programs = lab === 'mapreduce' ? /^mr\w+\.go$/ : /1d\.go$/;
  for (const file of filesIn('main').filter((name) => programs.test(name)))
    await timed(inside('main', `go build ${quoted(file)}`));
  if (hasScript) return inside('main', 'bash test-mr.sh');
  for (const name of packages) await timed(inside(name, 'CGO_ENABLED=0 go test -vet=off -c -o tests'));
  return packages.map((name) => inside(name, './tests -test.timeout 20m')).join(' && ');
}

try {
  cpSync(original, src, { recursive: true });
  if (!existsSync(join(src, 'go.mod'))) process.env['GO111MODULE'] = 'off';
  await lockstep('--test', bench.first);
  for (const name of packages)
    for (const file of filesIn(name).filter((one) => /^(?:raft|worker|client)\.go$/.test(one)))
      appendFileSync(join(src, name, file), `\nvar _ int64 = ${Date.now()}\n`);
  print(
    `from a saved file to the first result: ${(await lockstep('--test', bench.first)).wall.toFixed(1)} s`,
  );
  print(`Lockstep with one job: ${shown(await lockstep('--jobs', '1'))}`);
  const ours = await lockstep();
  print(`Lockstep: ${shown(ours)}`);
  const theirs = await sampled(await theirTests());
  print(`MIT's tests: ${shown(theirs)}`);
  print(`Lockstep is ${(theirs.wall / ours.wall).toFixed(1)} times as fast.`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
