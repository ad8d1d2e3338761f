/* Figure 2's rules for RequestVote and for candidates. */
import type { Replied, Sent } from '@lockstep/test-harness/explain';
import { MAX_HEARTBEAT_MS, MAX_TIMEOUT_MS } from '../../suite/shared/limits.ts';
import { isAhead, START } from './log-tree.ts';
import type { Reply, Request } from './messages.ts';
import type { Handling, Leadership, Model, Server, Step } from './model.ts';
import { checkTerm } from './progress.ts';
import { brokenPromise, countedReplies } from './promises.ts';
import { say } from './words.ts';

/** Checks a RequestVote as it's sent. */
export function campaigns(model: Model, server: Server, { term, last }: Request, at: Sent): void {
  if (server.candidacies.has(term)) return;
  server.candidacies.set(term, { last, voters: new Set([server.id]) });
  // The request may have waited for the disk while a leader changed the log.
  if (last === undefined || !model.knowsLogs || Math.max(server.offeredTerm + 1, server.term) > term) return;
  if (model.leaderships.get(last.term)?.leader === server.id && model.tree.has(last, last))
    model.allow(server, last);
  const values = { node: server.id, last: model.show(last) };
  const wrong = { title: 'wrong last entry', blame: true, at, rule: say('rule/last entry', {}) } as const;
  if (!model.mayHave(server, last)) {
    const stale = server.staleOffers.find(({ end }) => end.index === last.index && end.term === last.term);
    if (stale !== undefined) {
      const [summary, rule] = [say('wrong/stale entries', values), say('rule/stale entries', {})];
      return model.report({ title: 'stale request accepted', at: stale.at, summary, rule, steps: [at] });
    }
    const own = server.atMost.map((log) => model.showInstead(log, last));
    const steps = [server.acknowledged, server.crashSince(server.acknowledged)];
    model.report({ ...wrong, summary: say('wrong/claims too much', { ...values, own }), steps });
  } else if (!model.tree.has(last, server.atLeast)) {
    const promise = brokenPromise(model, server, last, wrong.rule, (entry) =>
      say('wrong/claims too little', { ...values, entry }),
    );
    model.report({ ...wrong, ...promise });
  } else if (server.handling.size === 0) server.exactly = server.atLeast = last;
}

/** Checks that a server which acts as the leader of `term` has won it. */
export function leads(model: Model, server: Server, term: number, at: Step): Leadership | undefined {
  const { id: node } = server;
  const known = model.leaderships.get(term);
  if (known?.leader === node) return known;
  const { voters, last = START } = server.candidacies.get(term) ?? {};
  if (voters === undefined || !model.isMajority(voters.size)) {
    const summary =
      voters === undefined
        ? say('wrong/never campaigned', { node, term })
        : say('wrong/too few votes', { node, term, voters: [...voters], count: model.servers.size });
    const steps = countedReplies(server, true);
    model.report({ title: 'leader without a majority', at, summary, rule: say('rule/majority', {}), steps });
    return undefined;
  }
  castVote(model, server, term, node, at);
  const peers = [...model.servers.keys()].filter((id) => id !== node);
  const followers = new Map(peers.map((id) => [id, { match: 0, sent: at }]));
  server.led = { leader: node, term, last, followers, announced: 0 };
  server.exactly = undefined;
  model.allow(server, last);
  model.leaderships.set(term, server.led);
  model.tree.fork(term, last);
  return server.led;
}

/** Checks a granted vote. */
export function grants(model: Model, server: Server, handling: Handling, at: Replied): void {
  const { term, last } = handling.request;
  const { node: candidate } = at.call;
  const own = model.tree.common(handling.atLeast, server.atLeast);
  // A duplicate request may get the same vote again, even if the log has grown since.
  if (model.knowsLogs && last !== undefined && !server.votes.has(term) && isAhead(own, last)) {
    const promise = brokenPromise(model, server, last, say('rule/outdated', {}), (entry) =>
      say('wrong/outdated', { node: server.id, candidate, last: model.show(last), entry }),
    );
    model.report({ title: 'vote for an outdated log', at, ...promise });
  }
  castVote(model, server, term, candidate, at);
  // A vote counts as soon as it arrives, so the voter must be in that term already.
  checkTerm(model, server, term, at, 0);
  server.restartTimer(at);
}

/** Checks a denied vote. */
export function denies(model: Model, server: Server, handling: Handling, reply: Reply, at: Replied): void {
  const { term, last } = handling.request;
  // A server may ignore candidates while it believes in a leader (Raft §6).
  const quietMs = server.steadyMs(server.accepted?.atMs ?? 0, at.received.atMs);
  if (reply.term > term || handling.term >= term || server.isLeader || quietMs < MAX_TIMEOUT_MS) return;
  if (last === undefined || !model.knowsLogs) return;
  const { exactly, led, crash } = server;
  const logs = exactly === undefined ? server.atMost : [exactly];
  if (exactly === undefined && led !== undefined && led.term >= last.term) return;
  if ([...logs, ...(exactly ? [] : handling.atMost)].some((log) => isAhead(log, last))) return;
  const { size } = model.leaderships;
  const values = { node: server.id, candidate: at.call.node, term, own: handling.term };
  const ends = logs.map((log) => say('ends', { last: model.show(log) }));
  // A vote for itself or for a rival shows only once it's on disk.
  const hasVoted = (): boolean =>
    server.votes.has(term) || server.candidacies.has(term) || server.crash !== crash;
  const isOver = (): boolean => model.leaderships.size > size || hasVoted();
  model.report({
    title: 'vote wrongly denied',
    at,
    summary: say('wrong/denied', values),
    rule: say('rule/denied', {}),
    steps: [[...server.votes.values()].at(-1)?.at],
    remark: say('own log', { ...values, logs: ends }),
    isOver,
    graceMs: MAX_HEARTBEAT_MS,
  });
}

function castVote(model: Model, server: Server, term: number, to: string, at: Step): void {
  const first = server.votes.get(term) ?? { to, at };
  server.votes.set(term, first);
  if (first.to === to) return;
  const crash = server.crashSince(first.at);
  const summary = say('wrong/two votes', { node: server.id, term, to, first: first.to });
  model.report({
    title: 'two votes in one term',
    at,
    summary,
    rule: say(crash === undefined ? 'rule/one vote' : 'rule/two votes', {}),
    steps: [first.at, crash],
  });
}
