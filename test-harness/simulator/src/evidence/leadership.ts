import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import type { Exchange } from './call-history.ts';
import type { Records } from './records.ts';
import { say } from './words.ts';

/** A request that a server received and answered. */
export interface Answer {
  readonly node: NodeId;
  /** The request's scope. Calls in other scopes belong to the replication layer. */
  readonly scope: string;
  readonly arrivedMs: number;
  readonly sentMs: number;
}

/**
 * Describes the state of a replicated server when it answered. It says whether the server had been deposed, which
 * peers it had lost, and whether it waited for a majority. Returns `undefined` if the server has no replication layer
 * or no peers.
 */
export function describeLeadership(
  { calls, roles }: Pick<Records, 'calls' | 'roles'>,
  answer: Answer,
): Sentence[] | undefined {
  const { node, scope, sentMs } = answer;
  const below = calls.exchanges.filter((one) => one.scope !== scope && one.sentMs <= sentMs);
  const peers = [
    ...new Set(below.flatMap(({ from, to }) => (from === node ? [to] : to === node ? [from] : []))),
  ];
  const known = roles.filter(
    (role) => role.atMs <= sentMs && (role.node === node || peers.includes(role.node)),
  );
  const own = known.findLast((role) => role.node === node);
  if (own === undefined || peers.length === 0) return undefined;
  const contact = describeContact(
    below.filter(({ from }) => from === node),
    peers.toSorted(),
    answer,
  );
  if (!own.isLeader) return [say('read on a follower', { node }), ...contact.slice(-1)];
  const successor = known.find(({ isLeader, term }) => isLeader && term > own.term);
  if (successor === undefined)
    return [say('read on the leader', { node, term: own.term, at: formatMs(own.atMs) }), ...contact];
  const { node: other, term: later, atMs } = successor;
  return [
    say('read on a deposed leader', { node, term: own.term, other, later, at: formatMs(atMs) }),
    ...contact,
  ];
}

/**
 * Describes the server's contact with its peers. Returns nothing if a majority replied to calls that it sent after
 * the request arrived.
 */
function describeContact(
  own: readonly Exchange[],
  peers: readonly NodeId[],
  { node, arrivedMs, sentMs }: Answer,
): Sentence[] {
  const answered = own.filter(({ returnedMs = Infinity }) => returnedMs <= sentMs);
  const latest = peers.flatMap((peer) => answered.findLast(({ to }) => to === peer) ?? []);
  // The server counts toward its own majority. A reply proves only that the server was the leader when it sent the
  // call.
  const needed = Math.ceil(peers.length / 2);
  const confirmed = latest.toSorted((a, b) => b.sentMs - a.sentMs)[needed - 1];
  if (confirmed === undefined) return [say('read without a majority', {})];
  if (confirmed.sentMs >= arrivedMs) return [];
  const times = { at: formatMs(confirmed.sentMs), age: formatMs(sentMs - confirmed.sentMs) };
  const unconfirmed = say('read without a majority since', times);
  const lost = peers.filter((peer) => isLost(own, answered, peer, sentMs));
  const repliesMs = answered.flatMap(({ to, returnedMs = 0 }) => (lost.includes(to) ? [returnedMs] : []));
  if (repliesMs.length === 0) return [unconfirmed];
  const lastMs = repliesMs.reduce((one, other) => Math.max(one, other));
  return [say('cut off since', { node, nodes: lost, at: formatMs(lastMs) }), unconfirmed];
}

/** After this many ms without an answer, we assume that a call is no longer simply in flight. */
const OVERDUE_MS = 100;

/** True if the peer hasn't replied for a long time, although the server has called it since. */
function isLost(
  own: readonly Exchange[],
  answered: readonly Exchange[],
  peer: NodeId,
  nowMs: number,
): boolean {
  const { sentMs: calledMs = -Infinity, returnedMs = -Infinity } =
    answered.findLast(({ to }) => to === peer) ?? {};
  return nowMs - returnedMs >= OVERDUE_MS && own.some(({ to, sentMs }) => to === peer && sentMs > calledMs);
}
