// @ts-check
// Takes snapshots of a folder. It's plain JavaScript, because inject-fault.mjs loads it. See snapshot.d.mts.
import { createHash, randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';

/** @typedef {import('./snapshot.d.mts').Entry} Entry */

/** @param {string} folder @param {string} below @returns {Entry[]} */
function list(folder, below = '') {
  const names = fs.readdirSync(join(folder, below)).sort();
  return names.flatMap((name) => {
    const path = join(below, name);
    const { mode, ino, size, mtimeMs } = fs.lstatSync(join(folder, path));
    const isFolder = (mode & fs.constants.S_IFMT) === fs.constants.S_IFDIR;
    return [{ path, mode, ino, size, mtimeMs }, ...(isFolder ? list(folder, path) : [])];
  });
}

/** @param {string} path @param {number} mode */
function contentsOf(path, mode) {
  const type = mode & fs.constants.S_IFMT;
  if (type === fs.constants.S_IFLNK) return fs.readlinkSync(path, 'buffer');
  return type === fs.constants.S_IFREG ? fs.readFileSync(path) : undefined;
}

/** @type {typeof import('./snapshot.d.mts').keepContents} */
export function keepContents(contents, store) {
  const hash = createHash('sha1').update(contents).digest('hex');
  const file = join(store, hash);
  if (fs.existsSync(file)) return hash;
  // Another process may need the same contents right now.
  const draft = join(store, randomUUID());
  fs.writeFileSync(draft, contents);
  fs.renameSync(draft, file);
  return hash;
}

/** @type {typeof import('./snapshot.d.mts').takeSnapshot} */
export function takeSnapshot(folder, store) {
  // Other processes and threads go on writing. If two listings agree, the folder looked like this between them.
  for (;;) {
    try {
      const entries = list(folder);
      const snapshot = entries.map((entry) => {
        const contents = contentsOf(join(folder, entry.path), entry.mode);
        return contents === undefined ? entry : { ...entry, hash: keepContents(contents, store) };
      });
      if (isDeepStrictEqual(list(folder), entries)) return snapshot;
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ENOENT' || !fs.existsSync(folder))
        throw error;
    }
  }
}
