import { msg, textOfError, type Text } from '@lockstep/sentences';
import { randomInt, randomUUID } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { GradingError } from '../../formats/grading-error.ts';

/*
 * Only one grading at a time may update a results folder. To take the lock, a process creates a file with a unique
 * name and then lists the folder. If the folder has no file from another live process, the process holds the lock.
 * Otherwise it deletes its file and retries. Names are never reused, so cleaning up after a dead process can't delete
 * the file of the next lock holder. A library that gives all holders one name, such as proper-lockfile, can.
 */

const LOCK_NAME = /^\.lock-(?<pid>\d+)-[0-9a-f]{8}-(?<host>.*)$/;
const HOST = hostname().replace(/[^\w.-]/g, '_');

const HEARTBEAT_MS = 5000;
/** A process that is suspended or on another machine loses the lock after this long without a heartbeat. */
const STALE_MS = 60_000;
const RETRY_MS = { least: 50, most: 250 };

/** The lock files that this process holds. Any other file with our pid is left over from an earlier process. */
const held = new Set<string>();

/** The exclusive right to update a results folder. */
export interface FolderLock {
  /** Throws {@link GradingError} if another grading has taken the lock over. */
  assertHeld(): void;
  release(): void;
}

/** Options for {@link lockFolder}. */
export interface LockOptions {
  readonly signal?: AbortSignal | undefined;
  /** Called once, with a message for the user, if another grading holds the lock. */
  readonly onWait?: ((message: Text) => void) | undefined;
}

/** Waits for the folder's lock. Returns `undefined` if the signal aborts the wait. */
export async function lockFolder(
  folder: string,
  { signal, onWait }: LockOptions = {},
): Promise<FolderLock | undefined> {
  const isNewFolder = !existsSync(folder);
  for (let attempt = 1; ; attempt++) {
    const name = `.lock-${process.pid}-${randomUUID().slice(0, 8)}-${HOST}`;
    create(folder, name);
    const holder = otherHolder(folder, name);
    if (holder === undefined) return hold(folder, name, isNewFolder);
    rmSync(join(folder, name), { force: true });
    if (signal?.aborted === true) return undefined;
    // The first attempt may have failed only because another process tried at the same time.
    if (attempt === 2)
      onWait?.(msg`Waiting for another grading (${holder}) that is writing to the same folder.`);
    await sleep(randomInt(RETRY_MS.least, RETRY_MS.most));
  }
}

function create(folder: string, name: string): void {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    // oxlint-disable-next-line house/whole-writes -- only the name and the time of a lock file count
    writeFileSync(join(folder, name), '\n', { mode: 0o600 });
  } catch (error) {
    throw unwritable(folder, error);
  }
}

function unwritable(folder: string, error: unknown): GradingError {
  return new GradingError(msg`The results cannot be written to ${folder}: ${textOfError(error)}`);
}

/** Describes another live process that holds or wants the lock. Deletes the files of dead processes. */
function otherHolder(folder: string, own: string): Text | undefined {
  const modified = (name: string): number =>
    statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  // Both times come from the file system, whose clock may differ from ours on a network drive.
  const now = modified(own);
  for (const name of readdirSync(folder)) {
    const { pid, host } = LOCK_NAME.exec(name)?.groups ?? {};
    if (name === own || pid === undefined || host === undefined) continue;
    const hasEnded = host === HOST && !mayHold(Number(pid), join(realpathSync(folder), name));
    if (!hasEnded && now - modified(name) <= STALE_MS) return msg`process ${pid} on ${host}`;
    rmSync(join(folder, name), { force: true });
  }
  return undefined;
}

function mayHold(pid: number, file: string): boolean {
  if (pid === process.pid) return held.has(file);
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // The process belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function hold(folder: string, name: string, isNewFolder: boolean): FolderLock {
  const file = join(realpathSync(folder), name);
  held.add(file);
  const renew = (): NodeJS.ErrnoException | undefined => {
    try {
      // `r+` doesn't recreate a file that another grading has deleted.
      // oxlint-disable-next-line house/whole-writes -- only the name and the time of a lock file count
      writeFileSync(file, '\n', { flag: 'r+' });
      return undefined;
    } catch (error) {
      return error as NodeJS.ErrnoException;
    }
  };
  const heartbeat = setInterval(renew, HEARTBEAT_MS).unref();
  return {
    assertHeld() {
      const error = renew();
      if (error === undefined) return;
      if (error.code !== 'ENOENT') throw unwritable(folder, error);
      throw new GradingError(
        msg`Another grading took over ${folder} while this one was paused, so these results weren't saved.
            Run the command again; it reuses the finished runs.`,
      );
    },
    release() {
      clearInterval(heartbeat);
      held.delete(file);
      rmSync(file, { force: true });
      if (isNewFolder) removeIfEmpty(folder);
    },
  };
}

function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // The folder isn't empty, so keep it.
  }
}
