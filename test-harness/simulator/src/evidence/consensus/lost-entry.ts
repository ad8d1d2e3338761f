import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead, Occurrence } from '../leads.ts';
import { formatMs } from '../../text/index.ts';
import type { Exchange } from '../call-history.ts';
import type { Finding } from '../disk-history.ts';
import { groupBy, NAMED_PARTS } from '../footprint.ts';
import type { Records } from '../records.ts';
import { explainMissing } from '../requests.ts';
import { describeExchange } from '../stall.ts';
import { say } from '../words.ts';
import { explainTrigger, findingOf, joined } from './messages.ts';
import { Roles } from './roles.ts';

type Loss = Lead & { readonly kind: 'lost' | 'stale' };

/** Replies that arrived longer ago than this, in ms, aren't part of an election. */
const ELECTION_MS = 150;

/** A restart is worth mentioning if it happened less than this long before a vote, in ms. */
const RESTART_MS = 1_000;

/**
 * Explains how a replicated log lost a committed entry. It starts with the earliest suspect: a write that dropped the
 * entry, an election of a leader without it, or the message that made `node` apply another entry.
 */
export function explainLostEntry(
  records: Records,
  lead: Loss,
  node: NodeId | undefined,
  nowMs: number,
): Finding | undefined {
  const { calls, disks } = records;
  const { text, name: value = text, election, leftover } = lead;
  const drop = disks.firstDrop(text);
  const elected = explainElection(records, lead);
  if (drop === undefined && elected !== undefined) return elected;
  const oldLeader = explainOldLeader(records, text);
  const whereabouts = disks.explainLost(text, value);
  if (drop !== undefined && elected !== undefined) {
    // A new leader may overwrite entries while it recovers, before it reports that it leads.
    if (oldLeader === undefined && drop.atMs > (election?.atMs ?? 0) - ELECTION_MS)
      return joined([elected, whereabouts]);
    return joined([whereabouts, oldLeader ?? explainTrigger(calls.exchanges, drop.node, drop.atMs)]);
  }
  if (node === undefined || whereabouts === undefined || whereabouts.events.length > 0) {
    const own = describeLeadersCopy(records, lead, whereabouts?.events[0]);
    return joined([explainMissing(records, lead, node, nowMs), oldLeader, findingOf([own])]);
  }
  if (!disks.wasStored(text)) return whereabouts;
  const copy = disks.copyOn(node, Infinity, text);
  if (copy !== undefined) {
    const hint = election?.node === node ? say('leader has it', { node }) : undefined;
    return findingOf([whereabouts.sentence, say('has it', { node, key: copy.key }), hint]);
  }
  return joined([
    findingOf([whereabouts.sentence, ...disks.describeDifference(node, text)]),
    explainUnstored(records, text, node, nowMs) ?? explainTrigger(calls.exchanges, node, nowMs),
    findingOf([leftover]),
  ]);
}

/** If the new leader dropped its own copy of the entry, says in which term it had stored that copy. */
function describeLeadersCopy(
  { disks, roles }: Records,
  { text, name: value = text, election }: Loss,
  drop: Occurrence | undefined,
): Sentence | undefined {
  if (drop?.node === undefined || drop.node !== election?.node) return undefined;
  const { node, atMs } = drop;
  const copy = disks.copyOn(node, atMs, text);
  const role = copy && new Roles(roles).at(node, copy.write.atMs);
  return role && say('stored in a term', { node, value, term: role.term });
}

/** Reports that a node answered a request that carried the entry, and has never stored the entry. */
function explainUnstored(
  { calls, disks }: Records,
  text: string,
  node: NodeId,
  nowMs: number,
): Finding | undefined {
  const call = calls.exchanges.findLast(
    ({ to, request, reply }) => to === node && (reply?.sentMs ?? nowMs) < nowMs && request.includes(text),
  );
  if (call === undefined) return undefined;
  const answered = say('answered without storing', { node, call: describeExchange(call) });
  return findingOf([answered, disks.describeLastWrite(node, call.reply?.sentMs)]);
}

/**
 * Reports that a leader was elected although it lacked a value that other disks held. It also shows the replies to
 * the leader's requests.
 */
function explainElection(
  records: Records,
  { text, name: value = text, election, rule }: Loss,
): Finding | undefined {
  if (election?.node === undefined) return undefined;
  const { calls, disks } = records;
  const { node, atMs } = election;
  // If no disk shows the value, the implementation may keep it in memory or in an encoding of its own.
  if (!disks.wasStored(text) || disks.copyOn(node, atMs, text) !== undefined) return undefined;
  const roles = new Roles(records.roles);
  const recent = calls.exchanges.filter(
    ({ from, sentMs, returnedMs = Infinity }) =>
      from === node &&
      returnedMs <= atMs &&
      returnedMs > atMs - ELECTION_MS &&
      // Leave out the calls that it made as the leader of an earlier term.
      (sentMs >= atMs || roles.at(node, sentMs)?.isLeader !== true),
  );
  // An election may have several phases, such as `prepare` and `accept`. Each gets a share of the replies.
  const phases = groupBy(recent, ({ method }) => method).slice(-NAMED_PARTS);
  const replies = phases.flatMap((phase) =>
    groupBy(phase, ({ to }) => to)
      .flatMap((link) => link.slice(-1))
      .slice(-Math.ceil(NAMED_PARTS / phases.length)),
  );
  const holders = replies.filter(({ to, reply }) => disks.copyOn(to, reply?.sentMs ?? 0, text) !== undefined);
  const nodes = [...new Set(holders.map(({ to }) => to))].sort();
  const parts = [say('elected without', { node, value, at: formatMs(atMs) })];
  if (replies.length > 0) parts.push(say('replies before', { node, parts: replies.map(describeExchange) }));
  if (nodes.length > 0) parts.push(say('repliers had it', { value, nodes }));
  if (nodes.length > 0 && rule !== undefined) {
    // A voter's restart matters only in single-phase elections, where only its vote protects its entries.
    parts.push(rule, ...(phases.length === 1 ? describeRestart(records, holders) : []));
  }
  const events = replies.map(({ to, arrivalsMs: [arrivedMs = 0] }) => ({ node: to, atMs: arrivedMs }));
  return { sentence: say('sentences', { parts }), events };
}

function describeRestart({ boots, crashes }: Records, replies: readonly Exchange[]): Sentence[] {
  for (const { to: node, reply: { sentMs } = { sentMs: 0 } } of replies) {
    const boot = boots.findLast((one) => one.node === node && one.atMs <= sentMs);
    if (boot === undefined || sentMs - boot.atMs > RESTART_MS) continue;
    if (crashes.some((one) => one.node === node && one.atMs <= boot.atMs))
      return [say('voter restarted', { node, age: formatMs(sentMs - boot.atMs) })];
  }
  return [];
}

/** Reports that a leader from an earlier term caused the first server to drop a value. */
function explainOldLeader({ calls, disks, roles }: Records, text: string): Finding | undefined {
  const { node, atMs = 0 } = disks.firstDrop(text) ?? {};
  const request = calls.exchanges.find(({ to, arrivalsMs }) => to === node && arrivalsMs.includes(atMs));
  if (node === undefined || request === undefined) return undefined;
  const { from, method, sentMs } = request;
  const history = new Roles(roles);
  const sender = history.at(from, sentMs);
  const later = history.before(node, atMs)?.term ?? 0;
  // Skip a sender that has never led, because it may be in a term that it hasn't reported.
  const led = history.of(from).findLast((role) => role.isLeader && role.atMs <= sentMs);
  if (sender === undefined || led === undefined || led.term >= later) return undefined;
  const values = { from, method, term: led.term, node, later, at: formatMs(atMs) };
  if (sender.isLeader) return findingOf([say('request of an old leader', values)]);
  const successor = roles.find((role) => role.isLeader && role.term === sender.term && role.node !== from);
  return successor === undefined
    ? undefined
    : findingOf([say('request after stepping down', { from, method, term: led.term, at: formatMs(sentMs) })]);
}
