/* How a clerk's requests identify it and its writes. Students choose the fields, so we find them by their values. */
import type { Sentence } from '@lockstep/sentences';
import type { Finding } from '../../suite/explainer.ts';
import { groupBy } from '../../trace/group-by.ts';
import { factsOf } from '../facts.ts';
import { contains, quote } from '../values.ts';
import { findText, fingerprint, hasString, leavesOf, partAt, showPath } from './data.ts';
import { callOf, nameOf } from './requests.ts';
import { keysOf, writesOf, type Operation, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** These fields say where a request goes or what it asks for, and not who sent it. */
const NO_ID = /version|shard|gid|group|conf/i;

/** Only its name shows that a field is an id if all clerks have the same. */
const ID = /cl(?:ient|erk)|id$/i;

/** How many earlier writes we compare a write with. */
const MAX_COMPARED = 300;

/** Finds an earlier write that a server could confuse with one that had no effect. */
export function findLookalike(store: StoreRun, write: Operation): Finding | undefined {
  const own = idsOf(store, write);
  const hasShown = ({ output }: Operation): boolean =>
    writesOf(write.input).some(({ value }) => contains(output, value));
  if (own.size === 0 || !('value' in write.input) || store.operations.some(hasShown)) return undefined;
  const arrivalOf = (one: Operation): number =>
    (one.copies[0] ?? store.answerAt(one.returned) ?? one.called).atMs;
  const endMs = write.returned === undefined ? Infinity : arrivalOf(write);
  const writes = store.operations.filter(
    (one) => one !== write && 'value' in one.input && one.called.atMs <= endMs,
  );
  const all = new Map([...writes.slice(-MAX_COMPARED), write].map((one) => [one, idsOf(store, one)]));
  const earlier = [...all.keys()].filter(
    (one) => one !== write && all.get(one)?.size !== 0 && arrivalOf(one) <= endMs,
  );
  const matches = (fields: readonly string[], one: Operation, other = write): boolean =>
    fields.every((field) => all.get(one)?.get(field) === all.get(other)?.get(field));
  // A clerk's id is the same in all of its requests. If another field is random, that one identifies the write.
  const byClerk = groupBy([...earlier, write], ({ clerk }) => clerk);
  const fields = [...own.keys()];
  const ids = fields.filter((field) =>
    byClerk.every((same) => same.every((one) => matches([field], one, same[0]))),
  );
  const isCounted = fields.every((field) => ids.includes(field) || !isRandom(own.get(field)));
  const hasId =
    isCounted && ids.some((field) => ID.test(field) || earlier.some((one) => !matches([field], one)));
  const rival = earlier.findLast((one) => hasId && one.clerk !== write.clerk && matches(ids, one));
  const twin = earlier.findLast((one) => (hasId || !isCounted) && matches(fields, one));
  // A write that was overtaken and then ignored gets the result of the other one.
  const later = store.operations.slice(store.operations.indexOf(write) + 1);
  const overtaker = later.findLast(
    (one) =>
      one.clerk === write.clerk &&
      earlier.includes(one) &&
      one.output === write.output &&
      keysOf(one.input)[0] === keysOf(write.input)[0],
  );
  // Two clerks' first writes may get equal replies by chance, unless that reply is invalid for one of them.
  const compared =
    write.returned === undefined ? fields.filter((field) => !isRandom(own.get(field))) : fields;
  const echoed = earlier.findLast(
    (one) => compared.length > 0 && matches(compared, one) && haveSameReply(store, one, write),
  );
  const other = rival ?? twin ?? overtaker ?? echoed;
  if (other === undefined) return undefined;
  const [idField = ''] = [...ids.filter((field) => ID.test(field)), ...ids];
  const id = `${idField} = ${quote(own.get(idField))}`;
  const evidence = [other, write].map((one) => {
    const shown = [...(all.get(one) ?? [])].slice(0, 4).map(([field, value]) => `${field} = ${quote(value)}`);
    const sentence = say('sent with', { clerk: one.called.node, write: callOf(one), fields: shown });
    return { at: store.callsOf(one)[0], sentence };
  });
  if (rival !== undefined) return { summary: describeSharedId(store, write, rival, id), evidence };
  const likeness = twin ? 'reused id' : overtaker ? 'overtaken write' : 'reused number';
  return { summary: say(likeness, { write: nameOf(write), other: callOf(other) }), evidence };
}

/** Says where the two clerks with one id are. That shows what the id lacks: the machine, the boot, or the clerk. */
function describeSharedId({ run }: StoreRun, write: Operation, rival: Operation, id: string): Sentence {
  const [{ node, event }, earlier] = [write.called, rival.called];
  const values = { write: nameOf(write), id };
  if (earlier.node !== node) return say('shared id', { ...values, clerk: node, other: earlier.node });
  const hasRestarted = factsOf(run, 'crash').some(
    (crash) => crash.node === node && earlier.event < crash.event && crash.event < event,
  );
  return say(hasRestarted ? 'shared id, restart' : 'shared id, one machine', { ...values, node });
}

/** True if a server without a log gave two writes the same first reply. */
function haveSameReply({ replies }: StoreRun, ...writes: [Operation, Operation]): boolean {
  const [a, b] = writes.map(({ copies }) => replies.find(({ received }) => received === copies[0]));
  return a !== undefined && b !== undefined && fingerprint(a.value) === fingerprint(b.value);
}

/** Says that a write was sent again, and which ids and numbers differ between its first request and its last. */
export function describeRetry(store: StoreRun, write: Operation): Sentence {
  const first = idsOf(store, write, 0);
  const changes = [...idsOf(store, write)]
    .filter(([field, value]) => first.get(field) !== value)
    .map(([field, value]) => say('change', { field, before: quote(first.get(field)), after: quote(value) }));
  const id = changes.length > 0 ? 'resent changed' : first.size > 0 ? 'resent' : 'resent without ids';
  return say(id, { node: write.called.node, changes });
}

/** Returns the numbers and ids in one of a write's requests, by field. */
function idsOf(store: StoreRun, write: Operation, position = -1): ReadonlyMap<string, unknown> {
  const payload: unknown[] = [...keysOf(write.input), ...writesOf(write.input).map(({ value }) => value)];
  const fields = leavesOf(store.callsOf(write).at(position)?.value)
    .filter(({ value }) => !payload.includes(value) && /\d/.test(String(value)))
    .map(({ path, value }) => [showPath(path), value] as const);
  return new Map(fields.filter(([field]) => !NO_ID.test(field)));
}

function isRandom(value: unknown): boolean {
  return typeof value === 'number' ? Math.abs(value) > 1e6 : String(value).length >= 5;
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
  // If the clerk changed its id for a retry, the data rightly lacks the new one.
  if (field === undefined || data === undefined || !findText(call?.value, String(id))) return [];
  const found = findText(data, String(id));
  if (found === undefined) return [say('no session', { field, id: quote(id) })];
  const path = found.value === id ? found.path.slice(0, -1) : found.path;
  return [say('session', { field, path: showPath(path), data: quote(partAt(data, path), 120) })];
}
