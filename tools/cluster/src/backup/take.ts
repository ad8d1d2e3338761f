import { Redis } from 'ioredis';
import { realpathSync, statSync } from 'node:fs';
import { ClusterRefused, type ClientAddress } from '../messages.ts';
import type { BackupOffer } from './command.ts';
import { checkBackup, writeBackup } from './file.ts';
import type { BackupHeader } from './header.ts';

/** The timeout for a command. It is longer than any of the cluster's own timeouts. */
const ANSWER_WITHIN_MS = 60_000;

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
   * @param after an earlier backup, whose entries are left out.
   */
  async offer(after?: BackupHeader): Promise<BackupOffer> {
    const positions = after?.groups.map(({ group, index, term }) => [group, { index, term }]);
    const known = positions === undefined ? [] : [JSON.stringify(Object.fromEntries(positions))];
    try {
      return JSON.parse(String(await this.#redis.call('LOCKSTEP', 'BACKUP', ...known))) as BackupOffer;
    } catch (error) {
      throw explained(error as Error);
    }
  }

  /**
   * Downloads the offered recordings to a file.
   *
   * @param lastCheck runs after the download. If it rejects, the file stays as it was.
   */
  async write(
    { groups, ...about }: BackupOffer,
    file: string,
    lastCheck?: () => Promise<void>,
  ): Promise<BackupHeader> {
    const parts = groups.map(({ group, from, index, term, bytes }) => ({ group, from, index, term, bytes }));
    const header: BackupHeader = { ...about, groups: parts };
    await writeBackup(file, header, this.#readAll(groups, lastCheck));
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
 */
export async function takeBackup(at: ClientAddress, file: string): Promise<BackupHeader> {
  let source: BackupSource | undefined;
  try {
    // A finished backup is renamed into place, which would replace a link or a device.
    const found = statSync(file, { throwIfNoEntry: false });
    if (found?.isFile() === false) throw new Error(`${file} is not a regular file`);
    source = await BackupSource.connect(at);
    const offer = await source.offer();
    // A slow backup must not replace one that has overtaken it, and has promised more writes.
    return await source.write(offer, found === undefined ? file : realpathSync(file), async () => {
      if (statSync(file, { throwIfNoEntry: false })?.mtimeMs === found?.mtimeMs) return;
      const other = await checkBackup(file).catch(() => undefined);
      if (other !== undefined && other.header.taken > offer.taken)
        throw new Error(`another command has written a newer backup to ${file}`);
    });
  } catch (error) {
    throw new ClusterRefused(`Could not back up ${at.host}:${at.port}: ${(error as Error).message}.`);
  } finally {
    source?.close();
  }
}
