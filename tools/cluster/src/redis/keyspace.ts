import { RedisError } from './reply.ts';
import type { Reply } from './reply.ts';
import type { SentCommand } from './store.ts';
import type { Keyspace, StringCommand } from './string-commands.ts';

/**
 * The underlying store returns "" for a missing key. To distinguish that from an empty value, every stored value gets
 * this prefix. Each character after the prefix stands for one byte.
 */
const PRESENT = '=';

/**
 * The prefix for long non-ASCII values, which are stored as Base64. Servers convert each value to and from UTF-8
 * several times, and that is a hundred times slower for non-ASCII text. A leader that was that busy would look dead
 * to the other servers.
 */
const PRESENT_AS_BASE64 = '*';

const LONG_VALUE = 1_024;
const NO_ASCII = /[\x80-\xff]/;

/** Encodes a value for the store. */
export function toStored(value: string | undefined): string {
  if (value === undefined) return '';
  if (value.length < LONG_VALUE || !NO_ASCII.test(value)) return PRESENT + value;
  return PRESENT_AS_BASE64 + Buffer.from(value, 'latin1').toString('base64');
}

/** Decodes a stored value. */
export function fromStored(stored: string): string | undefined {
  if (stored.startsWith(PRESENT_AS_BASE64)) return Buffer.from(stored.slice(1), 'base64').toString('latin1');
  return stored.startsWith(PRESENT) ? stored.slice(1) : undefined;
}

/** Thrown when a command needs the value of a key that wasn't read. */
class NotRead extends Error {}

/** The keys as the commands see them: the values that were read, plus the commands' own writes. */
export class WorkingKeys implements Keyspace {
  readonly #read: ReadonlyMap<string, string | undefined>;
  /** The values to write. A write counts even if it doesn't change the value. */
  readonly written = new Map<string, string | undefined>();

  constructor(read: ReadonlyMap<string, string | undefined>) {
    this.#read = read;
  }

  get(key: string): string | undefined {
    if (this.written.has(key)) return this.written.get(key);
    if (!this.#read.has(key)) throw new NotRead(key);
    return this.#read.get(key);
  }

  set(key: string, value: string | undefined): void {
    this.written.set(key, value);
  }
}

/** The replies and writes of some commands. */
export interface Result {
  readonly replies: readonly Reply[];
  readonly written: WorkingKeys['written'];
}

/** Runs commands in order on the values that were read. A command that fails writes nothing. */
export function execute(
  commands: readonly SentCommand<StringCommand>[],
  read: ReadonlyMap<string, string | undefined>,
): Result {
  const keys = new WorkingKeys(read);
  const replies = commands.map(({ command, args }) => {
    try {
      return command.run(keys, args);
    } catch (error) {
      if (error instanceof RedisError) return error;
      throw error;
    }
  });
  return { replies, written: keys.written };
}

/** Runs commands without reading any keys. Returns undefined if their result depends on a value. */
export function executeWithoutReading(commands: readonly SentCommand<StringCommand>[]): Result | undefined {
  try {
    return execute(commands, new Map());
  } catch (error) {
    if (error instanceof NotRead) return undefined;
    throw error;
  }
}
