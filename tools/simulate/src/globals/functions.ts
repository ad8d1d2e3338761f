/* Answers the usual functions for time and randomness from a node's Host. UUIDs are the same as in a lab. */
import type { Host, NodeId } from '@lockstep/api';
import { EPOCH_MS, makeUuid } from '@lockstep/runner/compartment/globals';
import { wallClockMs } from '@lockstep/simulator/suite';
import { crc32 } from 'node:zlib';
import { NOW_AT } from './temporal.ts';
import { firstTick, NodeTimer, ticks } from './timers.ts';

/** One boot of a node. */
export interface Machine extends Pick<Host, 'clock' | 'random'> {
  /** The clock's reading at the boot. */
  readonly bootMs: number;
  /** See {@link dateOffsets}. */
  readonly dateOffsetMs: number;
  /** Called whenever the node uses one of these functions. */
  readonly onUse: () => void;
}

type Simulated = (machine: Machine, ...args: never[]) => unknown;

const MAX_OFFSET_MS = 100;

/**
 * Returns how many ms each node's date is ahead. It makes no choice in the run, so only code that reads a date is
 * affected. The offsets differ, because code may seed a generator with its date.
 */
export function dateOffsets(seed: string, ids: readonly NodeId[]): Map<NodeId, number | undefined> {
  const unused: number[] = [];
  const take = (id: NodeId): number | undefined => {
    if (unused.length === 0) unused.push(...Array(MAX_OFFSET_MS + 1).keys());
    return unused.splice(crc32(`${id} ${seed}`) % unused.length, 1)[0];
  };
  return new Map(ids.map((id) => [id, take(id)]));
}

/** Returns the time of day, which goes on after a crash. */
export const dateMs = ({ dateOffsetMs, clock }: Machine): number =>
  EPOCH_MS + dateOffsetMs + wallClockMs(clock);
/** A real process never sees 0, and libraries use that for "not set". */
export const uptimeMs = ({ clock, bootMs }: Machine): number => clock.now() - bootMs + 1;

/** The functions that change nothing, so a condition may call them. */
export const CLOCKS: Readonly<Record<string, Simulated>> = {
  Date: (machine) => new Date(dateMs(machine)).toString(),
  'Date.now': (machine) => Math.floor(dateMs(machine)),
  ...Object.fromEntries(
    Object.entries(NOW_AT).map(([name, at]): [string, Simulated] => [
      `Temporal.Now.${name}`,
      (machine, zone) => at(dateMs(machine), zone),
    ]),
  ),
  'performance.now': uptimeMs,
  'process.uptime': (machine) => uptimeMs(machine) / 1000,
  'process.hrtime.bigint': (machine) => BigInt(Math.round(uptimeMs(machine) * 1e6)),
  'process.hrtime'(machine, [seconds = 0, nanoseconds = 0]: number[] = []) {
    const ns = Math.round(uptimeMs(machine) * 1e6) - seconds * 1e9 - nanoseconds;
    return [Math.floor(ns / 1e9), ns % 1e9];
  },
};

/** All simulated functions, by name. */
export const FUNCTIONS: Readonly<Record<string, Simulated>> = {
  ...CLOCKS,
  setTimeout: ({ clock }, run, ms, ...args) => new NodeTimer(clock, 'timeout', run, ms, args),
  setInterval: ({ clock }, run, ms, ...args) => new NodeTimer(clock, 'interval', run, ms, args),
  setImmediate: ({ clock }, run, ...args) => new NodeTimer(clock, 'immediate', run, 0, args),
  'promises.setTimeout': ({ clock }, ...args) => firstTick(clock, 'timeout', args),
  'promises.setInterval': ({ clock }, ...args) => ticks(clock, 'interval', args),
  'promises.setImmediate': ({ clock }, ...args) => firstTick(clock, 'immediate', [0, ...args]),
  'scheduler.wait': ({ clock }, ms, options) => firstTick(clock, 'timeout', [ms, undefined, options]),
  'scheduler.yield': ({ clock }) => firstTick(clock, 'immediate', []),
  'AbortSignal.timeout'({ clock }, ms) {
    const controller = new AbortController();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    clock.after(ms, () => controller.abort(reason));
    return controller.signal;
  },
  'Math.random': uniform,
  'crypto.randomUUID': ({ random }) => makeUuid(random)(),
  'crypto.getRandomValues': (machine, target) => fill(machine, target),
  'crypto.randomFillSync': fill,
  'crypto.randomFill': withCallback(fill),
  'crypto.randomBytes': withCallback((machine, size) => fill(machine, Buffer.alloc(size))),
  'crypto.randomInt': withCallback((machine, first: number, second?: number) => {
    const [min, max] = second === undefined ? [0, first] : [first, second];
    if (![min, max].every(Number.isSafeInteger)) throw new TypeError('randomInt() takes safe integers.');
    if (max <= min) throw new RangeError(`randomInt() needs a "max" above ${min}, not ${max}.`);
    return min + Math.floor(uniform(machine) * (max - min));
  }),
};

/** A Host draws 32 bits, but code that makes ids from the digits expects 52. */
function uniform({ random }: Machine): number {
  return (random.integer(0, 0xf_ffff) + random.uniform()) / 0x10_0000;
}

function fill(
  { random }: Machine,
  target: ArrayBuffer | ArrayBufferView,
  offset = 0,
  size?: number,
): unknown {
  const view = ArrayBuffer.isView(target) ? target : new DataView(target);
  const { BYTES_PER_ELEMENT: width = 1 } = view as Partial<Uint8Array>;
  const bytes = new DataView(view.buffer, view.byteOffset, view.byteLength);
  const end = size === undefined ? view.byteLength : (offset + size) * width;
  for (let at = offset * width; at < end; at++) bytes.setUint8(at, random.integer(0, 255));
  return target;
}

function withCallback(draw: Simulated): Simulated {
  return (machine, ...args) => {
    if (typeof args.at(-1) !== 'function') return draw(machine, ...args);
    const result = draw(machine, ...args.slice(0, -1));
    return void new NodeTimer(machine.clock, 'immediate', args.at(-1), 0, [null, result]);
  };
}
