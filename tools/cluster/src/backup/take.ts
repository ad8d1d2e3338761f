import { msg, textOfError } from '@lockstep/sentences';
import { Redis } from 'ioredis';
import { realpathSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { checkOutput, RefusedOutput, type OutputRules } from '@lockstep/files';
import { ClusterRefused, type ClientAddress } from '../messages.ts';
import type { BackupOffer, BackupRequest } from './command.ts';
import { isBackup, peekAtBackup, writeBackup } from './file.ts';
import { toHeader, type BackupHeader } from './header.ts';
import { lineageOf, reaches } from './lineage.ts';
import { isPartName } from './parts.ts';

/** The timeout for a command. It is longer than any of the cluster's own timeouts. */
const ANSWER_WITHIN_MS = 60_000;

interface OfferOptions {
  /** Leaves out the entries of the earlier copy, if the logs still reach back to it. */
  readonly isIncremental?: boolean;
  /** The series for the new copy's receipts. */
  readonly nextSeries?: string;
}

/** A backup client for a running cluster. All methods reject if the cluster doesn't respond. */
export class BackupSource {
  readonly #redis: Redis;
  readonly #forget: () => void;

  private constructor(redis: Redis, forget: () => void) {
    this.#redis = redis;
    this.#forget = forget;
  }

  /**
   * @param at the cluster's client address.
   * @param signal closes the connection, even during a request.
   */
  static async connect(at: ClientAddress, signal?: AbortSignal): Promise<BackupSource> {
    const redis = new Redis({
      ...at,
      lazyConnect: true,
      enableReadyCheck: false,
      retryStrategy: () => null,
      commandTimeout: ANSWER_WITHIN_MS,
    });
    let reason: Error | undefined;
    redis.on('error', (error: Error) => (reason = error));
    const end = (): void => redis.disconnect();
    const forget = (): void => signal?.removeEventListener('abort', end);
    signal?.addEventListener('abort', end);
    try {
      await redis.connect();
      return new BackupSource(redis, forget);
    } catch (error) {
      forget();
      redis.disconnect();
      throw explained(reason ?? (error as Error));
    }
  }

  /**
   * Makes the servers pin their data.
   *
   * @param earlier the copy that the new one will extend or replace. The cluster checks its receipts.
   */
  async offer(
    earlier?: BackupHeader,
    { isIncremental, nextSeries }: OfferOptions = {},
  ): Promise<BackupOffer> {
    const request: BackupRequest = {};
    for (const { group, index, term, series } of earlier?.groups ?? [])
      request[group] = {
        index: isIncremental === true ? index : 0,
        term,
        ...(series !== undefined && { receipt: { series, index } }),
        ...(nextSeries !== undefined && { nextSeries }),
      };
    try {
      const reply = await this.#redis.call('LOCKSTEP', 'BACKUP', JSON.stringify(request));
      return JSON.parse(String(reply)) as BackupOffer;
    } catch (error) {
      throw explained(error as Error);
    }
  }

  /**
   * Downloads the offered recordings to a file.
   *
   * @param lastCheck runs after the download. If it rejects, the file stays as it was.
   */
  async write(offer: BackupOffer, file: string, lastCheck?: () => Promise<void>): Promise<BackupHeader> {
    const header = toHeader(offer);
    await writeBackup(file, header, this.#readAll(offer.groups, lastCheck));
    return header;
  }

  close(): void {
    this.#forget();
    this.#redis.disconnect();
  }

  async *#readAll(
    groups: BackupOffer['groups'],
    lastCheck?: () => Promise<void>,
  ): AsyncGenerator<Uint8Array> {
    for (const { server, id, bytes } of groups)
      for (let offset = 0; offset < bytes;) {
        const piece = await this.#redis.callBuffer('LOCKSTEP', 'READ', server, id, offset);
        if (!Buffer.isBuffer(piece) || piece.length === 0)
          throw new Error(`${server} sent less data than it announced`);
        offset += piece.length;
        yield piece;
      }
    await lastCheck?.();
  }
}

/** Rewords a server's error for the user. */
function explained({ message }: Error): Error {
  if (/unknown command/i.test(message)) return new Error('that server was not started by "lockstep run"');
  if (message.startsWith('NOAUTH')) return new Error('it requires a password');
  if (message.startsWith('WRONGPASS')) return new Error('the password is wrong');
  return new Error(message.replace(/^ERR /, ''));
}

/**
 * Backs up a running cluster, including every write that was acknowledged before the call.
 *
 * @param at the cluster's client address.
 * @throws {@link ClusterRefused} if there is no such cluster, or it can't be backed up now.
 * @throws `RefusedOutput` if the file is no backup, or may have writes that the cluster lacks.
 */
export async function takeBackup(
  at: ClientAddress,
  file: string,
  { force = false, inputs = [] }: Omit<OutputRules, 'isOurs'> = {},
): Promise<BackupHeader> {
  let source: BackupSource | undefined;
  try {
    // A finished backup is renamed into place, which would replace a link or a device.
    const found = statSync(file, { throwIfNoEntry: false });
    if (found?.isFile() === false) throw new Error(`${file} is not a regular file`);
    const target = found === undefined ? file : realpathSync(file);
    if (isPartName(basename(target)))
      throw new RefusedOutput(msg`${file} has the name of a store's own data. Choose another path.`);
    checkOutput(file, { inputs, force, isOurs: isBackup });
    source = await BackupSource.connect(at);
    const earlier = force ? undefined : await earlierBackup(file);
    const offer = await source.offer(earlier);
    if (earlier !== undefined) demandSuccessor(file, earlier, offer);
    return await source.write(offer, target, async () => {
      if (statSync(file, { throwIfNoEntry: false })?.mtimeMs === found?.mtimeMs) return;
      const other = await (force ? peekAtBackup(file).catch(() => undefined) : earlierBackup(file));
      // A slow backup must not replace one that has overtaken it, and has promised more writes.
      if (other !== undefined && other.taken > offer.taken)
        throw new Error(`another command has written a newer backup to ${file}`);
      if (other !== undefined && !force && (other.history !== offer.history || !reaches(offer, other)))
        throw new Error(`another command has written a different backup to ${file}`);
    });
  } catch (error) {
    if (error instanceof RefusedOutput) throw error;
    throw new ClusterRefused(msg`Could not back up ${at.host}:${at.port}: ${textOfError(error)}.`);
  } finally {
    source?.close();
  }
}

/** Returns the header of the backup that is about to be replaced, unless the file is missing or empty. */
async function earlierBackup(file: string): Promise<BackupHeader | undefined> {
  if ((statSync(file, { throwIfNoEntry: false })?.size ?? 0) === 0) return undefined;
  try {
    return await peekAtBackup(file);
  } catch (error) {
    throw new RefusedOutput(msg`${textOfError(error)} Choose another path, or write over it with --force.`);
  }
}

/** A backup may be the only copy of its writes, unless the cluster has them too. */
function demandSuccessor(file: string, earlier: BackupHeader, offer: BackupOffer): void {
  const { origin } = offer;
  const isOfOrigin = origin?.history === earlier.history;
  if (isOfOrigin && reaches(origin, earlier)) return;
  if (isOfOrigin)
    throw new RefusedOutput(
      msg`${file} is newer than the backup that this cluster was restored from. Choose another path, or write over it
          with --force.`,
    );
  const lineage = lineageOf(earlier, offer);
  if (lineage === 'foreign')
    throw new RefusedOutput(
      msg`${file} is a backup of another cluster. Choose another path, or write over it with --force.`,
    );
  if (lineage === 'forked')
    throw new RefusedOutput(
      msg`${file} may have writes that this cluster lacks, because it runs on an old copy of its folder. Choose another
          path, or write over it with --force.`,
    );
}
