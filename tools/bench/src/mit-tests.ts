/* Builds and runs MIT's own tests, in a copy of a solution. They run without a sandbox, as `go test` does. */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempDisposableSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { copyFolder } from './copy-folder.ts';
import { quoted, timed } from './measure.ts';

/** Returns a command that runs in a folder. */
export const inside = (folder: string, line: string): string => `cd ${quoted(folder)} && ${line}`;
/** Lists a folder that may be missing. */
export const filesIn = (folder: string): string[] => (existsSync(folder) ? readdirSync(folder) : []);

const MAX_OUTPUT = 100_000;

/** Copies a repository's `src` into a folder, and returns the copy. */
export function copySources(repository: string, folder: string): string {
  if (!existsSync(join(repository, 'src'))) throw new Error(`${repository} must have MIT's folder src.`);
  copyFolder(join(repository, 'src'), join(folder, 'src'));
  // The labs before 2021 have no go.mod. Plugins and -race need cgo.
  Object.assign(process.env, { GO111MODULE: 'auto', CGO_ENABLED: '1' });
  return join(folder, 'src');
}

/** Up to 2025, a script tests MapReduce. */
export function hasScript(src: string, lab: string): boolean {
  return lab === 'mapreduce' && !filesIn(join(src, 'mr')).includes('mr_test.go');
}

/** Returns the command for MapReduce's script, which builds its programs with the flags in its variable RACE. */
export function scriptCommand(src: string, flags: string): string {
  const copy = String.raw`tr -d '\r' < test-mr.sh | sed '/^#* *RACE=/d' > bench.sh`;
  return inside(join(src, 'main'), `${copy} && RACE=${flags} bash bench.sh`);
}

/** Compiles a package's tests to the program `tests`, and the programs that they start. */
export async function buildTests(src: string, lab: string, path: string, flags: string): Promise<void> {
  const [main, apps] = [join(src, 'main'), join(src, 'mrapps')];
  if (lab === 'mapreduce')
    for (const file of filesIn(apps).filter((name) => name.endsWith('.go')))
      await timed(inside(apps, `go build ${flags} -buildmode=plugin ${quoted(file)}`));
  // From 2026, the tests start each server as a process. Those of later labs may not compile yet.
  const name = (/([a-z]+)1?$/.exec(path)?.[1] ?? '').replace('lock', 'kvsrv');
  const programs = { mr: /^mr\w+\.go$/, shardkv: /^(?:kvsrv|shardgrp)1d\.go$/ }[name];
  for (const file of filesIn(main).filter((one) => programs?.test(one) ?? one === `${name}1d.go`))
    await timed(inside(main, `go build ${flags} ${quoted(file)}`));
  if (!hasScript(src, lab)) await timed(inside(path, `go test ${flags} -vet=off -c -o tests`));
}

/** Like {@link runToEnd}, in a copy of a folder that no other command sees. */
export async function runInCopy(
  folder: string,
  command: string,
  seconds: number,
): ReturnType<typeof runToEnd> {
  using copy = mkdtempDisposableSync(`${folder}-`);
  await timed(quoted('cp', '-Rp', `${folder}/.`, copy.path));
  return await runToEnd(inside(copy.path, command), seconds);
}

/** Runs a command, and ends the processes that it leaves behind. Returns the end of its output. */
export function runToEnd(command: string, seconds: number): Promise<{ isOk: boolean; output: string }> {
  // `timeout` starts a process group, whose id is its own.
  const limited = `timeout -s KILL ${seconds} bash -c ${quoted(command)} 2>&1 &`;
  const child = spawn('bash', ['-c', `${limited} trap "kill -KILL -- -$!" EXIT; wait $!`], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  let output = '';
  child.stdout.on('data', (chunk) => (output = (output + String(chunk)).slice(-MAX_OUTPUT)));
  return new Promise((resolve) => child.on('close', (status) => resolve({ isOk: status === 0, output })));
}
