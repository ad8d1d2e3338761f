/*
 * Failures and build errors name a file relative to its submission, as in `raft.ts:12`. That name is the same on every
 * machine, so files and grades store it. The terminal prints a path instead, which an editor can open.
 */
import { mapText, type Text } from '@lockstep/sentences';
import { isIgnored } from '@lockstep/test-harness/load';
import type { Failure } from '@lockstep/test-harness/trace';
import { existsSync, readdirSync, type Dirent } from 'node:fs';
import { dirname, extname, join, resolve } from 'node:path';
import { shortPath } from '../terminal/shell.ts';
import { withModule } from './own-work.ts';

/** Matches the file in a compiler's `a.ts:1: …`, and in the stack frames `at a.ts:1` and `at f (a.ts:1)`. */
const CITED_FILE = /(^[ \t]*(?:at )?|\()([^():\n]{1,300}\.\w+)(?=:\d)/gm;

/** Lists the folders of the user's code in a run: the implementation, its lower layers, and extra tests. */
export function codeFolders({
  source,
  layers,
  suites,
}: Pick<Failure, 'source' | 'layers' | 'suites'>): string[] {
  const own = source.kind === 'folder' ? [withModule(source.path ?? '.')] : [];
  const below = Object.values(layers).flatMap(({ path }) => path ?? []);
  return [...own, ...below, ...suites.map((file) => dirname(file))];
}

/**
 * Returns the absolute path of a cited file, from the first folder that has it. Code from an archive or a reference has
 * no such path.
 */
export function findCitedFile(name: string, folders: readonly string[]): string | undefined {
  for (const folder of folders) {
    const path = findIn(resolve(folder), name);
    if (path !== undefined) return path;
  }
  return undefined;
}

/** A file's name leaves out the folders that only wrap all the code, such as the `src` of a Go repository. */
function findIn(folder: string, name: string): string | undefined {
  const path = resolve(folder, name);
  if (existsSync(path)) return path;
  const entries = entriesOf(folder);
  if (entries.some((entry) => entry.isFile() && extname(entry.name) === extname(name))) return undefined;
  const inner = entries.filter((entry) => entry.isDirectory()).map((entry) => join(folder, entry.name));
  return findCitedFile(name, inner);
}

/** The path may be an archive, or may no longer exist. */
function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !isIgnored(name));
  } catch {
    return [];
  }
}

/** Rewrites a place, a stack or a compiler's errors, so that their files open from the current folder. */
export function withPaths(text: string, folders: readonly string[]): string {
  return text.replaceAll(CITED_FILE, (whole, before: string, name: string) => {
    const path = findCitedFile(name, folders);
    return path === undefined ? whole : before + shortPath(path);
  });
}

/** Like {@link withPaths}, for a message that is yet to be translated. */
export function messageWithPaths(text: Text, folders: readonly string[]): Text {
  return mapText(text, (part) => withPaths(part, folders));
}
