import { msg } from '@lockstep/sentences';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ClusterRefused } from '../messages.ts';
import { checkBackup, readGroup, type CheckedBackup } from './file.ts';
import type { BackupHeader } from './header.ts';

/*
 * A restored backup stays in the cluster's folder, and the servers read it at every start. It consists of one full
 * backup, followed by incremental ones if the folder belonged to a standby.
 */
const PART = /^restored-(\d{9})\.backup$/;

/** True for the name of a backup that is part of a folder's data. */
export function isPartName(name: string): boolean {
  return PART.test(name);
}

/** The path of a part. */
export function partFile(folder: string, number: number): string {
  return join(folder, `restored-${String(number).padStart(9, '0')}.backup`);
}

/** The backup files in a folder, in order. */
export interface Parts {
  readonly files: readonly string[];
  /** The first part's header, or `undefined` if there are no parts. */
  readonly first: BackupHeader | undefined;
  /** The last part's header, or `undefined` if there are no parts. */
  readonly last: BackupHeader | undefined;
  /** The number of the next part. */
  readonly next: number;
}

/** True for a full backup, false for an incremental one. */
export function isWhole({ groups }: Pick<BackupHeader, 'groups'>): boolean {
  return groups.every(({ from }) => from === 0);
}

/**
 * Finds a folder's last full backup and the incremental ones after it.
 *
 * @throws {@link ClusterRefused} if one of them is damaged or missing.
 */
export async function findParts(folder: string): Promise<Parts> {
  const numbers = await partNumbers(folder);
  const found: CheckedBackup[] = [];
  // Go backward, because a standby that was killed may have left some parts from before its last full backup.
  for (const number of numbers.toReversed()) {
    const part = await checkBackup(partFile(folder, number));
    if (found[0] !== undefined && !continues(part.header, found[0].header)) break;
    found.unshift(part);
    if (isWhole(part.header)) break;
  }
  const [first] = found;
  if (first !== undefined && !isWhole(first.header))
    throw new ClusterRefused(msg`The backup file before ${first.file} is missing.`);
  const files = found.map(({ file }) => file);
  return { files, first: first?.header, last: found.at(-1)?.header, next: (numbers.at(-1) ?? 0) + 1 };
}

/** Removes the parts that a full backup with this number has replaced. */
export async function removePartsBefore(folder: string, whole: number): Promise<void> {
  for (const number of await partNumbers(folder)) if (number < whole) await rm(partFile(folder, number));
}

async function partNumbers(folder: string): Promise<number[]> {
  return (await readdir(folder))
    .map((name) => Number(PART.exec(name)?.[1]))
    .filter((number) => number > 0)
    .sort((a, b) => a - b);
}

/** True if a backup starts exactly where `last` ends. */
export function continues(last: BackupHeader, { groups }: Pick<BackupHeader, 'groups'>): boolean {
  return groups.every(({ from, fromSeries }, n) => {
    const before = last.groups[n];
    return from === before?.index && (fromSeries === undefined || fromSeries === before.series);
  });
}

/** Reads one group's entries from all parts. */
export async function readParts(files: readonly string[], group: string): Promise<Uint8Array[]> {
  const entries: Uint8Array[] = [];
  for (const file of files) for (const entry of await readGroup(file, group)) entries.push(entry);
  return entries;
}
