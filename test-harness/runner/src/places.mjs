// Finds Lockstep's own files and its cache. It's plain JavaScript because the launcher uses it before anything is
// compiled.
import envPaths from 'env-paths';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { hasWildcard, isOurs, ownCache } from './own-cache.mjs';

export { isCheckout } from './own-cache.mjs';

/** Finds the root of the `lockstep` package that contains a folder. That is a checkout or an installed package. */
export function findRoot(from) {
  for (let folder = from; ; folder = dirname(folder)) {
    const manifest = join(folder, 'package.json');
    if (existsSync(manifest) && JSON.parse(readFileSync(manifest, 'utf8')).name === 'lockstep') return folder;
    if (dirname(folder) === folder) throw new Error(`${from} isn't inside a Lockstep package`);
  }
}

/**
 * Returns the folder in which built programs are cached. A writable checkout has its own. Otherwise it's in the
 * user's cache folder. `LOCKSTEP_CACHE` overrides both.
 */
export function cacheFolder(root) {
  const found = ownCache(root);
  if (found !== undefined) return found;
  // Installations differ, so each gets its own folder.
  const name = createHash('sha256').update(root).digest('hex').slice(0, 16);
  const uid = process.getuid?.();
  const folders = [
    // Root's children run as another user, who can't read root's home folder.
    ...(uid === 0 ? ['/var/cache/lockstep'] : []),
    envPaths('lockstep', { suffix: '' }).cache,
    join(tmpdir(), `lockstep-${uid ?? 'cache'}`),
  ];
  const usable = folders.map((folder) => join(folder, name)).find((one) => !hasWildcard(one) && isOurs(one));
  return usable === undefined ? join(root, '.lockstep', 'cache') : realpathSync(usable);
}
