/** Checks the types of the packages whose folders are the arguments, or else of the whole workspace. */
import { writeWhole } from '@lockstep/files';
import { Command } from 'commander';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const ROOT = join(import.meta.dirname, '../../..');
const CACHE = join(ROOT, 'node_modules/.cache/tsc');
const TSC = join(ROOT, 'node_modules/typescript-native/bin/tsc');

/** Code for Node, code for browsers and starters see different globals, so each has its own configuration. */
function configurationsOf(folder: string | undefined): string[] {
  if (folder === undefined) {
    const pages = readdirSync(join(ROOT, 'tools')).map((name) => `tools/${name}/tsconfig.json`);
    return ['tsconfig.json', ...pages.filter(exists), 'tsconfig.student.json'];
  }
  return [
    narrowed('tsconfig.json', folder),
    ...[`${folder}/tsconfig.json`].filter(exists),
    ...[`${folder}/starter`].filter(exists).map((starter) => narrowed('tsconfig.student.json', starter)),
  ];
}

function exists(path: string): boolean {
  return existsSync(join(ROOT, path));
}

/** Writes a configuration with the settings of another, for one folder only. */
function narrowed(configuration: string, folder: string): string {
  const path = cached(`${folder}.json`);
  writeWhole(path, JSON.stringify({ extends: join(ROOT, configuration), include: [join(ROOT, folder)] }), {
    isScratch: true,
  });
  return path;
}

function cached(path: string): string {
  return join(CACHE, path.replace(CACHE, '').replace(/[/\\]/g, '-'));
}

function check(configuration: string): boolean {
  const incremental = ['--incremental', '--tsBuildInfoFile', cached(`${configuration}.tsbuildinfo`)];
  const options = ['--noEmit', '--noImplicitOverride', '--pretty', 'false', '--checkers', '1'];
  const args = [TSC, ...options, ...incremental, '-p', configuration];
  // The compiler believes PWD. If a link leads to the clone, it would load our packages twice, by both paths.
  const env = { ...process.env, PWD: ROOT };
  return spawnSync(process.execPath, args, { cwd: ROOT, env, stdio: 'inherit' }).status === 0;
}

mkdirSync(CACHE, { recursive: true });
const folders = new Command('typecheck').argument('[folders...]').parse().args;
const configurations = folders.length === 0 ? configurationsOf(undefined) : folders.flatMap(configurationsOf);
process.exitCode = configurations.every(check) ? 0 : 1;
