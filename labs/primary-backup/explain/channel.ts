/* Shows what happened on the logging channel: lost entries, silence and acknowledgements. */
import type { NodeId } from '@lockstep/api';
import { describeCall, factsOf, fieldsOf, leadOf, noteAt, quote } from '@lockstep/test-harness/explain';
import type {
  Evidence,
  Finding,
  Lead,
  ReceivedFact,
  ReturnedFact,
  SentFact,
} from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { Recorded } from '../judges/record.ts';
import type { EarlyOutput } from '../src/seen.ts';
import { roleOf, row, type Run } from './service.ts';
import { say } from './words.ts';

/** Even a reliable network reorders messages by up to this many ms. */
const JITTER_MS = 1;

/** Two requests of the same size count as equal if this much of their text is. */
const COMPARED_CHARS = 1_000;

/** At `atMs`, a server gave up on a healthy peer. */
interface Suspicion extends Lead {
  readonly kind: 'suspicion';
  readonly node: NodeId;
  readonly atMs: number;
}

/** At `atMs`, a server released an output that its guest had produced at `sinceMs`. */
export type Release = Pick<EarlyOutput, 'node' | 'atMs' | 'sinceMs'>;

/** Shows the first request that could have carried an input to a backup, and a later one that overtook it. */
export function describeDelivery(run: Run, input: Recorded, to: NodeId): Evidence[] {
  const { node, atMs } = input;
  const [first, ...later] = factsOf(run, 'sent').filter(
    (call) => call.node === node && call.to === to && call.atMs >= atMs,
  );
  if (first === undefined) return [{ sentence: say('nothing sent', { node, to }) }];

  const arrival = first.received;
  if (arrival === undefined) {
    // A lost request explains nothing if its retry arrived.
    return [callRow(deliveredRetry(first, later) ?? first)];
  }
  const overtaker = later.find(
    ({ received }) => received !== undefined && received.atMs < arrival.atMs - JITTER_MS,
  );
  if (overtaker?.received === undefined) return [callRow(first)];
  return [
    callRow(first),
    noteAt(overtaker.received, say('overtook', { to, sent: formatMs(overtaker.atMs) })),
    noteAt(arrival, say('arrived late', { to, sent: formatMs(first.atMs) })),
  ];
}

function deliveredRetry(lost: SentFact, later: readonly SentFact[]): SentFact | undefined {
  const text = quote(lost.value, COMPARED_CHARS);
  const isRetry = ({ bytes, value }: SentFact): boolean =>
    bytes === lost.bytes && quote(value, COMPARED_CHARS) === text;
  return later.find((call) => call.received !== undefined && isRetry(call));
}

function callRow(call: SentFact): Evidence {
  return { at: call, sentence: describeCall(call) };
}

/**
 * Shows a lost request, if it had a log entry that no other request delivered to the backup `to`. Only the entries
 * between the instruction count `fromCount` and that of the input `due` matter.
 */
export function lostEntry(run: Run, due: Recorded, to: NodeId, fromCount: number): Evidence[] {
  const calls = factsOf(run, 'sent').filter((call) => call.node === due.node && call.to === to);
  // The record of a very long run omits some requests, or replaces their contents with a symbol.
  if (factsOf(run, 'gap').length > 0 || calls.some(({ value }) => typeof value === 'symbol')) return [];

  // A retry may batch its entries differently, so we compare entries and not requests.
  const entriesOf = ({ value }: SentFact): string[] => entriesIn(value, fromCount, due.count);
  const delivered = new Set(calls.filter(({ received }) => received !== undefined).flatMap(entriesOf));
  for (const call of calls) {
    const entry = entriesOf(call).find((text) => !delivered.has(text));
    if (entry !== undefined) return [callRow(call), { sentence: say('never delivered', { to, entry }) }];
  }
  return [];
}

/** Quotes the log entries in a message of any format. An entry is an object with an instruction count in this range. */
function entriesIn(message: unknown, fromCount: number, toCount: number): string[] {
  const isCount = (field: unknown): boolean =>
    typeof field === 'number' && field > 0 && field >= fromCount && field <= toCount;
  const parts: unknown[] = Array.isArray(message) ? message : fieldsOf(message).map(([, part]) => part);
  return parts.flatMap((part) => {
    const isEntry = fieldsOf(part).some(([, field]) => isCount(field));
    return isEntry ? [quote(part)] : entriesIn(part, fromCount, toCount);
  });
}

/** Says how long a server had gone without a message when it gave up on its peer. */
export function suspicion(run: Run): Finding[] {
  const lead = leadOf<Suspicion>(run, 'suspicion');
  if (lead === undefined) return [];
  const { node, atMs } = lead;
  const peer = peerOf(run, node, atMs);
  const lastHeard = messagesFrom(run, peer, node, atMs).at(-1);
  if (lastHeard === undefined) return [];

  const nextCall = factsOf(run, 'sent').find(
    (call) => [node, peer].includes(call.node) && call.atMs > lastHeard.atMs && call.atMs <= atMs,
  );
  const claim = factsOf(run, 'used').findLast(
    (use) => use.node === node && use.name === 'storage.testAndSet' && use.atMs <= atMs,
  );
  const evidence = [
    callRow(lastHeard.call),
    nextCall === undefined ? say('both silent', { node, peer }) : callRow(nextCall),
    row(claim, say('claimed', { node })),
  ];
  return [{ summary: say('gave up', { node, peer, silence: formatMs(atMs - lastHeard.atMs) }), evidence }];
}

/** Returns the other server of a pair. Messages don't identify it: spares and former primaries send some too. */
function peerOf(run: Run, node: NodeId, atMs: number): NodeId {
  const others = run.servers.filter((server) => server !== node);
  const roles = others.flatMap((server) => roleOf(run, server, atMs) ?? []);
  const members = roles.filter(({ seen }) => seen.role !== 'spare');
  const [newest] = members.toSorted((a, b) => b.seen.epoch - a.seen.epoch);
  return newest?.node ?? '';
}

/** Shows the last reply that a primary had received when it released an output. */
export function lastAcknowledgement(run: Run, { node, atMs, sinceMs }: Release): Evidence[] {
  // A device sees an output a little later than its server releases it.
  const deviceCall = factsOf(run, 'used').findLast(
    (use) => use.node === node && use.atMs < atMs && use.name !== 'network.receive',
  );
  if (deviceCall === undefined) return [];
  const last = messagesFrom(run, undefined, node, deviceCall.atMs).at(-1);
  if (last?.kind !== 'returned') return [];

  // A request that was sent before the output existed can't have carried the log up to it.
  const { call } = last;
  const isTooOld = call.atMs < sinceMs;
  const sentence = say(isTooOld ? 'reply too old' : 'last reply', { node, sent: formatMs(call.atMs) });
  return [callRow(call), noteAt(last, sentence)];
}

/** True if a message went to the peer while an output was held, and another one came back. */
export function hasRoundTrip(run: Run, peer: NodeId, { node, atMs, sinceMs }: Release): boolean {
  const outbound = messagesFrom(run, node, peer, atMs).find((message) => sentMs(message) >= sinceMs);
  if (outbound === undefined) return false;
  return messagesFrom(run, peer, node, atMs).some((message) => sentMs(message) >= outbound.atMs);
}

function sentMs(message: ReceivedFact | ReturnedFact): number {
  return message.kind === 'received' ? message.call.atMs : message.reply.atMs;
}

/** Returns the requests and replies that reached `to` by `untilMs`, from one server or from any. */
export function messagesFrom(
  { facts }: Run,
  from: NodeId | undefined,
  to: NodeId,
  untilMs: number,
): (ReceivedFact | ReturnedFact)[] {
  return facts
    .filter((fact) => fact.kind === 'received' || fact.kind === 'returned')
    .filter(({ node, atMs }) => node === to && atMs <= untilMs)
    .filter(({ call }) => from === undefined || call.node === from || call.to === from);
}
