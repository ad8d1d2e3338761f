import { msg } from '@lockstep/sentences';
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { copyWhole, writeFolder } from '@lockstep/files';
import { lockFolder, MANIFEST, removeUnfinished } from '../folder-lock.ts';
import { ClusterRefused, type ClientAddress } from '../messages.ts';
import type { BackupOffer } from './command.ts';
import type { BackupHeader } from './header.ts';
import { allowBootstrap } from './bootstrap.ts';
import { hasReceipts, lineageOf } from './lineage.ts';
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
  /** Called if the cluster can't prove that it has the folder's writes, so they were copied to this subfolder. */
  readonly kept?: (folder: string) => void;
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
 * @throws {@link ClusterRefused} if the folder has writes that the cluster lacks. A failed write rejects too.
 */
export async function followCluster(options: FollowOptions): Promise<void> {
  const { at, data, signal, followed, lost } = options;
  await using _lock = await lockFolder(data);
  let source: BackupSource | undefined;
  try {
    if (existsSync(join(data, MANIFEST)))
      throw new ClusterRefused(msg`A cluster has already run in ${data}: choose another folder with --data.`);
    await removeUnfinished(data);
    allowBootstrap(data);
    let parts = await findParts(data);
    // With a series of its own, the standby also notices a machine that returns to a snapshot of its memory.
    const series = randomUUID();
    while (!signal.aborted) {
      try {
        source ??= await BackupSource.connect(at, signal);
        const polledAt = new Date();
        parts = await takePart(source, parts, series, options);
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
async function takePart(
  source: BackupSource,
  parts: Parts,
  nextSeries: string,
  { data, kept }: FollowOptions,
): Promise<Parts> {
  const { last, files, next } = parts;
  const ask = async (isIncremental: boolean): Promise<BackupOffer> => {
    const offer = await source.offer(last, { isIncremental, nextSeries });
    if (last !== undefined) demandSameHistory(data, last, offer);
    return offer;
  };
  let offer = await ask(files.length < MAX_PARTS);
  const isFirstProof = last !== undefined && !hasReceipts(last) && hasReceipts(offer);
  const known = isFirstProof || !isDeepStrictEqual(last?.membership, offer.membership) ? undefined : last;
  if (known !== undefined && offer.groups.every(({ index }, n) => index === known.groups[n]?.index))
    return parts;
  // If only some groups have compacted their logs, or the groups have changed, take a full backup.
  if (known !== undefined && continues(known, offer)) offer = extending(known, offer);
  else if (!isWhole(offer)) offer = await ask(false);
  if (isFirstProof) {
    const folder = keepCopy(data, parts);
    kept?.(folder);
  }
  const file = partFile(data, next);
  const header = await source.write(offer, file);
  if (!isWhole(header)) return { files: [...files, file], first: parts.first, last: header, next: next + 1 };
  await removePartsBefore(data, next);
  return { files: [file], first: header, last: header, next: next + 1 };
}

function demandSameHistory(data: string, copy: BackupHeader, offer: BackupOffer): void {
  const lineage = lineageOf(copy, offer);
  if (lineage === 'foreign')
    throw new ClusterRefused(
      msg`${data} is the standby of another cluster: choose another folder with --data.`,
    );
  if (lineage === 'forked')
    throw new ClusterRefused(
      msg`${data} may have writes that the cluster lacks, because the cluster runs on an old copy of its
          folder. To keep them, stop the cluster and take over. To follow it anyway, choose another folder with
          --data.`,
    );
}

/** Names the part that an offer extends, so that it fits no part from a clone of this folder. */
function extending(known: BackupHeader, offer: BackupOffer): BackupOffer {
  const groups = offer.groups.map((part, n) => {
    const fromSeries = known.groups[n]?.series;
    return fromSeries === undefined ? part : { ...part, fromSeries };
  });
  return { ...offer, groups };
}

/** Copies the parts to a subfolder in which a cluster can start, and returns its path. */
function keepCopy(data: string, { files, next }: Parts): string {
  const folder = join(data, `earlier-${next - 1}`);
  if (existsSync(folder)) return folder;
  writeFolder(
    folder,
    (unfinished) => {
      allowBootstrap(unfinished);
      for (const file of files) copyWhole(file, join(unfinished, basename(file)), { isPrivate: true });
    },
    { isPrivate: true },
  );
  return folder;
}
