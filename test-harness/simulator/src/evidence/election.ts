import { inVocabulary, type Vocabulary } from '@lockstep/linearizability';
import type { Lead } from '../suite/verdict.ts';
import { formatMs } from '../text/index.ts';
import type { Finding } from './disk-history.ts';
import { groupBy, NAMED_PARTS } from './footprint.ts';
import type { Records } from './records.ts';
import { describeExchange } from './stall.ts';
import { say } from './words.ts';

/** Replies that arrived longer ago than this, in ms, aren't part of an election. */
const ELECTION_MS = 150;

/**
 * Reports that a leader was elected although it lacked a value that other disks held. It also shows the replies to
 * the leader's requests.
 */
export function explainElection(
  { calls, disks }: Records,
  { text, name: value = text, election }: Lead & { readonly kind: 'lost' | 'stale' },
): Finding | undefined {
  if (election?.node === undefined) return undefined;
  const { node, atMs } = election;
  // If no disk shows the value, the implementation may keep it in memory or in an encoding of its own.
  if (!disks.wasStored(text) || disks.copyOn(node, atMs, text) !== undefined) return undefined;
  const recent = calls.exchanges.filter(
    ({ from, returnedMs = Infinity }) =>
      from === node && returnedMs <= atMs && returnedMs > atMs - ELECTION_MS,
  );
  // An election may have several phases, such as `prepare` and `accept`. Each gets a share of the replies.
  const phases = groupBy(recent, ({ method }) => method).slice(-NAMED_PARTS);
  const replies = phases.flatMap((phase) =>
    groupBy(phase, ({ to }) => to)
      .flatMap((link) => link.slice(-1))
      .slice(-Math.ceil(NAMED_PARTS / phases.length)),
  );
  const holders = replies.filter(({ to, reply }) => disks.copyOn(to, reply?.sentMs ?? 0, text) !== undefined);
  const nodes = [...new Set(holders.map(({ to }) => to))];
  const parts = [say('elected without', { node, value, at: formatMs(atMs) })];
  if (replies.length > 0) parts.push(say('replies before', { node, parts: replies.map(describeExchange) }));
  if (nodes.length > 0) parts.push(say('repliers had it', { value, nodes }));
  const events = replies.map(({ to, arrivalsMs: [arrivedMs = 0] }) => ({ node: to, atMs: arrivedMs }));
  return { sentence: say('sentences', { parts }), events };
}

/** Reports that a leader from an earlier term caused the first server to drop a value. */
export function explainOldLeader(
  { calls, disks, roles }: Records,
  { text, isInOneLog }: Lead & { readonly kind: 'lost' | 'stale' },
  vocabulary: Vocabulary | undefined,
): Finding | undefined {
  const { node, atMs = 0 } = (isInOneLog === true ? disks.firstDrop(text) : undefined) ?? {};
  const request = calls.exchanges.find(({ to, arrivalsMs }) => to === node && arrivalsMs.includes(atMs));
  if (node === undefined || request === undefined) return undefined;
  const { from, method, sentMs } = request;
  const sender = roles.findLast((role) => role.node === from && role.atMs <= sentMs);
  const later = roles.findLast((role) => role.node === node && role.atMs < atMs)?.term ?? 0;
  // Skip a sender that isn't the leader yet, because it may be in a term that it hasn't reported.
  if (sender?.isLeader !== true || sender.term >= later) return undefined;
  const sentence = say('request of an old leader', {
    from,
    method,
    term: sender.term,
    node,
    later,
    at: formatMs(atMs),
  });
  return { sentence: vocabulary === undefined ? sentence : inVocabulary(sentence, vocabulary), events: [] };
}
