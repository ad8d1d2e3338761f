import { constants } from 'node:fs';
import { copyFile, mkdir, readdir } from 'node:fs/promises';
import { ClusterRefused, type BackupKind } from '../messages.ts';
import { checkBackup, keepFile, type BackupHeader } from './file.ts';
import { findParts, isWhole, partFile } from './parts.ts';

/**
 * Prepares a new folder so that a cluster which is started there begins with a backup.
 *
 * @throws {@link ClusterRefused} when the backup is damaged, or the folder has something in it.
 */
export async function restoreBackup(file: string, data: string): Promise<BackupHeader> {
  const given = await checkBackup(file);
  if (!isWhole(given.header))
    throw new ClusterRefused(`${file} is an incremental backup: use the folder that it came from.`);
  await mkdir(data, { recursive: true });
  if ((await readdir(data)).length > 0)
    throw new ClusterRefused(`${data} is not empty: remove it, or choose another folder with --data.`);
  const target = partFile(data, 1);
  const copy = `${target}.unfinished`;
  await copyFile(file, copy, constants.COPYFILE_EXCL);
  // Of the copy: what counts is what the servers will read.
  const { header } = await checkBackup(copy);
  await keepFile(copy, target);
  return header;
}

/** The backup that a folder's cluster begins with. */
export interface Restored {
  /** One backup after the other; none for an empty cluster. */
  readonly files: readonly string[];
  /** The same wherever the first of them was restored. */
  readonly id: string | undefined;
}

/**
 * The backups that a folder's cluster begins with, if there are any.
 *
 * @throws {@link ClusterRefused} when they are damaged by now, or of something else than is to run.
 */
export async function findRestored(folder: string, kind: BackupKind): Promise<Restored> {
  const { files, first, last } = await findParts(folder);
  const id = first === undefined ? undefined : `${first.history} ${first.taken}`;
  if (last === undefined || describe(last.kind) === describe(kind)) return { files, id };
  throw new ClusterRefused(
    `The backup in ${folder} was written by ${describe(last.kind)}; it can't be read by ` +
      `${describe(kind)}.`,
  );
}

/** Only the service above the log has made what is in a backup: it can be restored on any replicated log. */
function describe({ system, servers, code }: BackupKind): string {
  if (system === 'raft') return 'a bare log';
  const which = code[system] === 'reference' ? 'the reference' : 'your own code';
  return `${system} (${which}${servers === undefined ? '' : `, on ${servers.join(' ')}`})`;
}
