/*
 * Figure 2's rules for RequestVote and for candidates. For example, if n2 has acknowledged index 5, and then votes for
 * a candidate whose log ends at index 3 of the same term, that vote is wrong, whatever else n2's log holds.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { RepliedFact, SentFact } from '@lockstep/test-harness/explain';
import { MAX_HEARTBEAT_MS, MAX_TIMEOUT_MS } from '../../suite/shared/limits.ts';
import { isAhead, START, type EntryId } from './log-tree.ts';
import type { Reply, Request } from './messages.ts';
import type { RuleViolation, RequestInProgress, Leadership, Model, Server, Step } from './model.ts';
import { checkTermAdopted } from './progress.ts';
import { brokenPromise, countedReplies } from './promises.ts';
import { say } from './words.ts';

/** Checks that a candidate's first RequestVote of a term describes a log that the candidate can have. */
export function checkVoteRequest(model: Model, server: Server, { term, last }: Request, at: SentFact): void {
  if (server.candidacies.has(term)) return;
  server.candidacies.set(term, { last, voters: new Set([server.id]) });
  if (last === undefined || !model.knowsLogs) return;
  // The request may have waited for the disk while a leader changed the log.
  if (server.offeredTerm >= term || server.term > term) return;
  // A former leader may have appended entries that it never sent.
  const ledLastTerm = model.leaderships.get(last.term)?.leader === server.id;
  if (ledLastTerm && model.tree.isPossible(last)) model.allow(server, last);

  if (!model.mayHave(server, last)) {
    model.report(staleEntriesTaken(model, server, last, at) ?? claimsTooMuch(model, server, last, at));
  } else if (!model.tree.has(last, server.atLeast)) {
    model.report(claimsTooLittle(model, server, last, at));
  } else if (server.handling.size === 0) {
    // No request is about to change the log, so now we know it exactly.
    server.atLeast = last;
    server.exactly = last;
  }
}

/** If the claimed entry came in a stale request, the claim is true, and the mistake was to take that entry. */
function staleEntriesTaken(
  model: Model,
  server: Server,
  last: EntryId,
  at: SentFact,
): RuleViolation | undefined {
  const stale = server.staleOffers.find(({ end }) => end.index === last.index && end.term === last.term);
  if (stale === undefined) return undefined;
  return {
    title: 'stale request accepted',
    at: stale.at,
    summary: say('wrong/stale entries', { node: server.id, last: model.show(last) }),
    rule: say('rule/stale entries', {}),
    steps: [at],
  };
}

function claimsTooMuch(model: Model, server: Server, last: EntryId, at: SentFact): RuleViolation {
  const possibleLogs = server.atMost.map((log) => model.showInstead(log, last));
  return {
    title: 'wrong last entry',
    blame: true,
    at,
    summary: say('wrong/claims too much', { node: server.id, last: model.show(last), own: possibleLogs }),
    rule: say('rule/last entry', {}),
    steps: [server.acknowledged, server.crashSince(server.acknowledged)],
  };
}

function claimsTooLittle(model: Model, server: Server, last: EntryId, at: SentFact): RuleViolation {
  const summarize = (entry: Sentence): Sentence =>
    say('wrong/claims too little', { node: server.id, last: model.show(last), entry });
  const explanation = brokenPromise(model, server, last, say('rule/last entry', {}), summarize);
  return { title: 'wrong last entry', blame: true, at, ...explanation };
}

/** Checks that a server which acts as the leader of `term` has won it. Returns its leadership if it has. */
export function checkElected(model: Model, server: Server, term: number, at: Step): Leadership | undefined {
  const known = model.leaderships.get(term);
  if (known?.leader === server.id) return known;
  const candidacy = server.candidacies.get(term);
  if (candidacy !== undefined && model.isMajority(candidacy.voters.size)) {
    // A winner has counted its own vote, so it mustn't have given that vote to a rival.
    checkSingleVote(model, server, term, server.id, at);
    return beginLeadership(model, server, term, candidacy.last ?? START, at);
  }

  const node = server.id;
  const summary =
    candidacy === undefined
      ? say('wrong/never campaigned', { node, term })
      : say('wrong/too few votes', { node, term, voters: [...candidacy.voters], count: model.servers.size });
  model.report({
    title: 'leader without a majority',
    at,
    summary,
    rule: say('rule/majority', {}),
    steps: countedReplies(server, 'votes'),
  });
  return undefined;
}

function beginLeadership(model: Model, server: Server, term: number, last: EntryId, at: Step): Leadership {
  const peers = [...model.servers.keys()].filter((id) => id !== server.id);
  const followers = new Map(peers.map((id) => [id, { match: 0, sent: at }]));
  const leadership = { leader: server.id, term, last, followers, announced: 0 };
  server.leadership = leadership;
  server.exactly = undefined;
  model.allow(server, last);
  model.leaderships.set(term, leadership);
  model.tree.fork(term, last);
  return leadership;
}

/** Checks that a vote went to a candidate with an up-to-date log (§5.4.1), and was the only one of its term (§5.2). */
export function checkGrantedVote(
  model: Model,
  server: Server,
  request: RequestInProgress,
  at: RepliedFact,
): void {
  const { term, last } = request.request;
  const candidate = at.call.node;
  // The server decided at some point between the request's arrival and its reply. It had this much all along.
  const voterLog = model.tree.common(request.atLeast, server.atLeast);
  // A duplicate request may get the same vote again, even if the log has grown since.
  const isFirstVote = !server.votes.has(term);
  if (model.knowsLogs && isFirstVote && last !== undefined && isAhead(voterLog, last)) {
    const summarize = (entry: Sentence): Sentence =>
      say('wrong/outdated', { node: server.id, candidate, last: model.show(last), entry });
    const explanation = brokenPromise(model, server, last, say('rule/outdated', {}), summarize);
    model.report({ title: 'vote for an outdated log', at, ...explanation });
  }
  checkSingleVote(model, server, term, candidate, at);
  // A vote counts as soon as it arrives, so the voter must be in that term already.
  checkTermAdopted(model, server, term, at, 0);
  server.restartTimer(at);
}

/** Checks that a server had some reason to deny its vote. */
export function checkDeniedVote(
  model: Model,
  server: Server,
  request: RequestInProgress,
  reply: Reply,
  at: RepliedFact,
): void {
  const { term, last } = request.request;
  // Only in a term that is new to the server can we be sure that its vote was free.
  if (reply.term > term || request.term >= term) return;
  // A server may ignore candidates while it believes in a leader (Raft §6).
  const quietMs = server.steadyMs(server.accepted?.atMs ?? 0, at.received.atMs);
  if (server.isLeader || quietMs < MAX_TIMEOUT_MS) return;
  if (last === undefined || !model.knowsLogs || mayBeAhead(server, request, last)) return;

  const values = { node: server.id, candidate: at.call.node, term, own: request.term };
  const possibleLogs = server.exactly === undefined ? server.atMost : [server.exactly];
  const logs = possibleLogs.map((log) => say('ends', { last: model.show(log) }));
  const lastVote = [...server.votes.values()].at(-1);
  const leadersSoFar = model.leaderships.size;
  const { crash } = server;
  // A vote for itself or for a rival shows only once it's on disk, and never if the server crashes first.
  const mayHaveVoted = (): boolean =>
    server.votes.has(term) || server.candidacies.has(term) || server.crash !== crash;
  model.report({
    title: 'vote wrongly denied',
    at,
    summary: say('wrong/denied', values),
    rule: say('rule/denied', {}),
    steps: [lastVote?.at],
    remark: say('own log', { ...values, logs }),
    isOver: () => model.leaderships.size > leadersSoFar || mayHaveVoted(),
    graceMs: MAX_HEARTBEAT_MS,
  });
}

/** Reports whether the voter's log may have been more up to date than the candidate's. */
function mayBeAhead(server: Server, request: RequestInProgress, candidateLog: EntryId): boolean {
  if (server.exactly !== undefined) return isAhead(server.exactly, candidateLog);
  // A former leader may have appended entries that it never sent.
  if (server.leadership !== undefined && server.leadership.term >= candidateLog.term) return true;
  const possibleLogs = [...server.atMost, ...request.atMost];
  return possibleLogs.some((log) => isAhead(log, candidateLog));
}

/** Records a vote, and checks that the server hasn't voted for another candidate in that term. */
function checkSingleVote(model: Model, server: Server, term: number, to: NodeId, at: Step): void {
  const first = server.votes.getOrInsertComputed(term, () => ({ to, at }));
  if (first.to === to) return;
  // After a crash, the likely mistake is a vote that wasn't persisted, so we cite that rule.
  const crash = server.crashSince(first.at);
  model.report({
    title: 'two votes in one term',
    at,
    summary: say('wrong/two votes', { node: server.id, term, to, first: first.to }),
    rule: say(crash === undefined ? 'rule/one vote' : 'rule/two votes', {}),
    steps: [first.at, crash],
  });
}
