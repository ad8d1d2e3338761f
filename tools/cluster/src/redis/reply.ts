/*
 * Strings are bytes here: each character is one byte (Latin-1), as it came from the client. So text of any encoding
 * comes back as it was, and so does what is no text.
 */

/** A short answer such as `OK`. */
export class Status {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** An error as Redis words them: its kind in capitals, then a sentence. */
export class RedisError extends Error {
  override readonly name = 'RedisError';
}

/**
 * The answer to a command: a string of bytes, an integer, nothing (`null`), several answers, or answers by name. An
 * error is an answer like others where several commands are answered together.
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

/** The protocol that a connection speaks: RESP2 until its client asks for RESP3. */
export type Protocol = 2 | 3;

/** The answer to commands that have nothing to say. */
export const OK = new Status('OK');

/** The bytes of an answer, in the protocol that its connection speaks. */
export function encodeReply(reply: Reply, protocol: Protocol): string {
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if (typeof reply === 'number' || typeof reply === 'bigint') return `:${reply}\r\n`;
  if (reply === null) return protocol === 3 ? '_\r\n' : '$-1\r\n';
  if (reply instanceof Status) return `+${reply.text}\r\n`;
  // A line ends the answer, so none may be inside.
  if (reply instanceof RedisError) return `-${reply.message.replace(/[\r\n]/g, ' ')}\r\n`;
  if (reply instanceof Map) return encodeMap(reply as ReadonlyMap<string, Reply>, protocol);
  const items = [...(reply as Iterable<Reply>)];
  const type = protocol === 3 && reply instanceof Set ? '~' : '*';
  return `${type}${items.length}\r\n${items.map((item) => encodeReply(item, protocol)).join('')}`;
}

/** RESP2 has no maps: names and values follow each other there. */
function encodeMap(map: ReadonlyMap<string, Reply>, protocol: Protocol): string {
  const head = protocol === 3 ? `%${map.size}` : `*${2 * map.size}`;
  const entries = [...map].map(([name, value]) => encodeReply(name, protocol) + encodeReply(value, protocol));
  return `${head}\r\n${entries.join('')}`;
}
