/**
 * `nx run bench:go` measures what a student waits for, on our example of a Raft: unfinished, and then finished.
 * `--beside FOLDER` also runs the finished one with the version of Lockstep in that folder.
 *
 * `nx run bench:go FOLDER [LAB] [--run PATTERN]` compares seeds with MIT's tests instead; see go-against-mit.ts.
 *
 * `nx run bench:go --agreement FOLDER[=PATTERN]...` compares verdicts with MIT's tests; see go-agreement.ts.
 */
import { writeWhole } from '@lockstep/files';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { spawn } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { copyFolder } from './copy-folder.ts';
import { againstMit } from './go-against-mit.ts';
import { compareWithMit } from './go-agreement.ts';
import { print, quoted, type Cost } from './measure.ts';
import { ProcessSampler, sampled } from './process-tree.ts';

const COMMAND = 'tools/cli/bin/lockstep.mjs';
const TEST = ['test', 'raft', '--impl', 'own', '--seeds', '1', '--lang', 'en'];
const ONE_TEST = ['--test', 'A/initial-election'];
/** Part E has other tests in each version. */
const MITS_PARTS = ['--part', 'A,B,C,D'];
/** Without this line, the Raft elects leaders and commits, but most tests time out. */
const APPLY = 'applyCh <- message';

/** A line of output, and the time from the command's start to it. */
interface Line extends Cost {
  readonly text: string;
}

/** Runs a command through pipes. Its last line is an empty one, at the time of its exit. */
function linesOf(args: readonly string[], cwd: string): Promise<Line[]> {
  const start = performance.now();
  const sampler = new ProcessSampler();
  const lines: Line[] = [];
  const add = (chunk: unknown): void => {
    const cost = { wall: (performance.now() - start) / 1000, cpu: sampler.sample() };
    for (const text of String(chunk).split('\n')) lines.push({ ...cost, text });
  };
  const child = spawn(process.execPath, [join(REPO_ROOT, COMMAND), ...args], { cwd });
  child.stdout.on('data', add);
  child.stderr.on('data', add);
  return new Promise((done) => child.on('close', () => (add(''), sampler.stop(), done(lines))));
}

async function unfinished(folder: string): Promise<void> {
  const file = join(folder, 'own/raft1/raft.go');
  const code = readFileSync(file, 'utf8');
  if (!code.includes(APPLY)) throw new Error(`The example has no "${APPLY}".`);
  await linesOf([...TEST, ...ONE_TEST], folder);
  // The compiler's cache is warm, but it has never seen this file.
  writeWhole(file, `${code.replace(APPLY, '_ = message')}\nvar _ int64 = ${Date.now()}\n`, {
    isScratch: true,
  });
  const lines = await linesOf(TEST, folder);
  writeWhole(file, code, { isScratch: true });
  const first = (pattern: RegExp): Line => {
    const line = lines.find(({ text }) => pattern.test(text));
    if (line === undefined)
      throw new Error(`No line matches ${pattern}:\n${lines.map(({ text }) => text).join('\n')}`);
    return line;
  };
  for (const clock of ['wall', 'cpu'] as const) {
    const start = first(/ tests with seed 1$/)[clock];
    const tests = first(/^test +seeds/)[clock] - start;
    const whole = lines.at(-1)?.[clock] ?? 0;
    print(
      `unfinished, ${clock} time: compiled after ${start.toFixed(1)} s, first failure after ` +
        `${first(/^✗ /)[clock].toFixed(1)} s, done after ${whole.toFixed(1)} s, which is ` +
        `${(whole / tests).toFixed(2)} times the tests`,
    );
  }
  const silence = Math.max(...lines.map(({ wall }, i) => wall - (lines[i - 1]?.wall ?? 0)));
  print(`unfinished: at most ${silence.toFixed(1)} s of silence`);
}

/** Returns the CPU time in seconds. */
async function finished(folder: string, root: string, name: string): Promise<number> {
  const command = `cd ${quoted(folder)} && ${quoted(process.execPath, join(root, COMMAND), ...TEST)}`;
  await sampled(`${command} ${quoted(...ONE_TEST, '--no-race')}`);
  const { wall, cpu } = await sampled(`${command} ${quoted(...MITS_PARTS, '--no-race')}`);
  print(`finished, ${name}: ${wall.toFixed(1)} s (${cpu.toFixed(1)} s of CPU time)`);
  return cpu;
}

const { values, positionals } = parseArgs({
  options: {
    beside: { type: 'string' },
    run: { type: 'string' },
    agreement: { type: 'boolean' },
    jobs: { type: 'string', default: '8' },
    count: { type: 'string', default: '1' },
    seeds: { type: 'string', default: '5' },
    race: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});
const typed = (path: string): string => resolve(process.env['INIT_CWD'] ?? '.', path);
const [given, lab = 'raft'] = positionals;
using folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-bench-'));
if (values.agreement === true) {
  const [jobs, count, seeds] = [Number(values.jobs), Number(values.count), Number(values.seeds)];
  if (given === undefined || !(jobs >= 1 && count >= 1 && seeds >= 1))
    throw new Error('Name at least one folder. --jobs, --count and --seeds must be at least 1.');
  const folders = positionals
    .map((one) => one.split(/=(.*)/))
    .map(([path = '', run]) => [typed(path), run ?? values.run ?? '.'] as const);
  await compareWithMit(folders, folder.path, { jobs, count, seeds, race: values.race });
} else if (given === undefined) {
  copyFolder(join(REPO_ROOT, 'tools/go/example'), join(folder.path, 'own'));
  await unfinished(folder.path);
  const ours = await finished(folder.path, REPO_ROOT, 'this version');
  const other = values.beside && (await finished(folder.path, typed(values.beside), 'the other version'));
  if (typeof other === 'number') print(`This version takes ${(ours / other).toFixed(2)} times the CPU time.`);
} else await againstMit(typed(given), lab, folder.path, values.run);
