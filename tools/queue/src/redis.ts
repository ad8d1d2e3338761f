import { eitherOf, MessageError, msg } from '@lockstep/sentences';
import { Redis } from 'ioredis';
import { messageOf } from '@lockstep/files';

/** Thrown if the queue can't be used. The message explains how to fix it. */
export class QueueProblem extends MessageError {
  override readonly name = 'QueueProblem';
}

/** Redis may lose jobs unless these settings have safe values. */
const SAFE_SETTINGS = {
  'maxmemory-policy': { safe: ['noeviction'], danger: 'drops keys when its memory is full' },
  appendonly: { safe: ['yes'], danger: 'loses all data when it restarts' },
  appendfsync: {
    safe: ['everysec', 'always'],
    danger: "doesn't sync its log to disk",
  },
} as const;

/** Why Redis refuses to write, by the code in its reply. A script's error has that code in the middle. */
const REFUSALS: readonly (readonly [code: RegExp, reason: string])[] = [
  [/\bOOM\b/, 'its memory is full. Raise maxmemory or free some memory'],
  [/\bREADONLY\b/, "it is a read-only replica. Use the primary's address"],
  [/\bMISCONF\b/, "it can't write to its disk, which may be full. Make room there"],
  [/\bNOREPLICAS\b/, 'it is read-only until more of its replicas are up. Start them'],
  [/\bNOPERM\b/, 'this user lacks a permission. Allow it to read and write the keys lockstep:*'],
];

/** Explains why Redis refused a write. Returns `undefined` for any other error, such as a lost connection. */
export function refusalOf(error: unknown, url: string): QueueProblem | undefined {
  if (!(error instanceof Error)) return undefined;
  const [, reason] = REFUSALS.find(([code]) => code.test(error.message)) ?? [];
  if (reason === undefined) return undefined;
  return new QueueProblem(
    msg`The Redis at ${addressOf(url)} cannot be used: ${reason}, and run the command again.`,
    { cause: error },
  );
}

/** The queue's host and port, without the password. */
export function addressOf(url: string): string {
  const { host } = parse(url);
  return host;
}

function parse(url: string): URL {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (
    parsed === undefined ||
    !/^rediss?:$/.test(parsed.protocol) ||
    parsed.hostname === '' ||
    !isDecodable(parsed.password)
  )
    throw new QueueProblem(
      msg`The queue must be a Redis URL, such as redis://127.0.0.1:6379. Put its password into
        LOCKSTEP_QUEUE_PASSWORD, or add --queue-password-file.`,
    );
  return parsed;
}

function isDecodable(text: string): boolean {
  try {
    decodeURIComponent(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * Connects to Redis and checks that it persists its data. After that, the client reconnects indefinitely.
 *
 * @param onNote receives a warning if the server hides its settings.
 */
export async function connect(url: string, onNote: (sentence: string) => void): Promise<Redis> {
  parse(url);
  const redis = new Redis(url, {
    lazyConnect: true,
    maxRetriesPerRequest: null,
    retryStrategy: (times) => Math.min(100 * times, 5000),
  });
  let reason: string | undefined;
  const note = (error: Error): void => void (reason = error.message);
  redis.on('error', note);
  try {
    await redis.connect();
    await requirePersistence(redis, addressOf(url), onNote);
    return redis;
  } catch (error) {
    redis.disconnect();
    if (error instanceof QueueProblem) throw error;
    const message = reason ?? messageOf(error);
    throw new QueueProblem(msg`The Redis at ${addressOf(url)} cannot be used: ${wordsFor(message)}.`, {
      cause: error,
    });
  } finally {
    redis.off('error', note);
    // An `error` event without a listener would crash the process.
    redis.on('error', () => undefined);
  }
}

function wordsFor(message: string): string {
  if (message.startsWith('NOAUTH'))
    return 'it requires a password. Set LOCKSTEP_QUEUE_PASSWORD, or add --queue-password-file';
  if (message.startsWith('WRONGPASS')) return 'the password is wrong';
  return message.replace(/\.+$/, '');
}

async function requirePersistence(
  redis: Redis,
  place: string,
  onNote: (sentence: string) => void,
): Promise<void> {
  const settings = await settingsOf(redis);
  const unknown: string[] = [];
  for (const [name, { safe, danger }] of Object.entries(SAFE_SETTINGS)) {
    const value = settings[name];
    const wanted = eitherOf(safe);
    if (value === undefined) unknown.push(`${name} to ${String(wanted)}`);
    else if (!safe.some((one) => one === value))
      throw new QueueProblem(
        msg`The Redis at ${place} ${danger}, so jobs could be lost. Set ${name} to ${wanted} (it is ${value}).`,
      );
  }
  if (unknown.length > 0)
    onNote(
      `The Redis at ${place} hides some of its settings. To avoid losing jobs, set ${unknown.join(', ')}.`,
    );
}

/** Reads the settings from INFO and CONFIG. A hosted Redis may hide them. */
async function settingsOf(redis: Redis): Promise<Readonly<Record<string, string | undefined>>> {
  const report = await redis.info();
  const infoField = (field: string): string | undefined =>
    new RegExp(`^${field}:(\\S+)`, 'm').exec(report)?.[1];
  const log = infoField('aof_enabled');
  const settings: Record<string, string | undefined> = {
    'maxmemory-policy': infoField('maxmemory_policy'),
    appendonly: log === undefined ? undefined : log === '0' ? 'no' : 'yes',
  };
  try {
    for (const name of Object.keys(SAFE_SETTINGS))
      settings[name] = ((await redis.config('GET', name)) as string[])[1] ?? settings[name];
  } catch {
    // CONFIG is disabled or not permitted.
  }
  return settings;
}

/** Waits until the work finishes or the connection drops. Redis may never reconnect. */
export async function untilDisconnect(redis: Redis, work: Promise<unknown>): Promise<void> {
  const { promise: lost, resolve: stop } = Promise.withResolvers<void>();
  redis.once('close', stop);
  if (redis.status !== 'ready') stop();
  try {
    await Promise.race([work, lost]);
  } finally {
    redis.off('close', stop);
  }
}

/** Reports when the connection drops and when it is restored. */
export function onReconnect(
  redis: Redis,
  place: string,
  onNote: (sentence: string) => void,
  act: () => void = () => undefined,
): void {
  let isLost = false;
  redis.on('close', () => {
    // Every failed retry also emits `close`, and so does our own disconnect.
    if (isLost || redis.status === 'end') return;
    isLost = true;
    onNote(`Lost the connection to Redis at ${place}. Retrying until it is back.`);
  });
  redis.on('ready', () => {
    isLost = false;
    onNote(`Reconnected to Redis at ${place}.`);
    act();
  });
}
