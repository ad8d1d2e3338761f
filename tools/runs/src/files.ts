import { createHash } from 'node:crypto';
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Writes a file atomically, creating its folders. Readers see either the old or the new contents. */
export function writeWhole(path: string, contents: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  ignoreInGit(path);
  const temporary = `${path}.${process.pid}.part`;
  try {
    writeFileSync(temporary, contents);
    renameSync(temporary, path);
  } catch (error) {
    // The next attempt has another process id, and would leave this file on a disk that may be full.
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** If a path is in a folder `.lockstep`, gives that folder a `.gitignore`, unless it has one. */
export function ignoreInGit(path: string): void {
  const [folder] = /^(?:.*[\\/])?\.lockstep(?=[\\/])/.exec(path) ?? [];
  if (folder === undefined) return;
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, '.gitignore'), '*\n', { flag: 'wx' });
  } catch {
    // If the folder can't be written, the caller's own write reports that.
  }
}

/** Formats JSON with indentation and a final newline. */
export function toJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/**
 * Turns a name into a folder name that is valid on every system. If the name has to change, a short hash keeps it
 * unique.
 */
export function safeFolderName(name: string): string {
  const safe = name.replace(/[^A-Za-z0-9_-]+/g, '-').replace(/^-+|-+$/g, '');
  if (safe === name) return safe;
  const digits = createHash('sha256').update(name).digest('hex').slice(0, 8);
  return `${safe === '' ? 'submission' : safe}-${digits}`;
}

/** Sorts rows, submissions or students by name. */
export function byName(one: { readonly name: string }, other: { readonly name: string }): number {
  return one.name < other.name ? -1 : one.name > other.name ? 1 : 0;
}
