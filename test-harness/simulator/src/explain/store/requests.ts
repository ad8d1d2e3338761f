/* Describes operations, and the requests that were sent for them. */
import { transactions } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { Stall } from '../../suite/verdict.ts';
import { IN_FLIGHT_MS } from '../calls.ts';
import { factsOf, leaderAt, leadOf, listNodes } from '../facts.ts';
import { formatMs } from '../../text/index.ts';
import { cut } from '../../trace/bounded.ts';
import type { Sent } from '../../trace/record.ts';
import { quote, shapeOf } from '../values.ts';
import { groupBy } from '../../trace/group-by.ts';
import { findText, hasString, leavesOf, partAt, showPath } from './data.ts';
import { keysOf, writesOf, type Operation, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** Names an operation and its clerk. */
export function nameOf({ clerk, input }: Operation): Sentence {
  if (input.op === 'transact')
    return say('operation', { clerk, call: cut(String(transactions.describe?.(input, undefined)), 140) });
  const method = input.op === 'put-if' ? 'putIf' : input.op;
  const rest = input.op === 'get' ? [] : input.op === 'put-if' ? [input.value, input.version] : [input.value];
  return say('operation', {
    clerk,
    call: `${method}(${[input.key, ...rest].map((one) => quote(one)).join(', ')})`,
  });
}

/** Counts calls by their outcome, and lists the latest outcomes. */
export function describeOutcomes(calls: readonly Sent[]): Sentence[] {
  const outcomeOf = ({ received, reply, returned }: Sent): Sentence => {
    if (reply === undefined) return say(received === undefined ? 'not delivered' : 'no reply', {});
    return say(returned === undefined ? 'lost reply' : returned.isInTime ? 'reply' : 'late reply', {
      reply: quote(reply.value, 100),
    });
  };
  // The latest calls may simply be in flight.
  const lastMs = calls.at(-1)?.atMs ?? 0;
  const isLong = lastMs - (calls[0]?.atMs ?? 0) > 2 * IN_FLIGHT_MS;
  const settled = calls.filter(
    ({ atMs, returned }) => !isLong || returned !== undefined || atMs < lastMs - IN_FLIGHT_MS,
  );
  const alike = groupBy(
    settled.toReversed(),
    (call) => `${outcomeOf(call).id} ${shapeOf(call.reply?.value)}`,
  );
  return alike.slice(0, 4).map((same) => {
    const nodes = listNodes(same.map(({ to }) => to));
    return say('outcome', { count: same.length, nodes, outcome: outcomeOf(same[0]) });
  });
}

/** Says what a snapshot or a shard holds about a write's clerk. It needs a random id that only this clerk sends. */
export function describeSession(store: StoreRun, write: Operation, data: unknown): Sentence[] {
  const [call] = store.callsOf(write);
  const id = leavesOf(call?.value).find(({ value }) => {
    if (typeof value === 'number') return value > 1e6;
    if (typeof value !== 'string' || value.length < 5 || !/\d/.test(value) || hasString(write.input, value))
      return false;
    return store.calls.every(
      (other) =>
        other.node === call?.node || store.groupOf(other.node).length > 0 || !hasString(other.value, value),
    );
  });
  if (id === undefined || data === undefined) return [];
  const named = { field: showPath(id.path), id: quote(id.value) };
  const found = findText(data, String(id.value));
  if (found === undefined) return [say('no session', named)];
  const path = found.value === id.value ? found.path.slice(0, -1) : found.path;
  return [say('session', { ...named, path: showPath(path), data: quote(partAt(data, path)) })];
}

/** Compares a write's requests with each other. */
export function describeRetries(store: StoreRun, write: Operation): Sentence[] {
  const calls = store.callsOf(write).filter(({ received }) => received !== undefined);
  const [first, last] = [calls[0], calls.at(-1)];
  if (first === undefined || last === undefined) return [];
  const request = quote(first.value);
  if (first === last) return [say('sent once', { request })];
  const changes = leavesOf(last.value).flatMap(({ path, value }) => {
    const before = partAt(first.value, path);
    return before === value
      ? []
      : [say('change', { field: showPath(path), before: quote(before), after: quote(value) })];
  });
  return [changes.length === 0 ? say('same retry', { request }) : say('changed retry', { request, changes })];
}

/** Finds an earlier write that a server could confuse with this one: it has the same ids, or it overtook this one. */
export function describeLookalike(store: StoreRun, write: Operation): Sentence[] {
  const idsOf = (one: Operation): string | undefined => {
    const [copy] = one.copies;
    if (copy === undefined) return undefined;
    const own: unknown[] = [...keysOf(one.input), ...writesOf(one.input).map(({ value }) => value)];
    const ids = leavesOf(copy.kind === 'applied' ? copy.command : copy.call.value).map(({ value }) => value);
    return ids.filter((value) => !own.includes(value) && /\d/.test(String(value))).join();
  };
  const [ids, atMs] = [idsOf(write), write.copies[0]?.atMs ?? 0];
  const earlier = store.operations.filter(
    (one) => one !== write && (one.copies[0]?.atMs ?? Infinity) <= atMs,
  );
  const twin = ids === '' ? undefined : earlier.findLast((one) => idsOf(one) === ids);
  const later = store.operations.slice(store.operations.indexOf(write) + 1);
  const other =
    twin ??
    later.findLast(
      (one) => one.clerk === write.clerk && (one.copies[0]?.atMs ?? Infinity) <= atMs && isBefore(one, write),
    );
  const [call] = other === undefined ? [] : store.callsOf(other);
  if (other === undefined || call === undefined) return [];
  return [
    say(twin === undefined ? 'overtaken' : 'same ids', { clerk: other.clerk, request: quote(call.value) }),
  ];
}

function isBefore({ copies: [one] }: Operation, { copies: [other] }: Operation): boolean {
  return (
    one?.kind !== 'applied' ||
    other?.kind !== 'applied' ||
    (one.node === other.node && one.index < other.index)
  );
}

/** Describes the requests of an operation that never returned, and whether they reached the leader of `group`. */
export function describePending(store: StoreRun, operation: Operation, group: readonly string[]): Sentence[] {
  const { called } = operation;
  const head = say('pending', { operation: nameOf(operation), at: formatMs(called.atMs) });
  const all = store.callsOf(operation);
  const last = all.at(-1);
  const sinceMs = Math.max(called.atMs, recentMs(store));
  const calls = all.filter(({ atMs }) => atMs >= sinceMs);
  const summary = (
    some: readonly Sent[],
    atMs = sinceMs,
  ): { request: string; at: string; outcomes: Sentence[] } => ({
    request: quote(some.at(-1)?.value),
    at: formatMs(atMs),
    outcomes: describeOutcomes(some),
  });
  if (calls.length === 0) {
    if (last === undefined && factsOf(store.run, 'gap').length > 0) return [head];
    const end = last === undefined ? say('never sent', {}) : say('stopped', summary([last], last.atMs));
    const own = store.calls.filter(({ node, atMs }) => node === called.node && atMs >= sinceMs);
    return own.length === 0
      ? [head, end]
      : [head, end, say('other calls', { node: called.node, ...summary(own) })];
  }
  const parts = [head, say('retries', summary(calls))];
  const leader = leaderAt(store.run, group);
  if (leader === undefined) return group.length > 1 ? [...parts, say('no leader', { nodes: group })] : parts;
  const values = { node: leader.node, at: formatMs(leader.atMs) };
  return [...parts, say(calls.some(({ to }) => to === leader.node) ? 'leader' : 'leader not asked', values)];
}

/** Returns the start of the second half of the wait that timed out. Earlier faults have worn off by then. */
export function recentMs({ run }: StoreRun): number {
  return ((leadOf<Stall>(run, 'stall')?.sinceMs ?? 0) + run.endMs) / 2;
}

/** Returns the unanswered operations of the clients that the test was waiting for, oldest first. */
export function pendingOperations(store: StoreRun): Operation[] {
  const [lead, { endMs }] = [leadOf<Stall>(store.run, 'stall'), store.run];
  if (lead === undefined) return [];
  const boots = new Map(lead.waiting?.map((node) => [node, store.sinceBoot({ node, atMs: endMs })[0]?.atMs]));
  return store.operations.filter(
    ({ called, returned }) =>
      returned === undefined &&
      called.atMs >= (boots.get(called.node) ?? Infinity) &&
      called.atMs <= recentMs(store),
  );
}
