/* Figure 2's rules about what must happen. Each leaves the server far more time than a legal timer needs. */
import type { Returned, Sent, Stamp } from '@lockstep/test-harness/explain';
import { MAX_HEARTBEAT_MS, MAX_TIMEOUT_MS } from '../../suite/shared/limits.ts';
import type { Reply, Request } from './messages.ts';
import { msOf, type Leadership, type Model, type Server } from './model.ts';
import { say } from './words.ts';

/** The shortest election timeout that the paper considers (§9.3 recommends 150 to 300 ms). */
const SHORTEST_TIMEOUT_MS = 150;
const SEVERAL_HEARTBEATS_MS = 3 * MAX_HEARTBEAT_MS;
/** A solution that looks at its timer only once per timeout can take twice as long. */
const SILENCE_MS = 2 * MAX_TIMEOUT_MS;
/** This many equal replies are a loop, however quickly they come. */
const LOOP_REPLIES = 200;

/** Checks that a new candidate has waited for its election timeout. */
export function checkHaste(model: Model, server: Server, { term }: Request, at: Sent): void {
  const { accepted, id: node } = server;
  if (accepted === undefined || server.candidacies.has(term) || server.offeredTerm >= term) return;
  const gap = at.atMs - accepted.atMs;
  if (gap >= SHORTEST_TIMEOUT_MS || server.steadyMs(0, at.atMs) < SHORTEST_TIMEOUT_MS) return;
  const sentence = say('hasty', { node, term, gap: gap.toFixed(1), leader: accepted.call.node });
  const isOver = (): boolean => model.committed.term >= term || model.nowMs > at.atMs + SILENCE_MS;
  model.report({
    title: 'election too soon',
    blame: true,
    at,
    sentence,
    events: [accepted],
    onlyDelays: true,
    isOver,
  });
}

/** Checks that a server adopts the term of a message. */
export function checkTerm(model: Model, server: Server, term: number, from: string, at: Stamp): void {
  if (term <= server.term) return;
  const { crash, id: node } = server;
  const sentence = say('kept its term', { node, from, term, own: server.term });
  const isOver = (): boolean => server.term >= term || server.crash !== crash;
  model.report({
    title: 'later term ignored',
    at,
    sentence,
    onlyDelays: true,
    isOver,
    graceMs: MAX_HEARTBEAT_MS,
  });
}

/** Notes a leader's request. */
export function noteRequest(led: Leadership, { kind, prev, last }: Request, at: Sent): void {
  const progress = led.followers.get(at.to);
  if (progress === undefined) return;
  const shape = `${kind} ${prev?.index}`;
  if ((last?.index ?? 0) > progress.match) progress.offeredMs = at.atMs;
  if (shape !== progress.shape) progress.variedMs = at.atMs;
  [progress.sent, progress.shape] = [at, shape];
}

/** Checks that a leader acts on its replies. */
export function checkReply(
  model: Model,
  led: Leadership,
  request: Request,
  reply: Reply,
  at: Returned,
): void {
  const { node, to } = at.call;
  const [progress, server] = [led.followers.get(to), model.servers.get(node)];
  const { prev, last, commit, isPiece } = request;
  if (!progress || server?.term !== led.term || !server.isLeader || !prev || !last || isPiece === true)
    return;
  const isLate = (since: Stamp): boolean => server.steadyMs(since.atMs, at.call.atMs) > SEVERAL_HEARTBEATS_MS;
  const { due } = led;
  if (due && commit !== undefined && due.index > led.announced && isLate(due.at)) {
    const values = { node, term: led.term, index: due.index + model.origin, commit, ms: msOf(at.call) };
    const isOver = (): boolean =>
      [...model.leaderships.values()].some(({ announced }) => announced >= due.index);
    model.report({
      title: 'entry not committed',
      at: due.at,
      sentence: say('not committed', values),
      onlyDelays: true,
      isOver,
    });
  }
  const isBehind = progress.match < led.last.index;
  const key = [prev.index, reply.isYes, progress.match, isBehind].join();
  // Another request may make progress, even if its reply is lost.
  const isAlone =
    ((reply.isYes ? progress.offeredMs : progress.variedMs) ?? 0) <= (progress.repeated?.at.atMs ?? 0);
  if (progress.repeated?.key !== key || !isAlone) progress.repeated = { key, at, count: 0 };
  const { repeated } = progress;
  if (at.call.atMs > repeated.at.atMs) repeated.count++;
  if (!isBehind || repeated.count < (isLate(repeated.at) ? 3 : LOOP_REPLIES)) return;
  const index = (reply.isYes ? last : prev).index + model.origin;
  const values = { node, to, index, ms: msOf(repeated.at), last: model.show(led.last) };
  const sentence = say(reply.isYes ? 'sends nothing new' : 'same rejection', values);
  const wanted = progress.match;
  const isOver = (): boolean =>
    progress.repeated !== repeated ||
    (model.servers.get(to)?.durable.index ?? 0) > Math.max(wanted, last.index);
  model.report({
    title: 'replication is stuck',
    at: at.call,
    sentence,
    events: [repeated.at],
    onlyDelays: true,
    isOver,
  });
}

/** Checks the timers at the end of the run. */
export function checkSilence(model: Model, server: Server, endMs: number): void {
  const end = msOf({ atMs: endMs });
  const { id: node, led, timer } = server;
  if (server.isLeader && led?.term === server.term) {
    for (const [to, { sent }] of led.followers) {
      if (server.steadyMs(sent.atMs, endMs) <= SILENCE_MS) continue;
      const sentence = say('no heartbeats', { node, to, term: led.term, ms: msOf(sent), end });
      model.report({ title: 'no heartbeats', at: sent, sentence, onlyDelays: true });
    }
  } else if (timer && server.handling.size === 0 && server.steadyMs(timer.since.atMs, endMs) > SILENCE_MS) {
    const { since, rejected: replies } = timer;
    const rejected = replies.length === 0 ? '' : say('rejected meanwhile', { count: replies.length });
    const sentence = say('no election', { node, ms: msOf(since), end, rejected });
    model.report({ title: 'no votes requested', at: replies[0] ?? since, sentence, onlyDelays: true });
  }
}
