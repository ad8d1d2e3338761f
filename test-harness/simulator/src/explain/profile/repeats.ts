/* Finds the calls that send their receiver something that it has been sent before. */
import { sizeOf } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun } from '../../suite/explainer.ts';
import { groupBy } from '../../trace/group-by.ts';
import { OMITTED, type Sent } from '../../trace/record.ts';
import { methodOf } from '../calls.ts';
import { largestFirst, sumOf } from '../shares.ts';
import { findPart, fingerprint, leavesOf, showPath } from '../store/data.ts';
import { contains, isNested, quote } from '../values.ts';
import { say } from './words.ts';

/** Maps each call that is a repeat to the latest call that sent the same. */
export type Repeats = ReadonlyMap<Sent, Sent>;

/** The whole texts of larger values wouldn't fit into memory. */
const MAX_PRINTED_BYTES = 1000;

/** A run can send millions of items, so we compare long batches only by this many at their two ends. */
const COMPARED_ITEMS = 8;

/** Returns the batch that a request carries, such as log entries: its first list of objects or lists. */
export function itemsOf(request: unknown): {
  readonly path: string | Sentence;
  readonly items: readonly unknown[];
} {
  const { path = [], value } = findPart(request, (part) => Array.isArray(part) && part.some(isNested)) ?? {};
  return {
    path: path.length === 0 ? say('its list', {}) : showPath(path),
    items: Array.isArray(value) ? value : [],
  };
}

/** Returns a text for each item of a call's batch, or for its whole request. */
function printsOf({ value }: Sent, most = Infinity): string[] {
  const { items } = itemsOf(value);
  const some = items.length > most ? [...items.slice(0, most / 2), ...items.slice(-most / 2)] : items;
  return (value === OMITTED ? [] : items.length > 0 ? some : [value]).map((one) =>
    sizeOf(one) > MAX_PRINTED_BYTES ? `${sizeOf(one)} ${quote(one, Infinity)}` : fingerprint(one),
  );
}

/** A call is a repeat if its receiver was already sent the same request, or at least half of its batch. */
export function repeatsIn(calls: readonly Sent[]): Repeats {
  const [latest, repeats] = [new Map<string, Sent>(), new Map<Sent, Sent>()];
  for (const call of calls) {
    const keys = printsOf(call, COMPARED_ITEMS).map((print) => `${call.node} ${call.to} ${print}`);
    const known = keys.flatMap((key) => latest.get(key) ?? []);
    if (known[0] !== undefined && 2 * known.length >= keys.length) repeats.set(call, known[0]);
    for (const key of keys) latest.set(key, call);
  }
  return repeats;
}

/** Tells a request with data from a heartbeat or a poll: it has a batch, bytes, or a text that is on some disk. */
export function isData({ disks }: FailedRun<unknown>, request: unknown): boolean {
  const stored = [...disks.values()].map((disk) => [...disk]);
  const isStored = (part: unknown): boolean =>
    typeof part === 'string' && part.length > 1 && !disks.has(part) && contains(stored, part);
  const leaves = leavesOf(request).slice(0, 20);
  return (
    itemsOf(request).items.length > 0 ||
    leaves.some(({ value }) => value instanceof Uint8Array || isStored(value))
  );
}

/** Says how little of what was sent was new, and what had become of the earlier calls. */
export function describeRepeats(calls: readonly Sent[], repeats: Repeats, example: Sent): Sentence {
  const { path, items } = itemsOf(example.value);
  const alike = calls.filter(({ value }) => itemsOf(value).items.length > 0 === items.length > 0);
  const sent = sumOf(alike, ({ value, weight = 1 }) => weight * (itemsOf(value).items.length || 1));
  // Equal requests mostly share one copy in the record.
  const prints = groupBy(alike, ({ value }) => value).flatMap(([call]) => printsOf(call));
  const states = [...repeats].map(([{ atMs }, { returned, deadlineMs }]) =>
    returned?.isInTime === true && returned.atMs <= atMs ? 'answered' : deadlineMs > atMs ? 'open' : 'failed',
  );
  const [[state] = ['failed' as const]] = largestFirst(states, (one) => one);
  const { size: distinct } = new Set(prints);
  const values = {
    method: methodOf(example),
    path,
    sent,
    distinct,
    why: say(`again/${state}`, {}),
  };
  return say(items.length > 0 ? 'same data' : distinct > 1 ? 'same request' : 'one request', values);
}
