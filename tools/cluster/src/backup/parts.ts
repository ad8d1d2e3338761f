import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { ClusterRefused } from '../messages.ts';
import { checkBackup, readGroup, type BackupHeader } from './file.ts';

/*
 * A backup that a cluster has begun with stays in its folder, and its servers read it at each start. It is one backup,
 * and behind it those that only have what came later, if the folder has followed another cluster.
 */
const PART = /^restored-(\d{9})\.backup$/;

/** The file of a part. */
export function partFile(folder: string, number: number): string {
  return join(folder, `restored-${String(number).padStart(9, '0')}.backup`);
}

/** The backups that a folder begins with: one after the other. */
export interface Parts {
  readonly files: readonly string[];
  /** Of the first part; `undefined` when there is none. */
  readonly first: BackupHeader | undefined;
  /** Of the last part; `undefined` when there is none. */
  readonly last: BackupHeader | undefined;
  /** The number of the next part. */
  readonly next: number;
}

/** True if a backup has everything from the beginning. */
export function isWhole({ groups }: Pick<BackupHeader, 'groups'>): boolean {
  return groups.every(({ from }) => from === 0);
}

/**
 * Finds the last whole backup of a folder, and those that continue it.
 *
 * @throws {@link ClusterRefused} when one of them is damaged or missing.
 */
export async function findParts(folder: string): Promise<Parts> {
  const numbers = (await readdir(folder))
    .map((name) => Number(PART.exec(name)?.[1]))
    .filter((number) => number > 0)
    .sort((a, b) => a - b);
  let files: string[] = [];
  let first: BackupHeader | undefined;
  let last: BackupHeader | undefined;
  for (const number of numbers) {
    const { file, header } = await checkBackup(partFile(folder, number));
    if (isWhole(header)) {
      files = [];
      first = header;
    } else if (last === undefined || !continues(last, header))
      throw new ClusterRefused(`The backup file before ${file} is missing.`);
    files.push(file);
    last = header;
  }
  return { files, first, last, next: (numbers.at(-1) ?? 0) + 1 };
}

/** True if a backup has just the entries that come after another one. */
export function continues(last: BackupHeader, { groups }: Pick<BackupHeader, 'groups'>): boolean {
  return groups.every(({ from }, n) => from === last.groups[n]?.index);
}

/** The recordings of one group in all parts. */
export async function readParts(files: readonly string[], group: string): Promise<Uint8Array[]> {
  const entries: Uint8Array[] = [];
  for (const file of files) for (const entry of await readGroup(file, group)) entries.push(entry);
  return entries;
}
