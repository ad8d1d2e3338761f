import { accessSync, constants, existsSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { readCached, writeCached } from '../cache.ts';
import { hasWildcard } from '../own-cache.mjs';
import { cacheFolderHere, REPO_ROOT } from '../repo.ts';
import type { ChildOptions } from './child-process.ts';

/*
 * Caches V8's compiled code for a program, which saves a quarter of a run child's start-up time. A child sends the
 * compiled code before it loads any untrusted code.
 */

const STARTER = join(REPO_ROOT, 'test-harness/runner/src/process/start-program.cjs');

/** Returns the script and arguments that start a program with its code cache. */
export function startCompiled(program: string): Required<Pick<ChildOptions, 'script' | 'args' | 'reads'>> {
  if (!existsSync(STARTER) || hasWildcard(STARTER)) return { script: program, args: [], reads: [] };
  const compiled = fileFor(program);
  // V8 checks that the cache is from its own version, but not whether it's damaged.
  const files = readCached(compiled) !== undefined || isGone(compiled) ? [program, compiled] : [program];
  return { script: STARTER, args: files, reads: files };
}

/** Reports whether the child should send its compiled code: the cache is writable and doesn't have it yet. */
export function lacksCompiled(program: string, { script }: ChildOptions): boolean {
  if (script !== STARTER || existsSync(fileFor(program))) return false;
  try {
    accessSync(cacheFolderHere(), constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Saves compiled code that a child sent as Base64. */
export function cacheCompiled(program: string, data: string): void {
  writeCached(fileFor(program), Buffer.from(data, 'base64'));
}

/** Deletes an unusable cache file, so that a new one can be saved. */
function isGone(file: string): boolean {
  try {
    rmSync(file, { force: true });
    return true;
  } catch {
    return false;
  }
}

/** Each Node version has its own cache file. The program's name already includes a content hash. */
function fileFor(program: string): string {
  return join(cacheFolderHere(), `${basename(program, '.cjs')}-${process.version}-${process.arch}.compiled`);
}
