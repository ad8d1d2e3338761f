/*
 * Finds a node that is stuck. For example, a Go handler returns without unlocking its mutex, and the server never
 * answers again. The test only sees that no leader is elected.
 */
import type { NodeId } from '@lockstep/api';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { Stamp, Wait } from '../../trace/record.ts';
import { factsOf } from '../facts.ts';
import { say } from '../words.ts';
import { beganAt, deadlockIn, isStuck, lockChainsIn, type LockChain } from './lock-chains.ts';
import { describeLockChain } from './lock-holders.ts';

/** How many of a booting node's `await`s a report lists. */
const MAX_AWAITS = 3;

/** Finds a deadlock, or else the first server that has answered nothing since a goroutine began to wait for a lock. */
export function lockFindings(run: FailedRun<unknown>): Finding[] {
  const deadlock = deadlockIn(run);
  if (deadlock !== undefined) return [describeLockUp(run, beganAt(deadlock), deadlock)];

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
    if (countUnanswered(run, node, atMs) === 0) continue;
    const chain = lockChainsIn(run).find((one) => one.node === node);
    return [describeLockUp(run, wait, chain)];
  }
  return [];
}

function countUnanswered(run: FailedRun<unknown>, server: NodeId, sinceMs: number): number {
  const requests = factsOf(run, 'received').filter(({ node, atMs }) => node === server && atMs >= sinceMs);
  return requests.filter(({ call }) => call.reply === undefined).length;
}

function describeLockUp(run: FailedRun<unknown>, lock: Stamp, chain: LockChain | undefined): Finding {
  const { violation, waits = [] } = run;
  const { node, atMs } = lock;
  const count = countUnanswered(run, node, atMs);
  const { summary, evidence } = chain
    ? describeLockChain(run, chain)
    : { summary: say('stuck', { node }), evidence: [] };
  const title = violation.property === 'no deadlock' ? violation.property : 'stuck on a lock';
  // A nil channel is a proven cause, so it opens the report instead.
  const hasNilChannel = waits.some((wait) => wait.node === node && wait.isNil === true);
  return {
    summary,
    evidence: [...evidence, count > 0 && say('unanswered', { node, count })],
    wrong: hasNilChannel && chain?.kind !== 'cycle' ? undefined : { title, at: lock },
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
