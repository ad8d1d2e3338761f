import type { RunningStore, StoreClient } from './store.ts';
import { readdirSync } from 'node:fs';
import { countsOf } from '../measure.ts';

/** The default value size of etcd's own benchmark. */
const VALUE = 'v'.repeat(256);
const KEYS = 10_000;

/** The results of a load test. */
export interface Figure {
  readonly perSecond: number;
  /** The median latency in ms. */
  readonly median: number;
  readonly longest: number;
  /** The CPU time per operation in µs, for the client and all servers together. */
  readonly processorUs: number | undefined;
}

/** The operations that are measured. */
export type Op = 'put' | 'get';

/** Measures a store for `ms` with `inFlight` requests in flight, after a warm-up that takes a quarter as long. */
export async function measure(store: RunningStore, op: Op, inFlight: number, ms: number): Promise<Figure> {
  const clients = await store.connect(inFlight);
  const began = performance.now();
  const from = began + ms / 4;
  const until = from + ms;
  const times: number[] = [];
  const processorBefore = processorMs();
  let ended = 0;
  let next = 0;
  const work = async (client: StoreClient): Promise<void> => {
    for (let start = performance.now(); start < until;) {
      const key = `key-${(next = (next + 7919) % KEYS)}`;
      await (op === 'put' ? client.put(key, VALUE) : client.get(key));
      const end = performance.now();
      ended++;
      if (end >= from && end < until) times.push(end - start);
      start = end;
    }
  };
  await Promise.all(clients.map(work));
  const processor = processorBefore === undefined ? undefined : (processorMs() ?? NaN) - processorBefore;
  times.sort((a, b) => a - b);
  return {
    perSecond: (times.length / ms) * 1000,
    median: times[Math.floor(times.length / 2)] ?? NaN,
    longest: times.at(-1) ?? NaN,
    processorUs: processor === undefined ? undefined : (processor * 1000) / ended,
  };
}

/** Returns the CPU time of this process and its descendants in ms, or `undefined` without `/proc`. */
export function processorMs(): number | undefined {
  if (countsOf() === undefined) return undefined;
  const all = readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((name) => ({ pid: Number(name), ...countsOf(name) }));
  const below = (pid: number): number =>
    all.reduce(
      (sum, one) => sum + (one.pid === pid ? (one.ownMs ?? 0) : one.parent === pid ? below(one.pid) : 0),
      0,
    );
  return below(process.pid);
}
