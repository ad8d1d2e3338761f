/*
 * Figure 2's rules about what a leader must do with its replies: advance commitIndex, and move nextIndex. A leader
 * that never lowers nextIndex, for example, sends the same request and gets the same rejection until the test ends.
 */
import { quote, type ReturnedFact, type SentFact } from '@lockstep/test-harness/explain';
import { MAX_HEARTBEAT_MS } from '../../suite/shared/limits.ts';
import type { EntryId } from './log-tree.ts';
import type { Reply, Request } from './messages.ts';
import type { Leadership, Model, Progress, Repetition, Server, Step } from './model.ts';
import { say } from './words.ts';

/** A leader may act on a reply only with its next heartbeat, so we allow several. */
const SEVERAL_HEARTBEATS_MS = 3 * MAX_HEARTBEAT_MS;

/** This many equal replies are a loop, if they take several heartbeats. */
const SLOW_LOOP_REPLIES = 3;

/** This many equal replies are a loop, however quickly they come. */
const FAST_LOOP_REPLIES = 200;

/** A leader's request, and the reply that it has just got. */
interface Exchange {
  readonly leader: Server;
  readonly leadership: Leadership;
  readonly progress: Progress;
  readonly prev: EntryId;
  readonly last: EntryId;
  readonly commit: number | undefined;
  readonly isAccepted: boolean;
  readonly at: ReturnedFact;
}

/** Notes a leader's request. */
export function noteRequest(leadership: Leadership, { kind, prev, last }: Request, at: SentFact): void {
  const progress = leadership.followers.get(at.to);
  if (progress === undefined) return;
  const shape = `${kind} ${prev?.index}`;
  const hasNewEntries = (last?.index ?? 0) > progress.match;
  if (hasNewEntries) progress.offeredMs = at.atMs;
  if (shape !== progress.shape) progress.variedMs = at.atMs;
  progress.sent = at;
  progress.shape = shape;
}

/** Checks that a leader acts on its replies. */
export function checkReplication(
  model: Model,
  leadership: Leadership,
  { prev, last, commit, isPiece }: Request,
  reply: Reply,
  at: ReturnedFact,
): void {
  const leader = model.servers.get(at.call.node);
  // A deposed leader is right to ignore its replies.
  if (leader?.term !== leadership.term || !leader.isLeader) return;
  const progress = leadership.followers.get(at.call.to);
  if (progress === undefined || prev === undefined || last === undefined) return;
  // The pieces of a snapshot all look like the same request.
  if (isPiece === true) return;
  const exchange = { leader, leadership, progress, prev, last, commit, isAccepted: reply.isYes, at };
  checkCommitAnnounced(model, exchange);
  checkNoLoop(model, exchange);
}

/** Reports whether the leader sent this request long enough after `since` to have acted on that step. */
function hadTimeSince({ leader, at }: Exchange, since: Step): boolean {
  return leader.steadyMs(since.atMs, at.call.atMs) > SEVERAL_HEARTBEATS_MS;
}

function checkCommitAnnounced(model: Model, exchange: Exchange): void {
  const { leader, leadership, commit, at } = exchange;
  const { due } = leadership;
  if (due === undefined || commit === undefined || due.index <= leadership.announced) return;
  if (!hadTimeSince(exchange, due.at)) return;
  model.report({
    title: 'entry not committed',
    at: due.at,
    summary: say('wrong/not committed', { node: leader.id, index: due.index + model.origin, commit }),
    rule: say('rule/not committed', {}),
    steps: [at.call],
    isOver: () => model.leaderships.values().some(({ announced }) => announced >= due.index),
  });
}

function checkNoLoop(model: Model, exchange: Exchange): void {
  const { leadership, progress } = exchange;
  const isBehind = progress.match < leadership.last.index;
  const repetition = countRepetition(exchange, isBehind);
  // Heartbeats to a follower that is up to date are meant to repeat.
  if (!isBehind) return;
  const limit = hadTimeSince(exchange, repetition.at) ? SLOW_LOOP_REPLIES : FAST_LOOP_REPLIES;
  if (repetition.count >= limit) reportLoop(model, exchange, repetition);
}

/** Adds this reply to the current run of equal outcomes, or starts a new run. */
function countRepetition({ progress, prev, isAccepted, at }: Exchange, isBehind: boolean): Repetition {
  const key = [prev.index, isAccepted, progress.match, isBehind].join();
  // Another request may make progress, even if its reply is lost.
  const otherAttemptMs = (isAccepted ? progress.offeredMs : progress.variedMs) ?? 0;
  if (progress.repeated?.key !== key || otherAttemptMs > progress.repeated.at.atMs) {
    progress.repeated = { key, at, count: 0 };
  }
  // The leader couldn't know better when it sent a request before the first of these replies.
  if (at.call.atMs > progress.repeated.at.atMs) progress.repeated.count++;
  return progress.repeated;
}

function reportLoop(model: Model, exchange: Exchange, repetition: Repetition): void {
  const { leadership, progress, prev, last, isAccepted, at } = exchange;
  const { node, to } = at.call;
  const mistake = isAccepted ? 'sends nothing new' : 'same rejection';
  const stuckAt = isAccepted ? last : prev;
  const values = { node, to, index: stuckAt.index + model.origin, last: model.show(leadership.last) };
  const reachedIndex = Math.max(progress.match, last.index);
  const hasFollowerAdvanced = (): boolean => (model.servers.get(to)?.durable.index ?? 0) > reachedIndex;
  model.report({
    title: 'replication is stuck',
    at: at.call,
    summary: say(`wrong/${mistake}`, values),
    rule: say(`rule/${mistake}`, {}),
    steps: [repetition.at],
    remark: !isAccepted && say('the reply', { to, reply: quote(at.reply.value) }),
    isOver: () => progress.repeated !== repetition || hasFollowerAdvanced(),
  });
}
