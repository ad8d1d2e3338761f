/* How a clerk's requests identify it and its writes. Students choose the fields, so we find them by their values. */
import type { Sentence } from '@lockstep/sentences';
import { quote } from '../values.ts';
import { findText, hasString, leavesOf, partAt, showPath } from './data.ts';
import { payloadOf, type Operation, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** The ids and sequence numbers of a request, by their field's path, such as `.clientId` and `.seq`. */
export type Ids = ReadonlyMap<string, unknown>;

/** These fields say where a request goes or what it asks for, and not who sent it. */
const NOT_AN_ID = /version|shard|gid|group|conf/i;

/** Returns the ids in one of a write's requests, by default the last. We take any value with a digit for an id. */
export function idsOf(store: StoreRun, write: Operation, position = -1): Ids {
  const request = store.callsOf(write).at(position)?.value;
  const payload: unknown[] = payloadOf(write.input);
  const ids = new Map<string, unknown>();
  for (const { path, value } of leavesOf(request)) {
    if (payload.includes(value) || !/\d/.test(String(value))) continue;
    const field = showPath(path);
    if (!NOT_AN_ID.test(field)) ids.set(field, value);
  }
  return ids;
}

/** True if an id is too long to be a counter. */
export function isRandom(id: unknown): boolean {
  return typeof id === 'number' ? Math.abs(id) > 1e6 : String(id).length >= 5;
}

/** Says that a write was sent again, and which ids and numbers differ between its first request and its last. */
export function describeRetry(store: StoreRun, write: Operation): Sentence {
  const firstIds = idsOf(store, write, 0);
  const changes: Sentence[] = [];
  for (const [field, after] of idsOf(store, write)) {
    const before = firstIds.get(field);
    if (before !== after) changes.push(say('change', { field, before: quote(before), after: quote(after) }));
  }
  const values = { node: write.called.node, changes };
  if (changes.length > 0) return say('resent changed', values);
  return say(firstIds.size > 0 ? 'resent' : 'resent without ids', values);
}

/** Says what a snapshot or a shard holds about a write's clerk. It needs a random id that only this clerk sends. */
export function describeSession(store: StoreRun, write: Operation, data: unknown): Sentence[] {
  const [firstCall] = store.callsOf(write);
  const ids = [...idsOf(store, write)];
  const clerkId = ids.find(([, id]) => isRandom(id) && !isSentByOtherClient(store, id, firstCall?.node));
  if (clerkId === undefined || data === undefined) return [];
  const [field, id] = clerkId;
  // If the clerk changed its id for a retry, the data rightly lacks the new one.
  if (findText(firstCall?.value, String(id)) === undefined) return [];

  const found = findText(data, String(id));
  if (found === undefined) return [say('no session', { field, id: quote(id) })];
  // The session is either stored under the id, or is the object or pair that contains the id.
  const path = found.value === id ? found.path.slice(0, -1) : found.path;
  const session = quote(partAt(data, path), 120);
  return [say('session', { field, path: showPath(path), data: session })];
}

/** A long string that other clients send too is a constant, and no id. Servers may pass on any clerk's id. */
function isSentByOtherClient(store: StoreRun, id: unknown, client: string | undefined): boolean {
  if (typeof id !== 'string') return false;
  return store.calls.some((call) => {
    const isOtherClient = call.node !== client && store.groupOf(call.node).length === 0;
    return isOtherClient && hasString(call.value, id);
  });
}
