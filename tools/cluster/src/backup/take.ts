import { Redis } from 'ioredis';
import { ClusterRefused, type ClientAddress } from '../messages.ts';
import type { BackupOffer } from './command.ts';
import { writeBackup, type BackupHeader } from './file.ts';

/** How long a command may take: longer than any that the cluster itself gives up. */
const ANSWER_WITHIN_MS = 60_000;

/** A cluster that runs, as one who takes backups sees it. All methods reject when it does not answer. */
export class BackupSource {
  readonly #redis: Redis;
  readonly #forget: () => void;

  private constructor(redis: Redis, forget: () => void) {
    this.#redis = redis;
    this.#forget = forget;
  }

  /**
   * @param at where the cluster's clients connect to.
   * @param signal ends the connection, whatever is waited for.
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
   * Has the servers keep what they hold.
   *
   * @param after leaves out what this backup has.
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

  /** Writes what was offered. */
  async write({ groups, ...about }: BackupOffer, file: string): Promise<BackupHeader> {
    const parts = groups.map(({ group, from, index, term, bytes }) => ({ group, from, index, term, bytes }));
    const header: BackupHeader = { ...about, groups: parts };
    await writeBackup(file, header, this.#readAll(groups));
    return header;
  }

  close(): void {
    this.#forget();
    this.#redis.disconnect();
  }

  async *#readAll(groups: BackupOffer['groups']): AsyncGenerator<Uint8Array> {
    for (const { server, id, bytes } of groups)
      for (let offset = 0; offset < bytes;) {
        const piece = await this.#redis.callBuffer('LOCKSTEP', 'READ', server, id, offset);
        if (!Buffer.isBuffer(piece) || piece.length === 0)
          throw new Error(`${server} sent less data than it announced`);
        offset += piece.length;
        yield piece;
      }
  }
}

/** The meaning of a server's error for the user who wants a backup. */
function explained({ message }: Error): Error {
  if (/unknown command/i.test(message)) return new Error('that server was not started by "lockstep run"');
  if (message.startsWith('NOAUTH')) return new Error('it requires a password');
  if (message.startsWith('WRONGPASS')) return new Error('the password is wrong');
  return new Error(message.replace(/^ERR /, ''));
}

/**
 * Writes a backup of a cluster that runs, with all that was confirmed before the call.
 *
 * @param at where its clients connect to.
 * @throws {@link ClusterRefused} when there is no such cluster, or it can't give one now.
 */
export async function takeBackup(at: ClientAddress, file: string): Promise<BackupHeader> {
  let source: BackupSource | undefined;
  try {
    source = await BackupSource.connect(at);
    return await source.write(await source.offer(), file);
  } catch (error) {
    throw new ClusterRefused(`Could not back up ${at.host}:${at.port}: ${(error as Error).message}.`);
  } finally {
    source?.close();
  }
}
