/*
 * Finds a node that is stuck. For example, a Go handler returns without unlocking its mutex, and the server never
 * answers again. The test only sees that no leader is elected.
 */
import type { NodeId } from '@lockstep/api';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { Wait } from '../../trace/record.ts';
import { factsOf } from '../facts.ts';
import { outagesOf } from '../outages.ts';
import { say } from '../words.ts';

/** Correct code holds a lock, or waits while it boots, for far less than this, in ms. */
const STUCK_MS = 1_000;

/** How many of a booting node's `await`s a report lists. */
const MAX_AWAITS = 3;

/** Finds the first server that has answered nothing since one of its goroutines began to wait for a lock. */
export function lockedUp(run: FailedRun<unknown>): Finding[] {
  const { violation, waits = [] } = run;
  const lastAnsweredMs = new Map<NodeId, number>();
  for (const { node, received } of factsOf(run, 'replied')) lastAnsweredMs.set(node, received.atMs);

  for (const wait of waits) {
    const { on, ended, node, atMs } = wait;
    if (on !== 'lock' || ended !== undefined || !isStuck(run, wait)) continue;
    const hasAnsweredSince = (lastAnsweredMs.get(node) ?? 0) > atMs;
    if (hasAnsweredSince) continue;
    // A stuck server can't make another one break a safety rule.
    if (violation.kind !== 'liveness' && violation.node !== node) continue;
    const count = countUnanswered(run, node, atMs);
    if (count > 0) return [describeLockUp(run, wait, count)];
  }
  return [];
}

function countUnanswered(run: FailedRun<unknown>, server: NodeId, sinceMs: number): number {
  const requests = factsOf(run, 'received').filter(({ node, atMs }) => node === server && atMs >= sinceMs);
  return requests.filter(({ call }) => call.reply === undefined).length;
}

function describeLockUp({ violation, waits = [] }: FailedRun<unknown>, lock: Wait, count: number): Finding {
  const { node, atMs } = lock;
  const title = violation.property === 'no deadlock' ? violation.property : 'stuck on a lock';
  // A nil channel is a proven cause, so it opens the report instead.
  const hasNilChannel = waits.some((wait) => wait.node === node && wait.isNil === true);
  return {
    summary: say('stuck', { node }),
    evidence: [say('unanswered', { node, count })],
    wrong: hasNilChannel ? undefined : { title, at: lock },
    stall: { kind: 'stall', sinceMs: atMs, waiting: [node] },
  };
}

/** Finds a node whose factory doesn't return. The factory's own `await` is among the oldest that nothing awaits. */
export function stuckInBoot(run: FailedRun<unknown>): Finding[] {
  const { violation, booting = [], waits = [] } = run;
  if (violation.kind !== 'liveness') return [];
  const awaits = waits.filter((wait) => isOutermostAwait(wait) && booting.includes(wait.node));
  const stuck = awaits.filter((wait) => isStuck(run, wait)).sort((a, b) => a.atMs - b.atMs);
  const [oldest] = stuck;
  if (oldest === undefined) return [];
  const { node } = oldest;
  const shown = stuck.filter((wait) => wait.node === node).slice(0, MAX_AWAITS);
  return [{ summary: say('stuck in boot', { node }), evidence: shown.map(describeAwait) }];
}

function isOutermostAwait({ kind, lines }: Wait): boolean {
  return kind === 'await' && lines.length === 1;
}

function describeAwait({ node, atMs, lines }: Wait): Evidence {
  return { at: { atMs }, line: lines[0], sentence: say('waiting/await', { node }) };
}

/** True if an open wait has lasted too long. On a node that the test paused, correct code waits that long too. */
function isStuck(run: FailedRun<unknown>, wait: Wait): boolean {
  if (run.endMs - wait.atMs < STUCK_MS) return false;
  const wasPaused = outagesOf(run).some(
    ({ kind, node, toMs }) => kind === 'paused' && node === wait.node && toMs > wait.atMs,
  );
  return !wasPaused;
}
