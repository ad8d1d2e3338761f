/* Writes the cache of build outputs that kept-output.mjs reads. */
import { isTemporaryName, writeFolder, writeWhole } from '@lockstep/files';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describeInputs, type Index } from './kept-output.mjs';

const DAY_MS = 24 * 3_600_000;
/** Another process may still be using an outdated output, but not a day later. */
const KEEP_SUPERSEDED_MS = DAY_MS;
/** Outputs that go unused for this long are deleted. */
const KEEP_MS = 30 * DAY_MS;

/** An output's name ends with a hash of its settings and a hash of its content. */
const OUTPUT = /-[0-9a-f]{16}-[0-9a-f]{16}$/;

/** A finished build. */
export interface Made {
  /** The files that were read. The output may depend only on these and on the index's name. */
  readonly inputs: readonly string[];
  /** The name of the output file or folder, next to the index. */
  readonly output: string;
  /** The time before the first file was read. */
  readonly began: number;
}

/** Writes an output that has several files. Its name has a hash of them, so an existing folder is as good. */
export function writeOutputFolder(path: string, files: readonly (readonly [string, string])[]): void {
  try {
    writeFolder(
      path,
      (folder) => {
        for (const [name, text] of files) writeWhole(join(folder, name), text, { isScratch: true });
      },
      { isScratch: true },
    );
  } catch (error) {
    if (!existsSync(path)) throw error;
  }
}

/** Writes the index for a finished output, and removes outdated outputs. */
export function cacheOutput(root: string, indexFile: string, { inputs, output, began }: Made): void {
  const described = describeInputs(root, inputs, began);
  if (described === undefined) return;
  writeWhole(indexFile, JSON.stringify({ ...described, output }), { isScratch: true });
  sweep(indexFile, output);
}

/** Replaces an index whose stamp is outdated. */
export function renewIndex(indexFile: string, index: Index): void {
  try {
    writeWhole(indexFile, JSON.stringify(index), { isScratch: true });
  } catch {
    // The cache may be read-only. The inputs are then read again next time.
  }
}

/** Removes outputs that are outdated or long unused. */
function sweep(indexFile: string, keep: string): void {
  const folder = dirname(indexFile);
  const prefix = `${basename(indexFile, '.json')}-`;
  for (const item of readdirSync(folder, { withFileTypes: true })) {
    const isOutput = !item.isDirectory() || OUTPUT.test(item.name) || isTemporaryName(item.name);
    if (item.name === keep || !isOutput) continue;
    const isSuperseded = item.name.startsWith(prefix);
    const path = join(folder, item.name);
    const age = Date.now() - (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Infinity);
    if (age > (isSuperseded ? KEEP_SUPERSEDED_MS : KEEP_MS)) rmSync(path, { recursive: true, force: true });
  }
}
