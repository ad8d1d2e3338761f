import type { Sentence } from '@lockstep/sentences';
import type { Unit } from '../leads.ts';
import { formatMs } from '../../text/index.ts';
import type { Exchange } from '../call-history.ts';
import type { Finding } from '../disk-history.ts';
import { groupBy, NAMED_PARTS } from '../footprint.ts';
import type { Records } from '../records.ts';
import { describeExchange, describeTimed } from '../stall.ts';
import { say } from '../words.ts';
import { DELAYED_MS, findingOf } from './messages.ts';
import { Roles } from './roles.ts';

/** The calls that make up most of a measured amount. */
interface Period {
  readonly method: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * Groups the calls of one method by sender and term, and shows typical ones. Returns `undefined` unless every sender
 * and receiver has reported a term.
 */
export function explainSenders(
  records: Records,
  unit: Unit,
  { method, fromMs, toMs }: Period,
): Finding | undefined {
  const roles = new Roles(records.roles);
  const { exchanges } = records.calls;
  const calls = exchanges.filter(
    (one) => one.method === method && one.sentMs >= fromMs && one.sentMs <= toMs,
  );
  const sent = calls.flatMap((call) => {
    const role = roles.at(call.from, call.sentMs);
    return role === undefined || roles.at(call.to) === undefined ? [] : [role];
  });
  if (sent.length === 0 || sent.length < calls.length) return undefined;
  const senders = groupBy(sent, ({ node, atMs }) => `${node} ${atMs}`).sort((a, b) => b.length - a.length);
  const parts = senders.slice(0, NAMED_PARTS).flatMap((same) =>
    same.slice(0, 1).map(({ node, term, isLeader }) => {
      return say(isLeader ? 'sent as leader' : 'sent as another', { node, term, count: same.length });
    }),
  );
  // If a leader sends this method too, the other senders have probably kept a timer from an earlier term.
  const other = sent.some(({ isLeader }) => isLeader)
    ? sent.findLast(({ isLeader }) => !isLeader)
    : undefined;
  const rest = senders.slice(NAMED_PARTS).flat().length;
  return findingOf([
    say('senders', { method, parts: rest === 0 ? parts : [...parts, say('rest', { amount: rest })] }),
    ...(unit === 'bytes' ? describeLargest(exchanges, calls) : describeBusiest(records, roles, calls)),
    unit === 'bytes' || other === undefined ? undefined : say('not leading', { from: other.node, method }),
  ]);
}

/** Shows the largest request on the link with the most bytes, and the reply that may have caused it. */
function describeLargest(all: readonly Exchange[], calls: readonly Exchange[]): Sentence[] {
  const total = (link: readonly Exchange[]): number => link.reduce((sum, { bytes = 0 }) => sum + bytes, 0);
  const [link = calls] = groupBy(calls, ({ from, to }) => `${from} ${to}`).sort(
    (a, b) => total(b) - total(a),
  );
  const largest = link.reduce((one, other) => ((other.bytes ?? 0) > (one.bytes ?? 0) ? other : one));
  const { from, to, sentMs, bytes = 0 } = largest;
  const parts = [say('largest call', { from, to, bytes, call: describeTimed(largest) })];
  const alike = link.filter((one) => isAlike(one, largest)).length;
  if (alike > 1) parts.push(say('sent alike', { from, to, count: alike }));
  const [cause] = all
    .filter(({ returnedMs = Infinity, ...one }) => one.from === from && one.to === to && returnedMs <= sentMs)
    .sort((a, b) => (b.returnedMs ?? 0) - (a.returnedMs ?? 0));
  if (cause?.returnedMs === undefined) return parts;
  const ageMs = cause.returnedMs - cause.sentMs;
  // In the middle of a long transfer, the previous reply says nothing about why the transfer began.
  if (alike === 1 && ageMs <= DELAYED_MS && link.indexOf(largest) >= NAMED_PARTS)
    return [...parts, say('first calls', { from, to, parts: link.slice(0, NAMED_PARTS).map(describeTimed) })];
  parts.push(
    say('reply before', { from, to, at: formatMs(cause.returnedMs), call: describeExchange(cause) }),
  );
  return ageMs > DELAYED_MS ? [...parts, say('slow reply', { age: formatMs(ageMs) })] : parts;
}

/** We keep only the beginning of a request, so this also compares the previews and the sizes. */
function isAlike(one: Exchange, other: Exchange): boolean {
  return one.request === other.request && one.preview === other.preview && one.bytes === other.bytes;
}

/** Shows the last calls on the busiest link. If they are all the same, timers from earlier terms may be running. */
function describeBusiest({ boots }: Records, roles: Roles, calls: readonly Exchange[]): Sentence[] {
  const [link = []] = groupBy(calls, ({ from, to }) => `${from} ${to}`).sort((a, b) => b.length - a.length);
  const last = link.at(-1);
  if (last === undefined) return [];
  const { from, to } = last;
  const values = { from, to, count: link.length };
  if (link.length < 2 || !link.every((one) => isAlike(one, last)))
    return [say('busiest link', { ...values, parts: link.slice(-2).map(describeTimed) })];
  const parts = [say('same request', { ...values, call: describeExchange(last) })];
  const bootMs = boots.findLast(({ node }) => node === from)?.atMs ?? 0;
  const count = roles.of(from).filter(({ isLeader, atMs }) => isLeader && atMs >= bootMs).length;
  if (calls.every((one) => roles.at(one.from, one.sentMs)?.isLeader !== true))
    parts.push(say('not leading', { from, method: last.method }));
  else if (count > 1) parts.push(say('led often', { from, count }));
  return parts;
}
