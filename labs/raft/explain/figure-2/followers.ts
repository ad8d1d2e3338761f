/*
 * Figure 2's rules for the receiver of AppendEntries, and Figure 13's for InstallSnapshot. For example, a follower that
 * has only ever been sent three entries can't accept a request with prevLogIndex 5.
 */
import type { Sentence } from '@lockstep/sentences';
import type { RepliedFact } from '@lockstep/test-harness/explain';
import type { EntryId } from './log-tree.ts';
import type { Reply, Request } from './messages.ts';
import type { RuleViolation, RequestInProgress, Model, Server } from './model.ts';
import { brokenPromise, type Explanation } from './promises.ts';
import { say } from './words.ts';

/** Widens a server's bounds when a current leader's request arrives, because it may take effect at any time now. */
export function widenBounds(model: Model, server: Server, { kind, term, commit = 0, last }: Request): void {
  // A follower may drop what this leader lacks, even before a request conflicts with it.
  const leaderLog = { index: Infinity, term };
  server.atLeast = model.tree.common(server.atLeast, leaderLog);
  server.durable = model.tree.common(server.durable, leaderLog);
  server.exactly = undefined;

  const lastIndex = last?.index ?? 0;
  const committed = kind === 'snapshot' ? lastIndex : Math.min(commit, lastIndex);
  server.settled = Math.max(server.settled, committed);

  // Waiting requests may be handled in any order. In log order, each one can build on those before it.
  const waiting = [...server.handling.values()].map(({ request }) => request);
  waiting.sort((a, b) => (a.prev?.index ?? 0) - (b.prev?.index ?? 0));
  for (const request of waiting) {
    if (request.prev === undefined || request.last === undefined) continue;
    if (model.mayHave(server, request.prev)) model.allow(server, request.last);
  }
}

/** Checks that an accepted request can have passed the consistency check (§5.3), and narrows the server's bounds. */
export function checkAccepted(
  model: Model,
  server: Server,
  request: RequestInProgress,
  at: RepliedFact,
): void {
  const { term, prev, last, isPiece } = request.request;
  if (prev === undefined || last === undefined || isPiece === true) return;
  const mayMatch = model.mayHave(request, prev) || model.mayHave(server, prev);
  if (!mayMatch) {
    model.report(skippedCheck(model, server, prev, last, at));
    return;
  }
  // A later leader may have replaced these entries before the reply left.
  if (server.offeredTerm > term) return;
  server.atMost = server.atMost.filter((log) => model.tree.has(log, last));
  model.allow(server, last);
  if (last.index > server.atLeast.index) server.atLeast = last;
  noteAcknowledgement(server, last, at);
}

function skippedCheck(
  model: Model,
  server: Server,
  prev: EntryId,
  last: EntryId,
  at: RepliedFact,
): RuleViolation {
  const possibleLogs = server.atMost.map((log) => model.showInstead(log, prev));
  const violation: RuleViolation = {
    title: 'consistency check skipped',
    at,
    summary: say('wrong/accepted', { node: server.id, prev: model.show(prev), own: possibleLogs }),
    rule: say('rule/accepted', {}),
    steps: [server.acknowledged],
  };
  // Some solutions don't check heartbeats, and don't act on them either. That's harmless once the log catches up.
  const isHeartbeat = last.index === prev.index;
  return isHeartbeat ? { ...violation, isOver: () => model.mayHave(server, prev) } : violation;
}

/** Remembers the replies that a report will show if the server later acts as if it lacked these entries. */
function noteAcknowledgement(server: Server, last: EntryId, at: RepliedFact): void {
  if (last.index < server.durable.index) {
    // A late request is legal, but faulty code cuts its log there.
    const shortestIndex = server.shorter?.index ?? Infinity;
    if (last.index < shortestIndex) server.shorter = { at, index: last.index };
    return;
  }
  // A heartbeat that repeats an acknowledgement matters only if the entries may have been lost since.
  const wasInDoubt = server.shorter !== undefined || server.crashSince(server.acknowledged) !== undefined;
  if (last.index > server.durable.index || wasInDoubt) server.acknowledged = at;
  server.durable = last;
  server.shorter = undefined;
}

/** Checks that a server which rejects its current leader's request can lack the entry at prevLogIndex. */
export function checkRejected(
  model: Model,
  server: Server,
  request: RequestInProgress,
  at: RepliedFact,
): void {
  const { kind, term, prev } = request.request;
  if (kind !== 'append' || prev === undefined || server.offeredTerm > term) return;
  // A leader may call all servers, and ignore its own request.
  if (at.call.node === server.id) return;
  // Some solutions reject a request that a newer one has overtaken.
  const lastAcceptedEvent = server.accepted?.call.event ?? 0;
  if (prev.index < server.settled || lastAcceptedEvent >= at.call.event) return;
  const mustMatch = model.tree.has(request.atLeast, prev) && model.tree.has(server.atLeast, prev);
  if (!mustMatch) return;

  const hasAcceptedSince = (): boolean => (server.accepted?.atMs ?? 0) > at.atMs;
  model.report({
    title: mayHaveLost(server, prev) ? 'acknowledged entries lost' : 'matching request rejected',
    at,
    ...explainRejection(model, server, prev),
    isOver: () => server.shorter === undefined && hasAcceptedSince(),
  });
}

/** A rejection does no damage, but after a crash or a shorter request it can reveal some. */
function mayHaveLost(server: Server, entry: EntryId): boolean {
  if (server.crashSince(server.acknowledged) !== undefined) return entry.index > 0;
  return server.shorter !== undefined && entry.index > server.shorter.index;
}

function explainRejection(model: Model, server: Server, prev: EntryId): Explanation {
  const values = { node: server.id, prev: model.show(prev) };
  if (prev.index === 0) return { summary: say('wrong/rejected the start', values) };
  const apparentEnd = model.tree.at(prev, prev.index - 1);
  const summarize = (entry: Sentence): Sentence => say('wrong/rejected', { ...values, entry });
  return brokenPromise(model, server, apparentEnd, say('rule/rejected', {}), summarize);
}

/** Checks the reply to a request from an earlier term, which the server must reject (§5.1). */
export function checkStaleRequest(
  model: Model,
  server: Server,
  request: RequestInProgress,
  reply: Reply,
  at: RepliedFact,
): void {
  const { kind, term, prev, last } = request.request;
  // Faulty code may take the entries whatever it replies. That shows only when it next asks for votes.
  const hasEntries = prev !== undefined && last !== undefined && last.index > prev.index;
  if (hasEntries) server.staleOffers.push({ at, end: last });
  // A reply to InstallSnapshot doesn't show whether the server took the snapshot.
  if (kind === 'snapshot') return;
  if (!reply.isYes) {
    checkTermInRejection(model, request, reply, at);
    return;
  }
  const { method, node: from } = at.call;
  model.report({
    title: 'stale request accepted',
    at,
    summary: say('wrong/stale term', { node: server.id, from, method, term, own: request.term }),
    rule: say('rule/stale term', {}),
  });
}

/** Checks that the rejection of a deposed leader's request has a later term. Without it, that leader stays on. */
function checkTermInRejection(
  model: Model,
  inProgress: RequestInProgress,
  reply: Reply,
  at: RepliedFact,
): void {
  const { request } = inProgress;
  if (request.kind !== 'append' || reply.term > request.term) return;
  const from = at.call.node;
  const sender = model.servers.get(from);
  model.report({
    title: 'old term in a reply',
    at,
    summary: say('wrong/reply term', { node: at.node, from, term: reply.term, own: inProgress.term }),
    rule: say('rule/reply term', {}),
    isOver: () => sender?.isLeader !== true || sender.term > request.term,
  });
}
