/**
 * The packets of the key/value guest. All numbers are little-endian.
 *
 *     request  client:4  number:4  operation:1  keyLength:1  valueLength:2  ttlMs:4  key  value
 *     reply    client:4  number:4  status:1     keyLength:1  valueLength:2  zero:4   key  value
 *
 * A client gives its requests increasing numbers, and retries with the same number until it gets a reply. The guest
 * executes each request once, and sends the original reply to duplicates. It remembers the last request from each of
 * {@link KV_CLIENTS} clients.
 */
export interface KvRequest {
  /** The sender, from 1 to {@link KV_CLIENTS}. The reply is addressed to it. */
  readonly client: number;
  /** Must be higher than in all of this client's earlier requests. */
  readonly number: number;
  /**
   * `get` reads a value, `put` replaces it, and `append` adds to its end. `create` stores the value under a new,
   * random key of eight hexadecimal digits, and replies with that key.
   */
  readonly operation: KvOperation;
  /** At most {@link KV_KEY_BYTES} bytes of UTF-8. Empty for `create`. */
  readonly key: string;
  /** Empty for `get`. A value of more than {@link KV_VALUE_BYTES} bytes of UTF-8 gets the reply `full`. */
  readonly value: string;
  /** For `put` and `create`, the milliseconds until the key expires. If this is 0 or absent, it never expires. */
  readonly ttlMs?: number;
}

/** The operations of the key/value guest. */
export type KvOperation = 'get' | 'put' | 'append' | 'create';

/** A reply from the key/value guest. */
export interface KvReply {
  readonly client: number;
  readonly number: number;
  /**
   * `none` means that a `get` found no such key. `full` means that there was no room, so nothing changed. `bad` means
   * that the request was invalid.
   */
  readonly status: 'ok' | 'none' | 'full' | 'bad';
  /** The new key for a `create`, and empty otherwise. */
  readonly key: string;
  /** The value for a `get`, and empty otherwise. */
  readonly value: string;
}

/** The number of clients that the guest supports. */
export const KV_CLIENTS = 16;

/** The maximum size of a key in bytes. */
export const KV_KEY_BYTES = 32;

/** The maximum size of a value in bytes. */
export const KV_VALUE_BYTES = 512;

/** The maximum number of keys. */
export const KV_KEYS = 128;

const OPERATIONS: readonly KvOperation[] = ['get', 'put', 'append', 'create'];
const STATUSES: readonly KvReply['status'][] = ['ok', 'none', 'full', 'bad'];
const HEADER_BYTES = 16;

/** Encodes a request as a packet. */
export function encodeKvRequest(request: KvRequest): Uint8Array {
  const text = new TextEncoder();
  const key = text.encode(request.key);
  const value = text.encode(request.value);
  const packet = new Uint8Array(HEADER_BYTES + key.length + value.length);
  const view = new DataView(packet.buffer);
  view.setUint32(0, request.client, true);
  view.setUint32(4, request.number, true);
  view.setUint8(8, OPERATIONS.indexOf(request.operation) + 1);
  view.setUint8(9, key.length);
  view.setUint16(10, value.length, true);
  view.setUint32(12, request.ttlMs ?? 0, true);
  packet.set(key, HEADER_BYTES);
  packet.set(value, HEADER_BYTES + key.length);
  return packet;
}

/** Decodes a packet from the guest. Returns undefined if it isn't a valid reply. */
export function decodeKvReply(packet: Uint8Array): KvReply | undefined {
  if (packet.length < HEADER_BYTES) return undefined;
  const view = new DataView(packet.buffer, packet.byteOffset, packet.length);
  const status = STATUSES[view.getUint8(8)];
  const valueStart = HEADER_BYTES + view.getUint8(9);
  if (status === undefined || packet.length !== valueStart + view.getUint16(10, true)) return undefined;
  const text = new TextDecoder();
  return {
    client: view.getUint32(0, true),
    number: view.getUint32(4, true),
    status,
    key: text.decode(packet.subarray(HEADER_BYTES, valueStart)),
    value: text.decode(packet.subarray(valueStart)),
  };
}
