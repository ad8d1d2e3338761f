/*
 * Finds the calls that send their receiver something that it has been sent before. For example, a leader that never
 * advances nextIndex sends the same entries with every heartbeat.
 */
import { sizeOf } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun } from '../../suite/explainer.ts';
import { firstOfEach } from '../../trace/groups.ts';
import { OMITTED, type SentFact } from '../../trace/record.ts';
import { methodOf } from '../calls.ts';
import { largestFirst, sumOf } from '../shares.ts';
import { findPart, fingerprint, leavesOf, showPath } from '../store/data.ts';
import { contains, isNested, quote } from '../values.ts';
import { say } from './words.ts';

/** Maps each call that is a repeat to the latest call that sent the same. */
export type Repeats = ReadonlyMap<SentFact, SentFact>;

/** The whole texts of larger values wouldn't fit into memory. */
const MAX_PRINTED_BYTES = 1000;

/** A run can send millions of items, so we compare long batches only by this many at their two ends. */
const COMPARED_ITEMS = 8;

/** Each field costs a search of all disks, so we look for data only in a request's first fields. */
const MAX_SEARCHED_FIELDS = 20;

/** Returns the batch that a request carries, such as log entries: its first list of objects or lists. */
export function itemsOf(request: unknown): {
  readonly path: string | Sentence;
  readonly items: readonly unknown[];
} {
  const batch = findPart(request, (part) => Array.isArray(part) && part.some(isNested));
  const { path = [], value } = batch ?? {};
  return {
    path: path.length === 0 ? say('its list', {}) : showPath(path),
    items: Array.isArray(value) ? value : [],
  };
}

function batchSizeOf({ value }: SentFact): number {
  return itemsOf(value).items.length;
}

/** Returns a fingerprint of each item of a call's batch, or of its whole request if it has no batch. */
function fingerprintsOf({ value }: SentFact, maxItems = Infinity): string[] {
  if (value === OMITTED) return [];
  const { items } = itemsOf(value);
  if (items.length === 0) return [boundedFingerprint(value)];
  if (items.length <= maxItems) return items.map(boundedFingerprint);
  const ends = [...items.slice(0, maxItems / 2), ...items.slice(-maxItems / 2)];
  return ends.map(boundedFingerprint);
}

function boundedFingerprint(value: unknown): string {
  const bytes = sizeOf(value);
  return bytes > MAX_PRINTED_BYTES ? `${bytes} ${quote(value, Infinity)}` : fingerprint(value);
}

/** A call is a repeat if its receiver was already sent the same request, or at least half of its batch. */
export function repeatsIn(calls: readonly SentFact[]): Repeats {
  const lastCallWith = new Map<string, SentFact>();
  const repeats = new Map<SentFact, SentFact>();
  for (const call of calls) {
    const keys = fingerprintsOf(call, COMPARED_ITEMS).map((item) => `${call.node} ${call.to} ${item}`);
    const earlierCalls = keys.flatMap((key) => lastCallWith.get(key) ?? []);
    const [original] = earlierCalls;
    if (original !== undefined && earlierCalls.length >= keys.length / 2) repeats.set(call, original);
    for (const key of keys) lastCallWith.set(key, call);
  }
  return repeats;
}

/** Tells a request with data from a heartbeat or a poll: it has a batch, bytes, or a text that is on some disk. */
export function isData({ disks }: FailedRun<unknown>, request: unknown): boolean {
  if (itemsOf(request).items.length > 0) return true;
  const stored = [...disks.values()].map((disk) => [...disk]);
  const leaves = leavesOf(request).slice(0, MAX_SEARCHED_FIELDS);
  return leaves.some(({ value }) => {
    if (value instanceof Uint8Array) return true;
    if (typeof value !== 'string' || value.length <= 1) return false;
    // A heartbeat has its sender's name, and a disk may have that too, as a vote.
    const isNodeName = disks.has(value);
    return !isNodeName && contains(stored, value);
  });
}

/** Says how little of what was sent was new, and what had become of the earlier calls. */
export function describeRepeats(calls: readonly SentFact[], repeats: Repeats, example: SentFact): Sentence {
  const { path, items } = itemsOf(example.value);
  const hasBatch = items.length > 0;
  // One method may carry both batches and empty heartbeats. Count only the calls that are like the example.
  const alike = calls.filter((call) => (hasBatch ? batchSizeOf(call) > 0 : batchSizeOf(call) === 0));
  const sent = sumOf(alike, (call) => (call.weight ?? 1) * (hasBatch ? batchSizeOf(call) : 1));
  // Equal requests mostly share one copy in the record, so we need to fingerprint each copy only once.
  const requests = firstOfEach(alike, ({ value }) => value);
  const distinct = new Set(requests.flatMap((call) => fingerprintsOf(call))).size;

  const states = [...repeats].map(([repeat, original]) => stateAt(repeat.atMs, original));
  const [commonest] = largestFirst(states, (state) => state);
  const why = say(`again/${commonest?.[0] ?? 'failed'}`, {});

  const values = { method: methodOf(example), path, sent, distinct, why };
  if (hasBatch) return say('same data', values);
  return say(distinct > 1 ? 'same request' : 'one request', values);
}

/** Returns what the sender of a call knew about it at some time. */
function stateAt(atMs: number, { returned, deadlineMs }: SentFact): 'answered' | 'open' | 'failed' {
  if (returned?.isInTime === true && returned.atMs <= atMs) return 'answered';
  return deadlineMs > atMs ? 'open' : 'failed';
}
