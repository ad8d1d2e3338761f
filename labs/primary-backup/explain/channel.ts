/* What happened on the channel between a primary and its backup. */
import type { NodeId } from '@lockstep/api';
import { describeCall, factsOf, fieldsOf, leadOf, noteAt, quote } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Lead, Received, Returned, Sent } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Recorded } from '../judges/record.ts';
import { roleOf, row, type Run } from './service.ts';
import { say } from './words.ts';

/** Even a reliable network reorders messages by up to this many ms. */
const JITTER_MS = 1;

/** Two requests of the same size count as equal if this much of their text is. */
const COMPARED_CHARS = 1_000;

/** At `atMs`, a server gave up on a healthy peer, or released an output that depends on what it did at `sinceMs`. */
export interface Decision extends Lead {
  readonly kind: 'suspicion' | 'unacknowledged';
  readonly node: NodeId;
  readonly atMs: number;
  readonly sinceMs?: number;
}

/** Shows the first request that could have carried an input to a backup, and a later one that overtook it. */
export function deliveryOf(run: Run, { node, atMs }: Recorded, to: NodeId): (Evidence | undefined)[] {
  const [first, ...later] = factsOf(run, 'sent').filter(
    (call) => call.node === node && call.to === to && call.atMs >= atMs,
  );
  if (first === undefined) return [{ sentence: say('nothing sent', { node, to }) }];
  // A lost request explains nothing if its retry arrived.
  const text = quote(first.value, COMPARED_CHARS);
  const retry = first.received
    ? undefined
    : later.find(
        ({ received, bytes, value }) =>
          received && bytes === first.bytes && quote(value, COMPARED_CHARS) === text,
      );
  if (retry !== undefined) return [{ at: retry, sentence: describeCall(retry) }];
  const arrivalOf = ({ received }: Sent): number => received?.atMs ?? Infinity;
  // The order can't matter to a backup that never got the first request.
  const next = first.received && later.find((call) => arrivalOf(call) < arrivalOf(first) - JITTER_MS);
  return [
    { at: first, sentence: describeCall(first) },
    next?.received && noteAt(next.received, say('overtook', { to, sent: formatMs(next.atMs) })),
    next && first.received && noteAt(first.received, say('arrived late', { to, sent: formatMs(first.atMs) })),
  ];
}

/** Shows a lost request with an entry from `fromCount` up to an input, if no other request delivered that entry. */
export function lostEntry(run: Run, due: Recorded, to: NodeId, fromCount: number): Evidence[] {
  const isCount = (one: unknown): boolean =>
    typeof one === 'number' && one > 0 && one >= fromCount && one <= due.count;
  // A retry may batch its entries differently, so we compare entries and not requests.
  const entriesIn = (value: unknown): string[] =>
    (Array.isArray(value) ? value : fieldsOf(value).map(([, part]) => part)).flatMap((part: unknown) =>
      fieldsOf(part).some(([, field]) => isCount(field)) ? quote(part) : entriesIn(part),
    );
  const calls = factsOf(run, 'sent').filter((call) => call.node === due.node && call.to === to);
  // A very long run has dropped some requests, or replaced their contents with a symbol.
  if (factsOf(run, 'gap').length > 0 || calls.some(({ value }) => typeof value === 'symbol')) return [];
  const delivered = new Set(calls.flatMap(({ received, value }) => (received ? entriesIn(value) : [])));
  for (const at of calls) {
    const entry = entriesIn(at.value).find((one) => !delivered.has(one));
    if (entry !== undefined)
      return [{ at, sentence: describeCall(at) }, { sentence: say('never delivered', { to, entry }) }];
  }
  return [];
}

/** Says how long a server had gone without a message when it gave up on its peer. */
export function suspicion(run: Run): Finding[] {
  const lead = leadOf<Decision>(run, 'suspicion');
  if (lead === undefined) return [];
  const { node, atMs } = lead;
  // A server may also exchange messages with spares and with former primaries.
  const roles = run.servers.flatMap((server) => (server === node ? [] : (roleOf(run, server, atMs) ?? [])));
  const members = roles.filter(({ seen }) => seen.role !== 'spare');
  const peer = members.toSorted((a, b) => b.seen.epoch - a.seen.epoch)[0]?.node ?? '';
  const last = messagesFrom(run, peer, node, atMs).at(-1);
  if (last === undefined) return [];
  const since = factsOf(run, 'sent').filter(
    (call) => [node, peer].includes(call.node) && call.atMs > last.atMs && call.atMs <= atMs,
  );
  const claim = factsOf(run, 'used').findLast(
    (use) => use.node === node && use.name === 'storage.testAndSet' && use.atMs <= atMs,
  );
  const evidence = [
    row(last.call, describeCall(last.call)),
    since[0] === undefined ? say('both silent', { node, peer }) : row(since[0], describeCall(since[0])),
    row(claim, say('claimed', { node })),
  ];
  return [{ summary: say('gave up', { node, peer, silence: formatMs(atMs - last.atMs) }), evidence }];
}

/** Shows the last reply that a primary had received when it released an output too early. */
export function lastAcknowledgement(
  run: Run,
  { node, atMs, sinceMs = 0 }: Pick<Decision, 'node' | 'atMs' | 'sinceMs'>,
): Evidence[] {
  // A device sees an output a little later than its server releases it.
  const release = factsOf(run, 'used').findLast(
    (use) => use.node === node && use.atMs < atMs && use.name !== 'network.receive',
  );
  const last = release && messagesFrom(run, undefined, node, release.atMs).at(-1);
  if (last?.kind !== 'returned') return [];
  const { call } = last;
  const isOld = call.atMs < sinceMs;
  return [
    { at: call, sentence: describeCall(call) },
    noteAt(last, say(isOld ? 'reply too old' : 'last reply', { node, sent: formatMs(call.atMs) })),
  ];
}

/** True if a message went from a server to its peer in this period, and another one came back. */
export function hasRoundTrip(
  run: Run,
  peer: NodeId,
  { node, atMs, sinceMs = 0 }: Pick<Decision, 'node' | 'atMs' | 'sinceMs'>,
): boolean {
  const sentMs = (one: Received | Returned): number => (one.kind === 'received' ? one.call : one.reply).atMs;
  const first = messagesFrom(run, node, peer, atMs).find((one) => sentMs(one) >= sinceMs);
  return first !== undefined && messagesFrom(run, peer, node, atMs).some((one) => sentMs(one) >= first.atMs);
}

/** Returns the requests and replies that reached `to` by `untilMs`, from one server or from any. */
function messagesFrom(
  { facts }: Run,
  from: NodeId | undefined,
  to: NodeId,
  untilMs: number,
): (Received | Returned)[] {
  return facts
    .filter((one) => one.kind === 'received' || one.kind === 'returned')
    .filter(({ node, atMs }) => node === to && atMs <= untilMs)
    .filter(({ call }) => from === undefined || call.node === from || call.to === from);
}
