// Finds the usual cache folder. This is separate from places.mjs so that the launcher loads as little as possible.
import { accessSync, chmodSync, constants, existsSync, mkdirSync, realpathSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** Reports whether `root` is a checkout, whose sources may change. An installed package has no lockfile. */
export function isCheckout(root) {
  return existsSync(join(root, 'package-lock.json'));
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
    return realpathSync(folder);
  }
  const own = join(root, '.lockstep', 'cache');
  return isCheckout(root) && isOurs(own) ? realpathSync(own) : undefined;
}

/**
 * Creates the folder if needed, and reports whether it's writable and no other user could have put programs in it.
 */
export function isOurs(folder) {
  try {
    const uid = process.getuid?.();
    // The cache may contain hidden tests, so keep it private. But root's children run as another user, who must read
    // it.
    mkdirSync(folder, { recursive: true, mode: uid === 0 ? 0o755 : 0o700 });
    accessSync(folder, constants.W_OK | constants.X_OK);
    if (!uid) return true;
    const { uid: owner, mode } = statSync(folder);
    // `mkdir` leaves an existing folder's mode alone, and a `chmod -R` that shares the clone opens the cache too.
    if (owner === uid && (mode & 0o077) !== 0) chmodSync(folder, 0o700);
    return owner === uid;
  } catch {
    return false;
  }
}
