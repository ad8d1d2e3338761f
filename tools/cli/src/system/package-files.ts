/* The files that make up Lockstep's package, in a checkout or in an installation. */
import { isTemporaryName } from '@lockstep/files';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { localize, type Io } from '../terminal/io.ts';
import type { Manifest } from './manifest.ts';

/** The fields of Lockstep's package.json that packing needs. */
export interface RootManifest extends Manifest {
  readonly exports?: Readonly<Record<string, string>>;
  readonly version: string;
  readonly files: readonly string[];
}

/** Reads Lockstep's package.json. */
export function manifestOf(root: string): RootManifest {
  return JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as RootManifest;
}

/** Expands the `files` list of package.json, so that a checkout and an installed package give the same result. */
export function packageFiles(root: string, patterns: readonly string[]): string[] {
  const wanted = patterns.map((pattern) => {
    const text = pattern
      .replace(/\/\*\*$/, '')
      .replaceAll('.', '\\.')
      .replaceAll('*', '[^/]*');
    return new RegExp(`^${text}(/|$)`);
  });
  const tops = new Set(patterns.map((pattern) => pattern.split('/')[0] ?? ''));
  const found = readdirSync(root, { withFileTypes: true })
    .filter(({ name }) => tops.has(name))
    .flatMap((top) => (top.isFile() ? top.name : filesBelow(root, top.name)));
  const always = readdirSync(root).filter((name) => name === 'LICENSE');
  return [...found.filter((path) => wanted.some((pattern) => pattern.test(path))), ...always].sort();
}

function filesBelow(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((item) => {
    const path = `${folder}/${item.name}`;
    if (item.isDirectory()) return item.name === 'node_modules' ? [] : filesBelow(root, path);
    // Another command may be building the programs right now.
    return item.isFile() && !isTemporaryName(item.name) ? [path] : [];
  });
}

/** A checkout has no prebuilt programs, so build them now. */
export function makePrograms(io: Io): void {
  io.err(`lockstep: ${localize(io, 'building the programs for the package')}`);
  const script = join(REPO_ROOT, 'tools/editions/src/prepare.ts');
  const { status, stderr } = spawnSync(process.execPath, ['--import', 'tsx', script], {
    cwd: REPO_ROOT,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  if (status !== 0) throw new Error(`can't build the programs: ${stderr}`);
}
