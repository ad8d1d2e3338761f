/* How a clerk's requests identify it and its writes. Students choose the fields, so we find them by their values. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Finding } from '../../suite/explainer.ts';
import { groupBy } from '../../trace/group-by.ts';
import { quote } from '../values.ts';
import { findText, hasString, leavesOf, partAt, showPath } from './data.ts';
import { callOf, nameOf } from './requests.ts';
import { keysOf, writesOf, type Operation, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** The numbers and ids in a write's request, by field. */
type Ids = ReadonlyMap<string, unknown>;

/** These fields say where a request goes or what it asks for, and not who sent it. */
const NO_IDS = /version|shard|gid|group|conf/i;

/** How many earlier writes we compare a write with. */
const MAX_COMPARED = 300;

/** Finds an earlier write that a server could confuse with one that had no effect. */
export function findLookalike(store: StoreRun, write: Operation): Finding | undefined {
  const endMs = write.copies[0]?.atMs ?? write.returned?.atMs ?? Infinity;
  const writes = store.operations
    .filter((one) => one !== write && 'value' in one.input && (one.copies[0] ?? one.called).atMs <= endMs)
    .slice(-MAX_COMPARED);
  const all = new Map([...writes, write].map((one) => [one, idsOf(store, one)]));
  const own: Ids = all.get(write) ?? new Map();
  if (own.size === 0) return undefined;
  const isEqualIn = (fields: readonly string[], one: Operation): boolean =>
    fields.every((field) => all.get(one)?.get(field) === own.get(field));
  const byClerk = groupBy(
    [...all.keys()].filter((one) => all.get(one)?.size !== 0),
    ({ clerk }) => clerk,
  );
  // A clerk's id is the same in all of its requests. If another field is random, that one identifies the write.
  const idFields = [...own.keys()].filter((field) =>
    byClerk.every((same) => new Set(same.map((one) => all.get(one)?.get(field))).size === 1),
  );
  const isCounted = [...own].every(([field, value]) => idFields.includes(field) || !isRandom(value));
  const isNamed = idFields.some((field) => /cl(?:ient|erk)|id$/i.test(field) || !isEqualForAll(field));
  const rival = writes.findLast(
    (one) => one.clerk !== write.clerk && isEqualIn(isCounted && isNamed ? idFields : [...own.keys()], one),
  );
  const twin = writes.findLast((one) => isEqualIn([...own.keys()], one));
  const position = store.operations.indexOf(write);
  const overtaker = writes.findLast(
    (one) => one.clerk === write.clerk && store.operations.indexOf(one) > position && isBefore(one, write),
  );
  const other = (isNamed ? rival : undefined) ?? (isNamed || !isCounted ? twin : undefined) ?? overtaker;
  if (other === undefined) return undefined;
  const values = { write: nameOf(write), other: callOf(other) };
  const id = idFields.map((field) => `${field} = ${quote(own.get(field))}`);
  const summary =
    other === rival
      ? say('shared id', { ...values, clerk: write.clerk, other: other.clerk, id: id.slice(0, 2) })
      : say(other === twin ? 'reused id' : 'overtaken write', values);
  return { summary, evidence: [other, write].map((one) => describeIds(store, one)) };

  function isEqualForAll(field: string): boolean {
    return byClerk.every(([one]) => isEqualIn([field], one));
  }
}

function idsOf(store: StoreRun, write: Operation): Ids {
  const payload: unknown[] = [...keysOf(write.input), ...writesOf(write.input).map(({ value }) => value)];
  const leaves = leavesOf(store.callsOf(write).at(-1)?.value);
  const fields = leaves.map(({ path, value }) => [showPath(path), value] as const);
  return new Map(
    fields.filter(
      ([field, value]) => !payload.includes(value) && /\d/.test(String(value)) && !NO_IDS.test(field),
    ),
  );
}

function describeIds(store: StoreRun, write: Operation): Evidence {
  const fields = [...idsOf(store, write)].map(([field, value]) => `${field} = ${quote(value)}`);
  const sentence = say('sent with', { clerk: write.clerk, write: callOf(write), fields: fields.slice(0, 4) });
  return { at: store.callsOf(write)[0], sentence };
}

function isRandom(value: unknown): boolean {
  return typeof value === 'number' ? Math.abs(value) > 1e6 : /^(?=.*\d).{5}/.test(String(value));
}

function isBefore({ copies: [one] }: Operation, { copies: [other] }: Operation): boolean {
  if (one === undefined || other === undefined) return false;
  return one.kind === 'applied' && other.kind === 'applied'
    ? one.node === other.node && one.index < other.index
    : one.event < other.event;
}

/** Says what a snapshot or a shard holds about a write's clerk. It needs a random id that only this clerk sends. */
export function describeSession(store: StoreRun, write: Operation, data: unknown): Sentence[] {
  const [call] = store.callsOf(write);
  const isOwn = (value: unknown): boolean =>
    typeof value !== 'string' ||
    store.calls.every(
      (other) =>
        other.node === call?.node || store.groupOf(other.node).length > 0 || !hasString(other.value, value),
    );
  const [field, id] = [...idsOf(store, write)].find(([, value]) => isRandom(value) && isOwn(value)) ?? [];
  if (field === undefined || data === undefined) return [];
  const found = findText(data, String(id));
  if (found === undefined) return [say('no session', { field, id: quote(id) })];
  const path = found.value === id ? found.path.slice(0, -1) : found.path;
  return [say('session', { field, path: showPath(path), data: quote(partAt(data, path), 120) })];
}
