/*
 * Figure 2's rules for leaders. We keep our own matchIndex from the replies that a leader got. If n1 of five servers
 * sends leaderCommit 4 when only n2 has acknowledged index 4, it has committed too early.
 */
import type { Sentence } from '@lockstep/sentences';
import type { ReturnedFact, SentFact } from '@lockstep/test-harness/explain';
import type { EntryId } from './log-tree.ts';
import type { Reply, Request } from './messages.ts';
import type { RuleViolation, Leadership, Model, Server, Step } from './model.ts';
import { countedReplies } from './promises.ts';
import { say } from './words.ts';

/** Notes that a leader's log reaches `index`. */
export function noteAppend(model: Model, server: Server, leadership: Leadership, index: number): void {
  if (index <= leadership.last.index) return;
  leadership.last = { index, term: leadership.term };
  model.allow(server, leadership.last);
  // We may learn of an entry late, after a later leader or a crash has removed it.
  const mayBeOverwritten = server.offeredTerm > leadership.term;
  const mayBeLost = server.crash !== undefined && !server.isLeader;
  if (!mayBeOverwritten && !mayBeLost) server.atLeast = leadership.last;
}

/** Checks that a leader's request agrees with its log, and with what it may commit. */
export function checkLeaderRequest(
  model: Model,
  server: Server,
  leadership: Leadership,
  request: Request,
  at: SentFact,
): void {
  const { term, prev, last, commit = 0 } = request;
  if (prev === undefined || last === undefined) return;
  if (last.term === term) noteAppend(model, server, leadership, last.index);
  const wrongEntry = [prev, last].find((entry) => !model.tree.has(leadership.last, entry));
  // A former leader's log may have changed, and followers ignore its requests.
  if (wrongEntry !== undefined && server.term <= term) {
    model.report(entryNotInLog(model, leadership, request, wrongEntry, at));
  }

  // Nothing is committed before the run's first request, so that request shows how the solution says "none".
  model.commitOrigin ??= commit;
  leadership.announced = Math.max(leadership.announced, commit - model.commitOrigin);
  // With an origin of -1, take the lower reading of leaderCommit, so that we never accuse correct code.
  const committedAtLeast = commit - Math.max(model.commitOrigin, 0);
  checkCommit(model, server, leadership, committedAtLeast, at);
}

function entryNotInLog(
  model: Model,
  leadership: Leadership,
  request: Request,
  entry: EntryId,
  at: SentFact,
): RuleViolation {
  const summary = say('wrong/not in the log', {
    node: leadership.leader,
    to: at.to,
    what: describePart(request, entry),
    entry: model.show(entry),
    own: model.showInstead(leadership.last, entry),
  });
  const violation: RuleViolation = {
    title: 'request differs from the log',
    blame: true,
    at,
    summary,
    rule: say('rule/not in the log', {}),
  };
  if (entry !== request.prev) return violation;
  // A follower merely rejects a wrong prevLogTerm, so the harm ends once it accepts a later request.
  const follower = model.servers.get(at.to);
  const isOver = (): boolean => (follower?.accepted?.call.atMs ?? 0) > at.atMs;
  return { ...violation, isOver };
}

/** Says which part of the request named this entry. */
function describePart({ kind, prev }: Request, entry: EntryId): Sentence {
  if (kind === 'snapshot') return say('a snapshot', {});
  return say(entry === prev ? 'a request' : 'entries', {});
}

/** Counts a follower's reply, and works out what the leader may commit. */
export function countReply(
  model: Model,
  leadership: Leadership,
  { last }: Request,
  reply: Reply,
  at: ReturnedFact,
): void {
  const progress = leadership.followers.get(at.call.to);
  const follower = model.servers.get(at.call.to);
  if (progress === undefined || follower === undefined || last === undefined) return;
  if (reply.isYes) {
    const hinted = hintedMatch(model, leadership, follower, reply);
    progress.match = Math.max(progress.match, last.index, hinted);
  }
  const committable = lastCommittable(model, leadership);
  if (committable.index > model.committed.index) model.committed = committable;

  // Every design commits when the end of a request, in the leader's term, reaches a majority. So we demand only that.
  const { due, announced } = leadership;
  if (due !== undefined && due.index <= announced) leadership.due = undefined;
  const mustCommit = reply.isYes && committable.term === leadership.term && committable.index === last.index;
  if (mustCommit) leadership.due ??= { index: committable.index, at };
}

/** Some followers report how far their log matches. A leader may count that, as far as it can be true. */
function hintedMatch(model: Model, leadership: Leadership, follower: Server, reply: Reply): number {
  const hinted = reply.hint - model.origin;
  // A later leader may have changed the follower's log since it replied.
  if (follower.offeredTerm > leadership.term) return hinted;
  const possibleMatches = follower.atMost.map((log) => model.tree.common(log, leadership.last).index);
  return Math.min(hinted, Math.max(...possibleMatches));
}

/** Returns the last entry that the leader has the right to commit (§5.3, §5.4.2). */
function lastCommittable(model: Model, { followers, last, term }: Leadership): EntryId {
  const matches = [...followers.values()].map(({ match }) => match);
  matches.sort((a, b) => b - a);
  // The leader counts itself, so it needs two followers in a cluster of five.
  const followersNeeded = Math.floor(model.servers.size / 2);
  const onMajority = model.tree.at(last, matches[followersNeeded - 1] ?? 0);
  if (onMajority.term === term) return onMajority;
  // An entry of an earlier term is also safe once every server has it.
  return model.tree.at(last, matches.at(-1) ?? 0);
}

/** Checks that a leader which treats `index` as committed has the right to. */
export function checkCommit(
  model: Model,
  server: Server,
  leadership: Leadership,
  index: number,
  at: Step,
): void {
  if (index <= model.committed.index || index > leadership.last.index) return;
  const entry = model.tree.at(leadership.last, index);
  const matches: Sentence[] = [];
  let replicas = 1;
  for (const [node, { match }] of leadership.followers) {
    matches.push(say('match', { node, index: match + model.origin }));
    if (match >= index) replicas++;
  }
  // If a majority has the entry, it can only be unsafe because it's from an earlier term (Figure 8).
  const mistake = model.isMajority(replicas) ? 'old term' : 'no majority';
  const values = {
    node: server.id,
    term: leadership.term,
    entry: model.show(entry),
    index: index + model.origin,
  };
  model.report({
    title: 'committed too early',
    // The line that applies or announces an entry isn't the one that committed it.
    blame: false,
    at,
    summary: say(`wrong/${mistake}`, values),
    rule: say(`rule/${mistake}`, {}),
    steps: countedReplies(server, 'acknowledgements'),
    remark: say('matches', { ...values, matches }),
    isOver: () => model.tree.has(model.committed, entry),
  });
}
