import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../../text/index.ts';
import type { Exchange } from '../call-history.ts';
import type { Finding } from '../disk-history.ts';
import { groupBy, NAMED_PARTS } from '../footprint.ts';
import type { Records } from '../records.ts';
import { describeLateReplies } from '../slow-calls.ts';
import { describeExchange, isUp } from '../stall.ts';
import { say } from '../words.ts';
import { DELAYED_MS, explainTrigger, findingOf, joined } from './messages.ts';
import { Roles } from './roles.ts';

/** How many times something must happen to count as a pattern. */
const MIN_REPEATS = 3;

/** Elections count as simultaneous if they start within this many ms of each other. */
const SAME_TIME_MS = 5;

/** A leader that steps down within this many ms has led for less than one election timeout. */
const SHORT_LEADERSHIP_MS = 150;

/** A request that was answered, with the roles that both servers had reported. */
interface Contact {
  readonly call: Exchange;
  /** The sender's term and role when it sent the request. */
  readonly term: number;
  readonly isLeader: boolean;
  /** The receiver's term before the request arrived, and when it replied. */
  readonly before: number;
  readonly after: number;
}

/** Explains why no leader was elected since `sinceMs`. It reports the first pattern that it finds. */
export function explainLeaderless(records: Records, sinceMs: number, nowMs: number): Finding | undefined {
  const roles = new Roles(records.roles);
  const all = contactsOf(records, roles, sinceMs);
  const halfwayMs = (sinceMs + nowMs) / 2;
  const late = all.filter(({ call }) => call.sentMs >= halfwayMs);
  const ignored = explainIgnoredTerm(records, sinceMs);
  const shortLived = explainShortLeaders(records, roles, sinceMs);
  if (ignored === undefined && shortLived !== undefined) return shortLived;
  // If a leader has followers, the test was waiting for something else.
  if (ignored !== undefined || late.some(({ isLeader, term, before }) => isLeader && term >= before))
    return ignored;
  return findingOf([
    describeLateReplies(records, nowMs)?.sentence ??
      describeFormerLeader(records, roles, late) ??
      describeUnfinished(roles, late, halfwayMs) ??
      describePassive(records, late, sinceMs) ??
      describeSlowReplies(late) ??
      describeSplitVotes(all) ??
      describeFreeVoters(late) ??
      describeLastTerm(records, roles, late, sinceMs),
  ]);
}

/** Describes a server that keeps its own term although it receives requests from a later one. */
export function explainIgnoredTerm(records: Records, sinceMs: number): Finding | undefined {
  const roles = new Roles(records.roles);
  const ignored = contactsOf(records, roles, sinceMs).filter(
    // A pre-vote or a probe doesn't carry the sender's current term, and must not change the receiver's.
    ({ call, term, after }) => term > after && new RegExp(`^[^:]*: ${term}[,}]`).test(call.request),
  );
  const last = ignored.at(-1);
  if (last === undefined || ignored.length < MIN_REPEATS) return undefined;
  const { call, term, after } = last;
  const leader = roles.servers.find((node) => {
    const role = roles.at(node, call.sentMs);
    return role?.isLeader === true && role.term === after && isUp(node, records.boots, records.crashes);
  });
  const values = { node: call.to, own: after, from: call.from, term, at: formatMs(call.sentMs) };
  const sentence = say('sentences', {
    parts: [
      say('kept its term', { ...values, count: ignored.length, call: describeExchange(call) }),
      leader === undefined ? say('adopt the term', {}) : say('loyal followers', { leader, term: after }),
    ],
  });
  return { sentence, events: [{ node: call.to, atMs: call.arrivalsMs[0] ?? 0 }] };
}

/** Reports that every leader soon stepped down again, and shows the message that deposed the last one. */
function explainShortLeaders({ calls }: Records, roles: Roles, sinceMs: number): Finding | undefined {
  const ends = roles.servers
    .flatMap((node) =>
      roles.of(node).flatMap(({ isLeader, atMs }, i, own) => {
        const endMs = own[i + 1]?.atMs ?? Infinity;
        return isLeader && atMs >= sinceMs ? [{ node, endMs, lengthMs: endMs - atMs }] : [];
      }),
    )
    .sort((a, b) => a.endMs - b.endMs);
  const last = ends.at(-1);
  if (last === undefined || ends.length < MIN_REPEATS) return undefined;
  if (ends.some(({ lengthMs }) => lengthMs > SHORT_LEADERSHIP_MS)) return undefined;
  const { node, endMs } = last;
  const values = { count: ends.length, ms: SHORT_LEADERSHIP_MS, node, at: formatMs(endMs) };
  return joined([
    findingOf([say('short leaders', values)]),
    explainTrigger(calls.exchanges, node, endMs) ?? findingOf([say('no message', {})]),
  ]);
}

function contactsOf({ calls }: Records, roles: Roles, sinceMs: number): Contact[] {
  return calls.exchanges.flatMap((call) => {
    const { from, to, sentMs, reply, arrivalsMs } = call;
    // A reply that is only a string is an error, for example from a server that is still booting.
    if (sentMs < sinceMs || reply === undefined || reply.text.startsWith('"')) return [];
    const sender = roles.at(from, sentMs);
    const [before, after] = [roles.before(to, arrivalsMs[0] ?? 0), roles.at(to, reply.sentMs)];
    if (sender === undefined || before === undefined || after === undefined) return [];
    return [{ call, term: sender.term, isLeader: sender.isLeader, before: before.term, after: after.term }];
  });
}

/**
 * Describes a server that has stepped down, but keeps making a leader's calls. We assume that a method is meant for
 * leaders if its first caller was a leader.
 */
function describeFormerLeader(
  { calls }: Records,
  roles: Roles,
  late: readonly Contact[],
): Sentence | undefined {
  const others = late.filter(({ isLeader }) => !isLeader).map(({ call }) => call);
  for (const own of groupBy(others, ({ from, method }) => `${from} ${method}`)) {
    const last = own.at(-1);
    if (last === undefined || own.length < MIN_REPEATS) continue;
    const { from: node, method } = last;
    const first = calls.exchanges.find((one) => one.method === method) ?? last;
    const led = roles.of(node).findLast(({ isLeader }) => isLeader);
    if (led !== undefined && roles.at(first.from, first.sentMs)?.isLeader === true)
      return say('still sends', { node, method, term: led.term, call: describeExchange(last) });
  }
  return undefined;
}

/** Describes a server that keeps calling others in one term, without ever becoming leader or trying again. */
function describeUnfinished(roles: Roles, late: readonly Contact[], halfwayMs: number): Sentence | undefined {
  const [own = [], ...rivals] = groupBy(late, ({ call }) => call.from);
  const last = own.at(-1);
  if (last === undefined || rivals.length > 0 || own.length < MIN_REPEATS) return undefined;
  const role = roles.at(last.call.from);
  if (role === undefined || role.isLeader || role.atMs >= halfwayMs) return undefined;
  const { node, term, atMs } = role;
  return say('never takes over', { node, term, at: formatMs(atMs), call: describeExchange(last.call) });
}

/** Describes servers that never start an election, although no leader of their term calls them. */
function describePassive(
  { calls }: Records,
  late: readonly Contact[],
  sinceMs: number,
): Sentence | undefined {
  const active = new Set(calls.exchanges.filter(({ sentMs }) => sentMs >= sinceMs).map(({ from }) => from));
  const received = late.filter(({ call }) => !active.has(call.to));
  const last = received.at(-1);
  if (last === undefined || received.length < MIN_REPEATS) return undefined;
  const nodes = [...new Set(received.map(({ call }) => call.to))].sort();
  const { from, method } = last.call;
  const sender = last.isLeader ? say('an old leader', { term: last.term }) : say('not a leader', {});
  return say('never ran', { nodes, from, method, sender });
}

function describeSlowReplies(late: readonly Contact[]): Sentence | undefined {
  const times = late.flatMap(({ call: { sentMs, returnedMs } }) =>
    returnedMs === undefined ? [] : [returnedMs - sentMs],
  );
  const fastestMs = times.reduce((a, b) => Math.min(a, b), Infinity);
  return times.length < MIN_REPEATS || fastestMs < DELAYED_MS
    ? undefined
    : say('slow replies', { ms: formatMs(fastestMs) });
}

/** Describes elections that several servers keep starting at the same time. */
function describeSplitVotes(all: readonly Contact[]): Sentence | undefined {
  const terms = groupBy(all, ({ term }) => String(term));
  const split = terms.filter((contacts) => {
    const [first = 0, second = Infinity] = groupBy(contacts, ({ call }) => call.from).map(
      ([one]) => one?.call.sentMs ?? 0,
    );
    return second - first < SAME_TIME_MS;
  });
  return split.length < MIN_REPEATS || 2 * split.length <= terms.length
    ? undefined
    : say('split votes', { count: split.length, terms: terms.length, ms: SAME_TIME_MS });
}

/** Shows each candidate's last request to a server that can't have voted in that term yet. */
function describeFreeVoters(late: readonly Contact[]): Sentence | undefined {
  const free = late.filter(({ isLeader, term, before }) => !isLeader && before < term);
  if (free.length < MIN_REPEATS) return undefined;
  const shown = groupBy(free, ({ call }) => call.from).flatMap((own) => own.slice(-1));
  return say('free voters', { parts: shown.slice(0, NAMED_PARTS).map(({ call }) => describeExchange(call)) });
}

/** Reports that no server has moved to a new term during the whole wait. */
function describeLastTerm(
  records: Records,
  roles: Roles,
  late: readonly Contact[],
  sinceMs: number,
): Sentence | undefined {
  const isBooting = records.boots.some(
    ({ node, atMs }) =>
      isUp(node, records.boots, records.crashes) &&
      !records.roles.some((one) => one.node === node && one.atMs >= atMs),
  );
  if (isBooting) return undefined;
  const [last] = roles.servers.flatMap((node) => roles.at(node) ?? []).sort((a, b) => b.atMs - a.atMs);
  if (last === undefined || last.atMs >= sinceMs || last.isLeader || roles.servers.length === 1)
    return undefined;
  // Servers that use pre-votes can keep trying without ever changing their term.
  return say(late.length < MIN_REPEATS ? 'no new term' : 'no new term despite calls', {
    at: formatMs(last.atMs),
  });
}
