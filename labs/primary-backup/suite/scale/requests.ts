import { encodeKvRequest, KV_CLIENTS, KV_KEYS, KV_VALUE_BYTES } from '@lockstep/guest-machine';

/**
 * What a request asks of the key/value guest. `again` reuses the previous request number, and `junk` is a packet that
 * gets no answer.
 */
export const KINDS = ['get', 'put', 'expiring', 'create', 'again', 'junk'] as const;

/** The kind and the size of a request. Each guest uses the fields that apply to it. */
export interface Request {
  readonly kind: (typeof KINDS)[number];
  /** The size of the packet. A key/value request has a value of this size, or the largest that fits. */
  readonly bytes: number;
  /** The instructions that the gauge runs before it answers. */
  readonly work: number;
}

/** A small request that every guest answers. */
export const SMALL: Request = { kind: 'get', bytes: 12, work: 100 };

/** How to keep one guest busy. */
export interface Workload {
  /** A typical request takes about this many instructions. */
  readonly instructions: number;
  /** Builds a packet. `number` must never decrease from one call to the next. */
  packet(number: number, request: Request): Uint8Array;
}

/** The lifetime of an `expiring` key, in ms. It is above 2^31 µs, and longer than any run. */
export const LIFETIME_MS = 4_000_000;

/** The instructions in one iteration of the gauge's work loop. */
const LOOP = 3;

/** This leaves room for one more key, which tests use to set the guest's timer. */
export const FILLED_KEYS = KV_KEYS - 1;

/**
 * Returns filler bytes that cycle through all values from 0 to 255. Without a header, no guest mistakes them for a
 * request.
 */
function pattern(number: number, bytes: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(bytes));
  for (let at = 0; at < bytes; at++) view.setUint8(at, number + 37 * at);
  return new Uint8Array(view.buffer);
}

/** Builds a request for the gauge or the disk guest: the client, the number and the loops of work. */
function withHeader(number: number, { kind, bytes, work }: Request): Uint8Array {
  if (kind === 'junk') return pattern(number, Math.min(bytes, 7));
  const packet = pattern(number, Math.max(bytes, 12));
  const view = new DataView(packet.buffer);
  for (const [i, word] of [1, number, Math.round(work / LOOP)].entries()) view.setUint32(4 * i, word, true);
  return packet;
}

function kvPacket(number: number, { kind, bytes }: Request): Uint8Array {
  if (kind === 'junk') return pattern(number, bytes);
  const header = { client: KV_CLIENTS, number, key: `key ${number % FILLED_KEYS}` };
  if (kind === 'get' || kind === 'again') return encodeKvRequest({ ...header, operation: 'get', value: '' });
  const value = String(number % 10).repeat(Math.min(bytes, KV_VALUE_BYTES));
  if (kind === 'create')
    return encodeKvRequest({ ...header, operation: 'create', key: '', value, ttlMs: 300 });
  return encodeKvRequest({ ...header, operation: 'put', value, ttlMs: kind === 'put' ? 0 : LIFETIME_MS });
}

/** The guests for the scale tests. `corners` computes for 15 ms and halts. */
export const WORKLOADS = {
  kv: { instructions: 3_000, packet: kvPacket },
  echo: { instructions: 1_500, packet: (number, { bytes }) => pattern(number, bytes) },
  gauge: { instructions: 1_500, packet: withHeader },
  disk: { instructions: 150_000, packet: withHeader },
  corners: { instructions: 1_500, packet: withHeader },
} as const satisfies Readonly<Record<string, Workload>>;

/** The name of a guest in {@link WORKLOADS}. */
export type Guest = keyof typeof WORKLOADS;
