/**
 * `nx run bench:go FOLDER` compares parts A to D, with one seed and one job, with `go test` on the same solution.
 * FOLDER is a repository of MIT's labs that passes both. The commands run on a copy, and each is compiled beforehand.
 */
import { appendFileSync, cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { print, timed, type Cost } from './measure.ts';

const given = resolve(process.env['INIT_CWD'] ?? '.', process.argv[2] ?? '');
const inside = ['src/raft1', 'src/raft'].find((path) => existsSync(join(given, path, 'raft.go')));
if (process.argv[2] === undefined || inside === undefined)
  throw new Error('Name a folder that has src/raft/raft.go or src/raft1/raft.go.');

const folder = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
const quoted = (...parts: readonly string[]): string =>
  parts.map((part) => `'${part.replaceAll("'", `'\\''`)}'`).join(' ');
const command = [process.execPath, join(REPO_ROOT, 'tools/cli/bin/lockstep.mjs'), 'test', 'raft'];
const lockstep = (...args: readonly string[]): Promise<Cost> =>
  timed(
    `cd ${quoted(folder)} && ${quoted(...command, '--impl', 'src', '--seeds', '1', '--jobs', '1', ...args)}`,
  );
const shown = ({ wall, cpu }: Cost): string => `${wall.toFixed(1)} s (${cpu.toFixed(1)} s of CPU time)`;

try {
  cpSync(join(given, 'src'), join(folder, 'src'), { recursive: true });
  const raft = join(folder, inside);
  await lockstep('--test', 'raft/A/initial-election');
  appendFileSync(join(raft, 'raft.go'), `\nvar savedAt = ${Date.now()}\n`);
  print(
    `from a saved file to the first result: ${shown(await lockstep('--test', 'raft/A/initial-election'))}`,
  );
  const ours = await lockstep('--part', 'A,B,C,D');
  print(`parts A to D: ${shown(ours)}`);
  await timed(`cd ${quoted(raft)} && go test -vet=off -c -o tests`);
  const theirs = await timed(`cd ${quoted(raft)} && ./tests -test.timeout 20m`);
  print(`go test: ${shown(theirs)}`);
  print(`Lockstep is ${(theirs.wall / ours.wall).toFixed(1)} times as fast.`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
