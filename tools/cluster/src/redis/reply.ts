import { MAX_REPLY_BYTES } from './limits.ts';

/*
 * In this module, a string holds bytes: each character is one byte from the client (Latin-1). That way, binary data
 * and text in any encoding come back unchanged.
 */

/** A simple string reply, such as `OK`. */
export class Status {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** A Redis error: an uppercase code followed by a message. */
export class RedisError extends Error {
  override readonly name = 'RedisError';
}

/**
 * The reply to a command: bytes, an integer, null, an array, a set or a map. An error is a reply too, so that it can
 * appear in an array.
 */
export type Reply =
  | string
  | number
  | bigint
  | null
  | Status
  | RedisError
  | readonly Reply[]
  | ReadonlySet<Reply>
  | ReadonlyMap<string, Reply>;

/** A connection uses RESP2 until its client asks for RESP3. */
export type Protocol = 2 | 3;

/** The reply to commands without a result. */
export const OK = new Status('OK');

/** The error for a reply whose values exceed {@link MAX_REPLY_BYTES}. */
export function replyTooLarge(outcome = 'ask for fewer values at a time'): RedisError {
  return new RedisError(`ERR a reply can't have more than ${MAX_REPLY_BYTES} bytes: ${outcome}`);
}

/** Returns the total length of the values in a reply. */
export function sizeOf(reply: Reply): number {
  if (typeof reply === 'string') return reply.length;
  if (typeof reply !== 'object' || reply === null || !('values' in reply)) return 0;
  let size = 0;
  for (const item of reply.values()) size += sizeOf(item);
  return size;
}

/** Encodes a reply for the given protocol version. */
export function encodeReply(reply: Reply, protocol: Protocol): string {
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if (typeof reply === 'number' || typeof reply === 'bigint') return `:${reply}\r\n`;
  if (reply === null) return protocol === 3 ? '_\r\n' : '$-1\r\n';
  if (reply instanceof Status) return `+${reply.text}\r\n`;
  // A line break would end the reply early.
  if (reply instanceof RedisError) return `-${reply.message.replace(/[\r\n]/g, ' ')}\r\n`;
  if (reply instanceof Map) return encodeMap(reply as ReadonlyMap<string, Reply>, protocol);
  const items = [...(reply as Iterable<Reply>)];
  const type = protocol === 3 && reply instanceof Set ? '~' : '*';
  return `${type}${items.length}\r\n${items.map((item) => encodeReply(item, protocol)).join('')}`;
}

/** RESP2 has no maps, so it gets a flat array of names and values. */
function encodeMap(map: ReadonlyMap<string, Reply>, protocol: Protocol): string {
  const head = protocol === 3 ? `%${map.size}` : `*${2 * map.size}`;
  const entries = [...map].map(([name, value]) => encodeReply(name, protocol) + encodeReply(value, protocol));
  return `${head}\r\n${entries.join('')}`;
}
