import { randomUUID } from 'node:crypto';
import { link, mkdir, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { DiskError } from '@lockstep/api';
import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';

/*
 * Locks are files named `lock-1`, `lock-2` and so on. Each names the process that created it. The process that
 * created the highest-numbered lock owns the directory until it exits or releases the lock.
 *
 * To take a free directory, a process atomically creates the next lock, which fails if another process was faster. It
 * then checks that there is no higher lock, and removes the lower ones. The highest lock is never removed. So numbers
 * are never reused, and two processes can't both take over an abandoned lock.
 *
 * Process ids mean nothing in another container, where a lock would look abandoned. So the winner must also get a
 * kernel lock, if the system has one.
 */

const LOCK = /^lock-(\d{1,15})$/;
const CLAIM = /^claim-[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

interface Owner extends ProcessIdentity {
  /** Distinguishes the locks of one process. */
  readonly token: string;
}

/** The locks that this process holds. A lock file may still name this process after it has released the lock. */
const held = new Set<string>();

/** A lock on a directory. If the process is killed, the lock is freed without `release`. */
export interface DirectoryLock extends AsyncDisposable {
  release(): Promise<void>;
}

/** True for the files that locking leaves in a directory. */
export function isLockName(name: string): boolean {
  return LOCK.test(name) || CLAIM.test(name);
}

/**
 * Locks a directory for this process, creating it if necessary.
 *
 * @throws {@link DiskError} if another process, or another Host in this one, holds the lock.
 */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  const path = resolve(directory);
  await mkdir(path, { recursive: true });
  const owner: Owner = { ...(await describeOwnProcess()), token: randomUUID() };
  const claim = join(path, `claim-${owner.token}`);
  held.add(owner.token);
  try {
    for (;;) {
      const highest = await findFree(path);
      await writeFile(claim, JSON.stringify(owner));
      const mine = highest + 1;
      if (!(await makeLock(path, claim, mine))) continue;
      const locks = await listLocks(path);
      if (Math.max(...locks) > mine) continue;
      const kernelLock = await lockByKernel(path);
      const free = async (): Promise<void> => {
        if (typeof kernelLock === 'object') kernelLock.release();
        await release(join(path, `lock-${mine}`), owner);
      };
      if (kernelLock === 'taken') {
        await free();
        throw new DiskError(
          `${path} is in use by a process in another container: stop it first, or give each node its own ` +
            'directory',
        );
      }
      await removeOthers(path, mine);
      return { release: free, [Symbol.asyncDispose]: free };
    }
  } catch (error) {
    held.delete(owner.token);
    await rm(claim, { force: true });
    throw error;
  }
}

/** Empties the lock file, but keeps it so that its number isn't reused. */
async function release(lock: string, owner: Owner): Promise<void> {
  try {
    await writeFile(lock, '{}', { flag: 'r+' });
    await truncate(lock, 2);
  } catch (error) {
    // The directory was deleted, along with the lock file.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  } finally {
    held.delete(owner.token);
  }
}

/** Returns the number of the highest lock, or 0 if there is none. Throws if that lock is held. */
async function findFree(path: string): Promise<number> {
  const highest = Math.max(0, ...(await listLocks(path)));
  if (highest === 0) return 0;
  const owner = await readOwner(join(path, `lock-${highest}`));
  if (owner === undefined || !(await isHeld(owner))) return highest;
  throw new DiskError(
    `${path} is in use by process ${owner.pid}: stop it first, or give each node its own directory`,
  );
}

async function isHeld(owner: Owner): Promise<boolean> {
  if (held.has(owner.token)) return true;
  const own = await describeOwnProcess();
  const isOwn = owner.pid === own.pid && owner.startedAt === own.startedAt;
  return !isOwn && (await isRunning(owner));
}

/** Returns false if another process created this lock first, or removed the claim. */
async function makeLock(path: string, claim: string, number: number): Promise<boolean> {
  try {
    await link(claim, join(path, `lock-${number}`));
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST' || code === 'ENOENT') return false;
    throw error;
  }
}

async function listLocks(path: string): Promise<number[]> {
  return (await readdir(path)).flatMap((name) => {
    const number = LOCK.exec(name)?.[1];
    return number === undefined ? [] : [Number(number)];
  });
}

/** Returns undefined if the lock is gone, or a machine crash left it incomplete. */
async function readOwner(lock: string): Promise<Owner | undefined> {
  try {
    const owner = JSON.parse(await readFile(lock, 'utf8')) as Partial<Owner> | null;
    const { pid, startedAt, token } = owner ?? {};
    if (typeof pid !== 'number' || typeof startedAt !== 'string' || typeof token !== 'string')
      return undefined;
    return { pid, startedAt, token };
  } catch (error) {
    if (error instanceof SyntaxError || (error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Removes lower locks, and the claims of processes that were killed or lost the race. */
async function removeOthers(path: string, mine: number): Promise<void> {
  for (const name of await readdir(path)) {
    const number = LOCK.exec(name)?.[1];
    const isLower = number !== undefined && Number(number) < mine;
    const file = join(path, name);
    if (CLAIM.test(name) || (isLower && (await isOurLock(file)))) await rm(file, { force: true });
  }
}

/** A released lock is `{}`, and any other has an owner. An unreadable file stays, because it may be the user's. */
async function isOurLock(file: string): Promise<boolean> {
  const text = await readFile(file, 'utf8').catch(() => '');
  return text === '{}' || (await readOwner(file)) !== undefined;
}

/** The exit status of flock(1) when another process has the lock. */
const TAKEN = 1;

/** A lock that the kernel releases when this process exits, if not before. */
interface KernelLock {
  release(): void;
}

/**
 * Locks a folder with flock(2). The kernel releases the lock no matter how the process exits. The lock doesn't depend
 * on process ids, so it also works between containers.
 *
 * Node has no flock call. The flock(1) program locks a descriptor that we pass to it, and the lock outlives that
 * program.
 *
 * @returns undefined if the program is missing, or the file system doesn't support these locks.
 */
async function lockByKernel(folder: string): Promise<KernelLock | 'taken' | undefined> {
  const descriptor = openFolder(folder);
  if (descriptor === undefined) return undefined;
  const status = await new Promise<number | null>((settle) => {
    const child = spawn('flock', ['-x', '-n', '3'], { stdio: ['ignore', 'ignore', 'ignore', descriptor] });
    child.on('error', () => settle(null));
    child.on('exit', settle);
  });
  if (status === 0) return { release: () => closeSync(descriptor) };
  closeSync(descriptor);
  return status === TAKEN ? 'taken' : undefined;
}

/**
 * Returns a raw descriptor. A `FileHandle` would be closed by the garbage collector, which would release the lock.
 */
function openFolder(folder: string): number | undefined {
  try {
    return openSync(folder, 'r');
  } catch {
    // Windows can't open folders.
    return undefined;
  }
}

/** Identifies a process even if the system reuses its pid. */
interface ProcessIdentity {
  readonly pid: number;
  /** The start time as the system reports it, or empty if it doesn't. */
  readonly startedAt: string;
}

/** Returns the identity of this process. */
export async function describeOwnProcess(): Promise<ProcessIdentity> {
  return { pid: process.pid, startedAt: (await startOf(process.pid)) ?? '' };
}

/** True if this same process is still running. */
export async function isRunning({ pid, startedAt }: ProcessIdentity): Promise<boolean> {
  try {
    process.kill(pid, 0);
  } catch (error) {
    // We can't signal another user's process, but it exists.
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') return false;
  }
  return startedAt === '' || (await startOf(pid)) === startedAt;
}

/**
 * On Linux, returns the boot id and the start time in ticks. Undefined on other systems, or if the process is gone.
 */
async function startOf(pid: number): Promise<string | undefined> {
  try {
    const [boot, stat] = await Promise.all([
      readFile('/proc/sys/kernel/random/boot_id', 'utf8'),
      readFile(`/proc/${pid}/stat`, 'utf8'),
    ]);
    // The second field is the program's name in parentheses, and may contain anything. The start time is field 22.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state, start] = [fields[0], fields[19]];
    // A zombie has exited and is only waiting to be reaped.
    if (state === 'Z' || state === 'X') return `${boot.trim()} ended`;
    return start === undefined ? undefined : `${boot.trim()} ${start}`;
  } catch {
    return undefined;
  }
}
