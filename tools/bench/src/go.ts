/**
 * `nx run bench:go FOLDER` compares parts A to D, with one seed, with `go test` on the same solution.
 * FOLDER is a repository of MIT's labs that passes both. The commands run on a copy, and each is compiled beforehand.
 */
import { appendFileSync, cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { processorMs } from './cluster/load.ts';
import { countsOf, print, timed, type Cost } from './measure.ts';

const given = resolve(process.env['INIT_CWD'] ?? '.', process.argv[2] ?? '');
const inside = ['src/raft1', 'src/raft'].find((path) => existsSync(join(given, path, 'raft.go')));
if (process.argv[2] === undefined || inside === undefined)
  throw new Error('Name a folder that has src/raft/raft.go or src/raft1/raft.go.');

const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
const quoted = (...parts: readonly string[]): string =>
  parts.map((part) => `'${part.replaceAll("'", `'\\''`)}'`).join(' ');
const command = [process.execPath, join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), 'test', 'raft'];
const lockstep = (...args: readonly string[]): Promise<Cost> =>
  timed(`cd ${quoted(folder)} && ${quoted(...command, '--impl', 'src', '--seeds', '1', ...args)}`);
const shown = ({ wall, cpu }: Cost): string => `${wall.toFixed(1)} s (${cpu.toFixed(1)} s of CPU time)`;

/** Bash's `time` misses the processes in the sandbox, so we read their CPU time while they run. */
async function withSandbox(start: () => Promise<Cost>): Promise<Cost> {
  const seconds = (): number => ((processorMs() ?? 0) - (countsOf()?.ownMs ?? 0)) / 1000;
  const before = seconds();
  let most = before;
  const timer = setInterval(() => (most = Math.max(most, seconds())), 250);
  const { wall, cpu } = await start().finally(() => clearInterval(timer));
  return { wall, cpu: Math.max(cpu, most - before) };
}

try {
  cpSync(join(given, 'src'), join(folder, 'src'), { recursive: true });
  const raft = join(folder, inside);
  await lockstep('--test', 'raft/A/initial-election');
  appendFileSync(join(raft, 'raft.go'), `\nvar savedAt = ${Date.now()}\n`);
  const first = await lockstep('--test', 'raft/A/initial-election');
  print(`from a saved file to the first result: ${first.wall.toFixed(1)} s`);
  const alone = await withSandbox(() => lockstep('--part', 'A,B,C,D', '--jobs', '1'));
  print(`parts A to D with one job: ${shown(alone)}`);
  const ours = await withSandbox(() => lockstep('--part', 'A,B,C,D'));
  print(`parts A to D: ${shown(ours)}`);
  await timed(`cd ${quoted(raft)} && CGO_ENABLED=0 go test -vet=off -c -o tests`);
  const theirs = await timed(`cd ${quoted(raft)} && ./tests -test.timeout 20m`);
  print(`go test: ${shown(theirs)}`);
  print(`Lockstep is ${(theirs.wall / ours.wall).toFixed(1)} times as fast.`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
