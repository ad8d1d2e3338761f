import { randomUUID } from 'node:crypto';
import { link, mkdir, readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { DiskError } from '@lockstep/api';
import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';

/*
 * Locks are files `lock-1`, `lock-2`, …, each naming the process that made it. The directory belongs to the maker of
 * the highest one, as long as that process runs and has not released it. A process that finds it free makes the next
 * higher one, complete, in one step that fails if another process was faster; then looks again whether there is a still
 * higher one; and only then removes the lower ones. The highest lock is never removed, so numbers never come back, and
 * two who find the same lock abandoned can't both be its heirs.
 *
 * Process ids mean nothing in another container, where a lock would be taken for abandoned. So the winner also has to
 * get the lock that the kernel keeps, where there is one.
 */

const LOCK = /^lock-(\d{1,15})$/;
const CLAIM = 'claim-';

interface Owner extends ProcessIdentity {
  /** Tells the locks of one process apart. */
  readonly token: string;
}

/** Locks that this process holds: it runs, but may have released a lock that names it. */
const held = new Set<string>();

/** Says that a directory is in use; `release` makes it free again. A killed process need not. */
export interface DirectoryLock {
  release(): Promise<void>;
}

/**
 * Takes a directory for this process, and makes it if need be.
 *
 * @throws {@link DiskError} when another process, or another Host of this one, has it.
 */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  const path = resolve(directory);
  await mkdir(path, { recursive: true });
  const owner: Owner = { ...(await describeOwnProcess()), token: randomUUID() };
  const claim = join(path, CLAIM + owner.token);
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
      return { release: free };
    }
  } catch (error) {
    held.delete(owner.token);
    await rm(claim, { force: true });
    throw error;
  }
}

/** The lock stays, for its number, but names no process. */
async function release(lock: string, owner: Owner): Promise<void> {
  try {
    await writeFile(lock, '{}', { flag: 'r+' });
    await truncate(lock, 2);
  } catch (error) {
    // The directory was deleted, and the lock with it.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  } finally {
    held.delete(owner.token);
  }
}

/** The number of the highest lock, if it is free; 0 when there is none. */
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

/** False when another process has made this lock already, or has removed the claim as abandoned. */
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

/** Undefined for a lock that is gone, or that a crash of the machine has left incomplete. */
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

/** Lower locks, and claims: of those who were killed while they made them, or who will find that they were too late. */
async function removeOthers(path: string, mine: number): Promise<void> {
  for (const name of await readdir(path)) {
    const number = LOCK.exec(name)?.[1];
    const isLower = number !== undefined && Number(number) < mine;
    if (isLower || name.startsWith(CLAIM)) await rm(join(path, name), { force: true });
  }
}

/** The exit status of flock(1) when another process has the lock. */
const TAKEN = 1;

/** A lock that the kernel drops at the latest when this process ends. */
interface KernelLock {
  release(): void;
}

/**
 * Locks a folder by flock(2). Its locks are the kernel's: they end with their process, whatever end that is, and do not
 * go by process ids, so they also hold between containers.
 *
 * Node has no call for it. The program flock(1) locks an open file that it is handed, and the lock stays with the file
 * when the program has ended.
 *
 * @returns undefined where there is no such program, or the file system knows no such locks.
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

/** A bare descriptor: a `FileHandle` would be closed, and the lock lost, once no variable leads to it. */
function openFolder(folder: string): number | undefined {
  try {
    return openSync(folder, 'r');
  } catch {
    // Windows opens no folders.
    return undefined;
  }
}

/** A process, told apart from a later one that the system gave the same number. */
interface ProcessIdentity {
  readonly pid: number;
  /** When it started, in the words of the system; empty where the system does not say. */
  readonly startedAt: string;
}

/** This process. */
export async function describeOwnProcess(): Promise<ProcessIdentity> {
  return { pid: process.pid, startedAt: (await startOf(process.pid)) ?? '' };
}

/** True if this very process still runs. */
export async function isRunning({ pid, startedAt }: ProcessIdentity): Promise<boolean> {
  try {
    process.kill(pid, 0);
  } catch (error) {
    // A process of another user may not be signalled, but is there.
    if ((error as NodeJS.ErrnoException).code !== 'EPERM') return false;
  }
  return startedAt === '' || (await startOf(pid)) === startedAt;
}

/** On Linux the boot's id and the process's start in ticks since then; undefined elsewhere, or when it is gone. */
async function startOf(pid: number): Promise<string | undefined> {
  try {
    const [boot, stat] = await Promise.all([
      readFile('/proc/sys/kernel/random/boot_id', 'utf8'),
      readFile(`/proc/${pid}/stat`, 'utf8'),
    ]);
    // The second field is the program's name in brackets, which may hold anything; the start is the 22nd field.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state, start] = [fields[0], fields[19]];
    // A zombie has ended, and waits only for its parent to take notice.
    if (state === 'Z' || state === 'X') return `${boot.trim()} ended`;
    return start === undefined ? undefined : `${boot.trim()} ${start}`;
  } catch {
    return undefined;
  }
}
