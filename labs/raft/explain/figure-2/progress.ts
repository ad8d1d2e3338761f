/* Figure 2's rules about what must happen. Each leaves the server far more time than a legal timer needs. */
import { quote, type Replied, type Returned, type Sent } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { MAX_HEARTBEAT_MS, MAX_TIMEOUT_MS } from '../../suite/shared/limits.ts';
import type { Reply, Request } from './messages.ts';
import type { Handling, Leadership, Model, Server, Step } from './model.ts';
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
  const isOver = (): boolean => model.committed.term >= term || model.nowMs > at.atMs + SILENCE_MS;
  model.report({
    title: 'election too soon',
    blame: true,
    at,
    summary: say('wrong/hasty', { node, gap: formatMs(gap), leader: accepted.call.node }),
    rule: say('rule/hasty', {}),
    steps: [accepted],
    isOver,
  });
}

/** Checks that a server adopts the term of a message within `graceMs`. */
export function checkTerm(
  model: Model,
  server: Server,
  term: number,
  at: Replied | Returned,
  graceMs = MAX_HEARTBEAT_MS,
): void {
  if (term <= server.term) return;
  const { crash, id: node } = server;
  const from = at.kind === 'replied' ? at.call.node : at.call.to;
  const isOver = (): boolean => server.highestTerm >= term || server.crash !== crash;
  model.report({
    title: at.kind === 'replied' ? 'later term ignored' : "old leader doesn't step down",
    at,
    summary: say('wrong/kept term', { node, from, term, own: server.term }),
    rule: say('rule/kept term', {}),
    isOver,
    graceMs,
  });
}

/** Checks that the rejection of a deposed leader's request has a later term than that request. */
export function checkRejection(
  model: Model,
  { request, term: own }: Handling,
  { term }: Reply,
  at: Replied,
): void {
  if (request.kind !== 'append' || term > request.term) return;
  const { node: from } = at.call;
  const sender = model.servers.get(from);
  model.report({
    title: 'old term in a reply',
    at,
    summary: say('wrong/reply term', { node: at.node, from, term, own }),
    rule: say('rule/reply term', {}),
    isOver: () => sender?.isLeader !== true || sender.term > request.term,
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
  const isLate = (since: Step): boolean => server.steadyMs(since.atMs, at.call.atMs) > SEVERAL_HEARTBEATS_MS;
  const { due } = led;
  if (due && commit !== undefined && due.index > led.announced && isLate(due.at)) {
    const isOver = (): boolean =>
      [...model.leaderships.values()].some(({ announced }) => announced >= due.index);
    model.report({
      title: 'entry not committed',
      at: due.at,
      summary: say('wrong/not committed', { node, index: due.index + model.origin, commit }),
      rule: say('rule/not committed', {}),
      steps: [at.call],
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
  const id = reply.isYes ? 'sends nothing new' : 'same rejection';
  const wanted = progress.match;
  const isOver = (): boolean =>
    progress.repeated !== repeated ||
    (model.servers.get(to)?.durable.index ?? 0) > Math.max(wanted, last.index);
  model.report({
    title: 'replication is stuck',
    at: at.call,
    summary: say(`wrong/${id}`, { node, to, index, last: model.show(led.last) }),
    rule: say(`rule/${id}`, {}),
    steps: [repeated.at],
    remark: !reply.isYes && say('the reply', { to, reply: quote(at.reply.value) }),
    isOver,
  });
}

/** Checks the timers at the end of the run. */
export function checkSilence(model: Model, server: Server, endMs: number): void {
  const { id: node, led, timer } = server;
  if (server.isLeader && led?.term === server.term) {
    for (const [to, { sent }] of led.followers) {
      if (server.steadyMs(sent.atMs, endMs) <= SILENCE_MS) continue;
      const summary = say('wrong/no heartbeats', {
        node,
        to,
        term: led.term,
        time: formatMs(endMs - sent.atMs),
      });
      model.report({ title: 'no heartbeats', at: sent, summary, rule: say('rule/no heartbeats', {}) });
    }
  } else if (timer && server.handling.size === 0 && server.steadyMs(timer.since.atMs, endMs) > SILENCE_MS) {
    const { since, rejected } = timer;
    model.report({
      title: 'no votes requested',
      // Without a rejected request that may have reset the timer, the last step was innocent.
      blame: rejected.length > 0 ? undefined : false,
      at: rejected[0] ?? since,
      summary: say('wrong/no election', { node, time: formatMs(endMs - since.atMs) }),
      rule: say('rule/timer', {}),
      steps: [since, rejected.at(-1)],
      remark: rejected.length > 0 && say('rejections', { node, count: rejected.length }),
    });
  }
}
