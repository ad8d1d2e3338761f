import { MAX_STRING_BYTES } from './limits.ts';
import { OK, RedisError, Status } from './reply.ts';
import type { Reply } from './reply.ts';
import type { Request } from './request-reader.ts';
import type { SentCommand, StoreCommand } from './store.ts';

/** The keys that a command works on. A missing key is undefined. */
export interface Keyspace {
  get(key: string): string | undefined;
  set(key: string, value: string | undefined): void;
}

/** A string command. It is a pure function, so it can be retried with other values. */
export interface StringCommand extends StoreCommand {
  /** True if the reply is the sum of the replies for the individual keys. */
  readonly isSum?: true;
  /** @param args the words after the command's name. */
  readonly run: (keyspace: Keyspace, args: Request) => Reply;
}

/** A string command that a client sent. */
export type SentStringCommand = SentCommand<StringCommand>;

/** Redis integers have 64 bits. */
const MIN_INTEGER = -(2n ** 63n);
const LARGEST_INTEGER = 2n ** 63n - 1n;

/** The commands by lowercase name. Clients may use any case. */
export const STRING_COMMANDS: Readonly<Record<string, StringCommand>> = {
  get: { arity: 2, keyStep: 0, isWrite: false, run: (keys, [key = '']) => keys.get(key) ?? null },
  getrange: { arity: 4, keyStep: 0, isWrite: false, run: getRange },
  type: {
    arity: 2,
    keyStep: 0,
    isWrite: false,
    run: (keys, [key = '']) => new Status(keys.get(key) === undefined ? 'none' : 'string'),
  },
  strlen: { arity: 2, keyStep: 0, isWrite: false, run: (keys, [key = '']) => keys.get(key)?.length ?? 0 },
  exists: { arity: -2, keyStep: 1, isSum: true, isWrite: false, run: exists },
  mget: {
    arity: -2,
    keyStep: 1,
    isWrite: false,
    run: (keys, names) => names.map((key) => keys.get(key) ?? null),
  },
  set: { arity: -3, keyStep: 0, isWrite: true, run: set },
  getset: { arity: 3, keyStep: 0, isWrite: true, run: getSet },
  getdel: { arity: 2, keyStep: 0, isWrite: true, run: getAndDelete },
  setnx: { arity: 3, keyStep: 0, isWrite: true, run: setIfAbsent },
  mset: { arity: -3, keyStep: 2, isWrite: true, run: setMany },
  append: { arity: 3, keyStep: 0, isWrite: true, run: append },
  del: { arity: -2, keyStep: 1, isSum: true, isWrite: true, run: remove },
  unlink: { arity: -2, keyStep: 1, isSum: true, isWrite: true, run: remove },
  incr: { arity: 2, keyStep: 0, isWrite: true, run: (keys, [key = '']) => add(keys, key, 1n) },
  decr: { arity: 2, keyStep: 0, isWrite: true, run: (keys, [key = '']) => add(keys, key, -1n) },
  incrby: {
    arity: 3,
    keyStep: 0,
    isWrite: true,
    run: (keys, [key = '', change = '']) => add(keys, key, readInteger(change)),
  },
  decrby: { arity: 3, keyStep: 0, isWrite: true, run: subtract },
};

/** The distinct keys of some commands. */
export function keysOf(commands: readonly SentStringCommand[]): string[] {
  const keys = commands.flatMap(({ command: { keyStep }, args }) =>
    keyStep === 0 ? args.slice(0, 1) : args.filter((_, place) => place % keyStep === 0),
  );
  return [...new Set(keys)];
}

function exists(keys: Keyspace, names: Request): number {
  return names.filter((key) => keys.get(key) !== undefined).length;
}

function set(keys: Keyspace, [key = '', value = '', ...options]: Request): Reply {
  const { condition, givesOld } = readSetOptions(options);
  const old = givesOld || condition !== undefined ? keys.get(key) : undefined;
  const isMet = condition === undefined || (condition === 'xx') === (old !== undefined);
  if (isMet) keys.set(key, value);
  if (givesOld) return old ?? null;
  return isMet ? OK : null;
}

interface SetOptions {
  readonly condition: 'nx' | 'xx' | undefined;
  readonly givesOld: boolean;
}

const EXPIRY = new Set(['ex', 'px', 'exat', 'pxat', 'keepttl']);

function readSetOptions(words: Request): SetOptions {
  const options = words.map((word) => word.toLowerCase());
  if (options.some((option) => EXPIRY.has(option)))
    throw new RedisError('ERR syntax error: keys do not expire in this store');
  const conditions = new Set(options.filter((option) => option === 'nx' || option === 'xx'));
  const givesOld = options.includes('get');
  if (conditions.size > 1 || options.some((option) => option !== 'get' && !conditions.has(option as 'nx')))
    throw new RedisError('ERR syntax error');
  return { condition: [...conditions][0], givesOld };
}

function getSet(keys: Keyspace, [key = '', value = '']: Request): Reply {
  const old = keys.get(key);
  keys.set(key, value);
  return old ?? null;
}

function getAndDelete(keys: Keyspace, [key = '']: Request): Reply {
  const old = keys.get(key);
  if (old !== undefined) keys.set(key, undefined);
  return old ?? null;
}

/** Both ends are inclusive. Negative indexes count from the end, and are clamped to the first byte. */
function getRange(keys: Keyspace, [key = '', first = '', last = '']: Request): Reply {
  const [from, to] = [Number(readInteger(first)), Number(readInteger(last))];
  const value = keys.get(key) ?? '';
  if (from < 0 && to < 0 && from > to) return '';
  const place = (at: number): number => Math.max(0, at < 0 ? value.length + at : at);
  return value.slice(place(from), place(to) + 1);
}

function setIfAbsent(keys: Keyspace, [key = '', value = '']: Request): Reply {
  if (keys.get(key) !== undefined) return 0;
  keys.set(key, value);
  return 1;
}

function setMany(keys: Keyspace, args: Request): Reply {
  if (args.length % 2 === 1) throw new RedisError("ERR wrong number of arguments for 'mset' command");
  for (let place = 0; place < args.length; place += 2) keys.set(args[place] ?? '', args[place + 1] ?? '');
  return OK;
}

function append(keys: Keyspace, [key = '', more = '']: Request): Reply {
  const old = keys.get(key);
  const value = (old ?? '') + more;
  if (value.length > MAX_STRING_BYTES)
    throw new RedisError('ERR string exceeds maximum allowed size (proto-max-bulk-len)');
  if (old === undefined || more !== '') keys.set(key, value);
  return value.length;
}

function remove(keys: Keyspace, names: Request): Reply {
  let removed = 0;
  for (const key of names) {
    if (keys.get(key) === undefined) continue;
    keys.set(key, undefined);
    removed++;
  }
  return removed;
}

function add(keys: Keyspace, key: string, change: bigint): Reply {
  const sum = readInteger(keys.get(key) ?? '0') + change;
  if (sum < MIN_INTEGER || sum > LARGEST_INTEGER)
    throw new RedisError('ERR increment or decrement would overflow');
  keys.set(key, String(sum));
  return sum;
}

function subtract(keys: Keyspace, [key = '', change = '']: Request): Reply {
  const amount = readInteger(change);
  // The smallest integer can't be negated.
  if (amount === MIN_INTEGER) throw new RedisError('ERR decrement would overflow');
  return add(keys, key, -amount);
}

/** Parses an integer as strictly as Redis does: no plus sign, leading zeros or spaces. */
export function readInteger(text: string): bigint {
  const value = /^(?:0|-?[1-9]\d{0,18})$/.test(text) ? BigInt(text) : undefined;
  if (value === undefined || value < MIN_INTEGER || value > LARGEST_INTEGER)
    throw new RedisError('ERR value is not an integer or out of range');
  return value;
}
