import { msg } from '@lockstep/sentences';
import { createReadStream, existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { isTemporaryName, writeStreamWhole } from '@lockstep/files';
import { isLockName } from '@lockstep/host';
import { lockFolder, removeUnfinished } from '../folder-lock.ts';
import { ClusterRefused, type BackupKind } from '../messages.ts';
import { UNFINISHED_PART } from '../migrations/unfinished-first-part.ts';
import { checkBackup } from './file.ts';
import { BOOTSTRAP_FILE, allowBootstrap } from './bootstrap.ts';
import type { BackupHeader } from './header.ts';
import { isWhole, partFile, type Parts } from './parts.ts';

/**
 * Prepares a new folder, so that a cluster started there begins with the backup's data.
 *
 * @throws {@link ClusterRefused} if the backup is damaged or the folder isn't empty.
 */
export async function restoreBackup(file: string, data: string): Promise<BackupHeader> {
  const given = await checkBackup(file);
  if (!isWhole(given.header))
    throw new ClusterRefused(msg`${file} is an incremental backup: use the folder that it came from.`);
  // Check first, so that a folder with other files gets no lock and keeps its permissions.
  if (existsSync(data)) await demandNoData(data);
  await using _lock = await lockFolder(data);
  await demandNoData(data);
  allowBootstrap(data);
  await removeUnfinished(data);
  return await copyBackup(file, data);
}

/** Accepts an empty folder, and what an interrupted restore has left. */
async function demandNoData(data: string): Promise<void> {
  const isLeftover = (name: string): boolean =>
    isTemporaryName(name) || isLockName(name) || name === BOOTSTRAP_FILE || name === UNFINISHED_PART;
  if (!(await readdir(data)).every(isLeftover))
    throw new ClusterRefused(msg`${data} is not empty: choose another folder with --data.`);
}

async function copyBackup(file: string, data: string): Promise<BackupHeader> {
  const target = partFile(data, 1);
  await writeStreamWhole(target, createReadStream(file), { isPrivate: true });
  try {
    // Verify the copy, since that is what the servers will read.
    return (await checkBackup(target)).header;
  } catch (error) {
    await rm(target);
    throw error;
  }
}

/** The backup that a folder was restored from. */
export interface RestoredBackup {
  /** The backup files in order. Empty if the folder wasn't restored. */
  readonly files: readonly string[];
  /** Identifies the first backup. The id is the same in every folder that the backup is restored to. */
  readonly id: string | undefined;
  /** The names of the groups in the backup. */
  readonly groups: readonly string[];
  /** The header of the last file. */
  readonly last: BackupHeader | undefined;
}

/**
 * Checks the backups that a folder was restored from, if any.
 *
 * @throws {@link ClusterRefused} if they come from a different system.
 */
export function checkRestored(
  folder: string,
  { files, first, last }: Parts,
  kind: BackupKind,
): RestoredBackup {
  const groups = last?.groups.map(({ group }) => group) ?? [];
  const id = first === undefined ? undefined : `${first.history} ${first.taken}`;
  if (last === undefined || describe(last.kind) === describe(kind)) return { files, id, groups, last };
  throw new ClusterRefused(
    msg`The backup in ${folder} was written by ${describe(last.kind)}; it can't be read by
      ${describe(kind)}. Start it with the same lab and --impl, and for shardkv the same --groups, --servers
      and node names.`,
  );
}

/** A backup depends only on the service, so it can be restored on any replicated log. */
function describe({ system, servers, code }: BackupKind): string {
  if (system === 'raft') return 'a bare log';
  const which = code[system] === 'reference' ? 'the reference' : 'your own code';
  return `${system} (${which}${servers === undefined ? '' : `, on ${servers.join(' ')}`})`;
}
