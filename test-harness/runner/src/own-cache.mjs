// Finds the usual cache folder. This is separate from places.mjs so that the launcher loads as little as possible.
import {
  accessSync,
  chmodSync,
  chownSync,
  constants,
  existsSync,
  mkdirSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** The group of root's children. No account has it, unlike "nogroup". Debian and systemd leave this id unused. */
export const CHILD_GROUP = 65529;

/** The bit of a folder that all users share, such as /tmp. */
const STICKY = 0o1000;

/** Reports whether `root` is a checkout, whose sources may change. An installed package has no lockfile. */
export function isCheckout(root) {
  return existsSync(join(root, 'package-lock.json'));
}

/** Node reads a `*` as a wildcard, so a child that may read such a path may read its neighbors too. */
export function hasWildcard(path) {
  return path.includes('*');
}

/**
 * Returns `LOCKSTEP_CACHE` if it's set, or else the checkout's cache folder if that is writable. It's a real path,
 * because children start in another folder, and Node's permissions refuse a script behind a link.
 */
export function ownCache(root) {
  const named = process.env['LOCKSTEP_CACHE'];
  if (named) {
    const folder = named.replace(/^~(?=$|[\\/])/, () => homedir());
    mkdirSync(folder, { recursive: true });
    // A folder that others own or share can't be closed, so we use a part of it. A read-only one gains no files.
    return realpathSync([folder, join(folder, `lockstep-${process.getuid?.()}`)].find(isOurs) ?? folder);
  }
  const own = join(root, '.lockstep', 'cache');
  return isCheckout(root) && !hasWildcard(root) && isOurs(own) ? realpathSync(own) : undefined;
}

/**
 * Creates the folder if needed, and reports whether it's writable and no other user could have put programs in it.
 * It becomes private, because a cache holds hidden tests and students' code.
 */
export function isOurs(folder) {
  try {
    const uid = process.getuid?.();
    // Root's children must pass through the folders above.
    mkdirSync(folder, { recursive: true, mode: uid === 0 ? 0o755 : 0o700 });
    accessSync(folder, constants.W_OK | constants.X_OK);
    if (uid === undefined) return true;
    const { uid: owner, mode } = statSync(folder);
    if ((mode & STICKY) !== 0 || (owner !== uid && uid !== 0)) return false;
    // `mkdir` leaves an existing folder's mode alone, and a `chmod -R` that shares the clone opens the cache too.
    keepForChildren(folder);
    return true;
  } catch {
    return false;
  }
}

/** Closes a folder to all but its owner. Root's children run as another user, so their group may read it too. */
export function keepForChildren(folder) {
  const wanted = process.getuid?.() === 0 && giveToChildren(folder) ? 0o750 : 0o700;
  if ((statSync(folder).mode & 0o777) !== wanted) chmodSync(folder, wanted);
}

function giveToChildren(folder) {
  try {
    if (statSync(folder).gid !== CHILD_GROUP) chownSync(folder, -1, CHILD_GROUP);
    return true;
  } catch {
    // A container may have only root's ids. Children can't become another user there either.
    return false;
  }
}
