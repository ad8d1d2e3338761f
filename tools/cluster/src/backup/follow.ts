import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { lockFolder, MANIFEST } from '../data-folder.ts';
import { ClusterRefused, type ClientAddress } from '../messages.ts';
import type { BackupHeader } from './file.ts';
import { continues, findParts, isWhole, partFile, type Parts } from './parts.ts';
import { BackupSource } from './take.ts';

/** The options of `followCluster`. */
export interface FollowOptions {
  /** The address that the clients of the other cluster connect to. */
  readonly at: ClientAddress;
  /** The folder that is to have the same. */
  readonly data: string;
  /** Ends it; a cluster that is started in the folder then takes over. */
  readonly signal: AbortSignal;
  /** The folder has all that had been confirmed when it last asked. */
  readonly followed?: (header: BackupHeader) => void;
  /** The other cluster does not answer; it is asked again. */
  readonly lost?: (reason: string) => void;
}

/** The pause between two questions: what is confirmed meanwhile may be lost. */
const ASK_EVERY_MS = 200;

/** After so many parts, one takes the place of all. */
const MAX_PARTS = 1_000;

/**
 * Follows a cluster that runs: a folder gets all that is confirmed there, a moment later.
 *
 * @throws {@link ClusterRefused} when the folder is something else's.
 */
export async function followCluster(options: FollowOptions): Promise<void> {
  const { at, data, signal, followed, lost } = options;
  const lock = await lockFolder(data);
  let source: BackupSource | undefined;
  try {
    if (existsSync(join(data, MANIFEST)))
      throw new ClusterRefused(`A cluster has already run in ${data}: choose another folder with --data.`);
    let parts = await findParts(data);
    while (!signal.aborted) {
      try {
        source ??= await BackupSource.connect(at, signal);
        parts = await takePart(source, data, parts);
        if (parts.last !== undefined) followed?.(parts.last);
      } catch (error) {
        if (error instanceof ClusterRefused) throw error;
        if (!signal.aborted) lost?.((error as Error).message);
        source?.close();
        source = undefined;
      }
      await sleep(ASK_EVERY_MS, undefined, { signal }).catch(() => undefined);
    }
  } finally {
    source?.close();
    await lock.release();
  }
}

/** Adds what is new, if anything is. */
async function takePart(source: BackupSource, data: string, parts: Parts): Promise<Parts> {
  const { last, files, next } = parts;
  const known = files.length < MAX_PARTS ? last : undefined;
  let offer = await source.offer(known);
  if (last !== undefined && offer.history !== last.history)
    throw new ClusterRefused(`${data} is the standby of another cluster: choose another folder with --data.`);
  if (known !== undefined && offer.groups.every(({ index }, n) => index === known.groups[n]?.index))
    return parts;
  // One group may have replaced what follows by a snapshot, and the others not.
  if (!isWhole(offer) && !(known !== undefined && continues(known, offer))) offer = await source.offer();
  const file = partFile(data, next);
  const header = await source.write(offer, file);
  if (!isWhole(header)) return { files: [...files, file], first: parts.first, last: header, next: next + 1 };
  for (const old of files) await rm(old);
  return { files: [file], first: header, last: header, next: next + 1 };
}
