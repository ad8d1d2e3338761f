import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { replaceFile } from '../bundle/kept-output.mjs';
import { cacheFolderHere, REPO_ROOT } from '../repo.ts';
import type { ChildOptions } from './child-process.ts';

/*
 * Caches V8's compiled code for a program, which saves a quarter of a run child's start-up time. A child sends the
 * compiled code before it loads any untrusted code.
 */

const STARTER = join(REPO_ROOT, 'test-harness/runner/src/process/start-program.cjs');

/** The length of the digest at the start of a cache file. */
const DIGEST_BYTES = 32;

/** Returns the script and arguments that start a program with its code cache. */
export function startCompiled(program: string): Required<Pick<ChildOptions, 'script' | 'args' | 'reads'>> {
  if (!existsSync(STARTER)) return { script: program, args: [], reads: [] };
  const compiled = fileFor(program);
  const files = isWhole(compiled) || isGone(compiled) ? [program, compiled] : [program];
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
export function keepCompiled(program: string, data: string): void {
  try {
    const compiled = Buffer.from(data, 'base64');
    replaceFile(fileFor(program), Buffer.concat([digestOf(compiled), compiled]));
  } catch {
    // The next child will just compile the program again.
  }
}

/** V8 checks that the cache is from its own version, but not whether it's corrupted. */
function isWhole(file: string): boolean {
  try {
    const kept = readFileSync(file);
    return digestOf(kept.subarray(DIGEST_BYTES)).equals(kept.subarray(0, DIGEST_BYTES));
  } catch {
    return false;
  }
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

function digestOf(bytes: Uint8Array): Buffer {
  return createHash('sha256').update(bytes).digest();
}

/** Each Node version has its own cache file. The program's name already includes a content hash. */
function fileFor(program: string): string {
  return join(cacheFolderHere(), `${basename(program, '.cjs')}-${process.version}-${process.arch}.compiled`);
}
