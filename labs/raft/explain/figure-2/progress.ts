/*
 * Figure 2's rules about timers and terms: a server must adopt a later term, send heartbeats, and start an election
 * after a timeout, but not before. Each rule leaves the server far more time than a legal timer needs.
 */
import type { RepliedFact, ReturnedFact, SentFact } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { MAX_HEARTBEAT_MS, MAX_TIMEOUT_MS } from '../../suite/shared/limits.ts';
import type { Request } from './messages.ts';
import type { Leadership, Model, Server } from './model.ts';
import { say } from './words.ts';

/** The shortest election timeout that the paper considers (§9.3 recommends 150 to 300 ms). */
const SHORTEST_TIMEOUT_MS = 150;

/** A solution that looks at its timer only once per timeout can take twice as long. */
const SILENCE_MS = 2 * MAX_TIMEOUT_MS;

/** Checks that a new candidate has waited for its election timeout. */
export function checkElectionTimeout(model: Model, server: Server, { term }: Request, at: SentFact): void {
  const { accepted, id: node } = server;
  if (accepted === undefined || server.candidacies.has(term)) return;
  // The request may have waited for the disk while a rival won the term, and sent its first heartbeat.
  if (server.offeredTerm >= term) return;
  const gapMs = at.atMs - accepted.atMs;
  if (gapMs >= SHORTEST_TIMEOUT_MS) return;
  // After a pause, a timer that was due long ago may fire right after a heartbeat.
  if (server.steadyMs(0, at.atMs) < SHORTEST_TIMEOUT_MS) return;
  model.report({
    title: 'election too soon',
    blame: true,
    at,
    summary: say('wrong/hasty', { node, gap: formatMs(gapMs), leader: accepted.call.node }),
    rule: say('rule/hasty', {}),
    steps: [accepted],
    isOver: () => model.committed.term >= term || model.nowMs > at.atMs + SILENCE_MS,
  });
}

/** Checks that a server adopts the term of a request or a reply within `graceMs` (§5.1). */
export function checkTermAdopted(
  model: Model,
  server: Server,
  term: number,
  at: RepliedFact | ReturnedFact,
  graceMs = MAX_HEARTBEAT_MS,
): void {
  if (term <= server.term) return;
  const { crash, id: node } = server;
  const wasRequest = at.kind === 'replied';
  const from = wasRequest ? at.call.node : at.call.to;
  model.report({
    title: wasRequest ? 'later term ignored' : "old leader doesn't step down",
    at,
    summary: say('wrong/kept term', { node, from, term, own: server.term }),
    rule: say('rule/kept term', {}),
    // A server may adopt the term, and crash before it reports that.
    isOver: () => server.highestTerm >= term || server.crash !== crash,
    graceMs,
  });
}

/** Checks at the end of the run that a server's timer is still running. */
export function checkSilence(model: Model, server: Server, endMs: number): void {
  const { leadership } = server;
  if (server.isLeader && leadership?.term === server.term) checkHeartbeats(model, server, leadership, endMs);
  else checkElectionStarted(model, server, endMs);
}

function checkHeartbeats(model: Model, server: Server, { term, followers }: Leadership, endMs: number): void {
  for (const [to, { sent }] of followers) {
    if (server.steadyMs(sent.atMs, endMs) <= SILENCE_MS) continue;
    const time = formatMs(endMs - sent.atMs);
    model.report({
      title: 'no heartbeats',
      at: sent,
      summary: say('wrong/no heartbeats', { node: server.id, to, term, time }),
      rule: say('rule/no heartbeats', {}),
    });
  }
}

function checkElectionStarted(model: Model, server: Server, endMs: number): void {
  const { id: node, timer } = server;
  // If a handler never returned, the server is blocked, and its timer isn't to blame.
  if (timer === undefined || server.handling.size > 0) return;
  const { since, rejected } = timer;
  if (server.steadyMs(since.atMs, endMs) <= SILENCE_MS) return;
  const hasRejected = rejected.length > 0;
  model.report({
    title: 'no votes requested',
    // Without a rejected request that may have reset the timer, the last step was innocent.
    blame: hasRejected ? undefined : false,
    at: rejected[0] ?? since,
    summary: say('wrong/no election', { node, time: formatMs(endMs - since.atMs) }),
    rule: say('rule/timer', {}),
    steps: [since, rejected.at(-1)],
    remark: hasRejected && say('rejections', { node, count: rejected.length }),
  });
}
