import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { lockFolder, MANIFEST, removeUnfinished } from '../folder-lock.ts';
import { ClusterRefused, type ClientAddress } from '../messages.ts';
import type { BackupHeader } from './header.ts';
import { grantFounding } from './founding.ts';
import { continues, findParts, isWhole, partFile, removePartsBefore, type Parts } from './parts.ts';
import { BackupSource } from './take.ts';

/** The options of `followCluster`. */
export interface FollowOptions {
  /** The client address of the cluster to follow. */
  readonly at: ClientAddress;
  /** The folder to keep in sync. */
  readonly data: string;
  /** Stops following. A cluster that starts in the folder then takes over. */
  readonly signal: AbortSignal;
  /** Called once the folder contains every write that was acknowledged before the last poll. */
  readonly followed?: (header: BackupHeader, polledAt: Date) => void;
  /** Called when a poll fails. Polling continues. */
  readonly lost?: (reason: string) => void;
}

/** The polling interval. Writes acknowledged since the last poll can be lost. */
const ASK_EVERY_MS = 200;

/** After this many incremental backups, a full one replaces them. */
const MAX_PARTS = 1_000;

/**
 * Keeps a folder in sync with a running cluster.
 *
 * @throws {@link ClusterRefused} if the folder belongs to another cluster. A failed write rejects too.
 */
export async function followCluster(options: FollowOptions): Promise<void> {
  const { at, data, signal, followed, lost } = options;
  await using _lock = await lockFolder(data);
  let source: BackupSource | undefined;
  try {
    if (existsSync(join(data, MANIFEST)))
      throw new ClusterRefused(`A cluster has already run in ${data}: choose another folder with --data.`);
    await removeUnfinished(data);
    grantFounding(data);
    let parts = await findParts(data);
    while (!signal.aborted) {
      try {
        source ??= await BackupSource.connect(at, signal);
        const polledAt = new Date();
        parts = await takePart(source, data, parts);
        if (parts.last !== undefined) followed?.(parts.last, polledAt);
      } catch (error) {
        // An error of the file system, such as a full disk, isn't the cluster's silence.
        if (error instanceof ClusterRefused || 'syscall' in (error as Error)) throw error;
        if (!signal.aborted) lost?.((error as Error).message);
        source?.close();
        source = undefined;
      }
      await sleep(ASK_EVERY_MS, undefined, { signal }).catch(() => undefined);
    }
  } finally {
    source?.close();
  }
}

/** Downloads any new entries as the next part. */
async function takePart(source: BackupSource, data: string, parts: Parts): Promise<Parts> {
  const { last, files, next } = parts;
  let known = files.length < MAX_PARTS ? last : undefined;
  let offer = await source.offer(known);
  if (last !== undefined && offer.history !== last.history)
    throw new ClusterRefused(`${data} is the standby of another cluster: choose another folder with --data.`);
  if (!isDeepStrictEqual(known?.membership, offer.membership)) known = undefined;
  if (known !== undefined && offer.groups.every(({ index }, n) => index === known.groups[n]?.index))
    return parts;
  // If only some groups have compacted their logs, or the groups have changed, take a full backup.
  if (!isWhole(offer) && !(known !== undefined && continues(known, offer))) offer = await source.offer();
  const file = partFile(data, next);
  const header = await source.write(offer, file);
  if (!isWhole(header)) return { files: [...files, file], first: parts.first, last: header, next: next + 1 };
  await removePartsBefore(data, next);
  return { files: [file], first: header, last: header, next: next + 1 };
}
