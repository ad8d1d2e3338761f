/*
 * Finds the files that a lab's verdicts depend on. Lockstep bundles the code itself, so vitest sees no imports.
 */
import { findLayer } from '@lockstep/runs';
import { isIgnored } from '@lockstep/test-harness/load';
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { layerFolders } from '../code/layers.ts';
import { UsageError } from '../terminal/exit.ts';
import { loadLab, type Target } from './target.ts';

/** The files that a solution or its own tests may import. vitest follows a unit test's imports itself. */
const SOURCE = /(?<!\.test)\.(ts|mts|json)$/i;
const SOURCE_GLOB = '**/!(*.test).{ts,mts,json}';

/** Git quotes and escapes a path that isn't ASCII, and vitest doesn't undo that. Any such path may be a source. */
const QUOTED_BY_GIT = '**/*.{ts,mts,json}\\"';

/** Lists the work folder and its lower layers: the student's own folders or archives, and in a clone our libraries. */
export async function sourceRoots(target: Target): Promise<string[]> {
  try {
    const { labs, lab } = await loadLab(target);
    const own = layerFolders(labs, lab, { impl: target.folder, with: target.with });
    const layers = lab.layers.map((id) => findLayer(labs, id));
    const entries = layers.flatMap(({ reference, libraries }) => [reference, ...Object.values(libraries)]);
    const ours = entries.filter((entry) => existsSync(entry)).map((entry) => dirname(entry));
    // Git names a file by its real path.
    return [...new Set([target.folder, ...[...own, ...ours].map((path) => realpathSync(path))])];
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    // The tests report this error when they run.
    return [target.folder];
  }
}

/** Lists the sources in one of {@link sourceRoots}. */
export function sourcesIn(root: string): string[] {
  if (!statSync(root).isDirectory()) return [root];
  const entries = readdirSync(root, { withFileTypes: true }).filter(({ name }) => !isIgnored(name));
  return entries.flatMap((entry) => {
    const path = join(root, entry.name);
    if (entry.isDirectory()) return sourcesIn(path);
    return SOURCE.test(entry.name) ? [path] : [];
  });
}

/** True if a path names a source in one of the roots. The file needn't exist. */
export function isSource(roots: readonly string[], path: string): boolean {
  return roots.some((root) => {
    const inner = relative(root, path);
    // `isIgnored` also rejects "..".
    return inner === '' || (SOURCE.test(inner) && !isAbsolute(inner) && !inner.split(sep).some(isIgnored));
  });
}

/** Returns globs for the sources in the roots, including files that are new or deleted. */
export function sourceGlobs(roots: readonly string[]): string[] {
  return [...roots.map(literalGlob).flatMap((root) => [root, `${root}/${SOURCE_GLOB}`]), QUOTED_BY_GIT];
}

/** Returns a glob that matches only this path. */
export function literalGlob(path: string): string {
  return slashed(path).replaceAll(/[*?[\]{}()!+@|^$"]/g, '\\$&');
}

/** Writes a path as vitest does: absolute, and with `/` on Windows too. */
export function slashed(path: string): string {
  return resolve(path).split(sep).join('/');
}
