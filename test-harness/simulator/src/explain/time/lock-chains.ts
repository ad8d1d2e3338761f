/* Follows each long wait for a lock to its holder, and on to the lock that this holder waits for. */
import type { NodeId } from '@lockstep/api';
import type { FailedRun } from '../../suite/explainer.ts';
import type { LockHolder, LockWait } from '../../trace/locks.ts';
import type { Line, Stamp } from '../../trace/record.ts';
import { outagesOf } from '../outages.ts';

/** Correct code holds a lock, or waits while it boots, for far less than this, in ms. */
const STUCK_MS = 1_000;

/** A wait for a lock, and one goroutine that is in its way. */
export interface Link {
  readonly wait: LockWait<Line>;
  readonly holder: LockHolder<Line>;
}

/** Why a node's goroutines are stuck. All the others only queue up behind these links. */
export interface LockChain {
  readonly node: NodeId;
  /** A `cycle` with one link is a goroutine that waits for itself. A `blocked` holder may still wake up. */
  readonly kind: (typeof GRAVEST_FIRST)[number];
  readonly links: readonly [Link, ...Link[]];
}

const GRAVEST_FIRST = ['cycle', 'returned', 'blocked'] as const;

/** Returns the chains that can have caused a failure: the gravest first, and among those the oldest. */
export function lockChainsIn(run: FailedRun<unknown>): LockChain[] {
  const { violation, locks = [] } = run;
  const chains: LockChain[] = [];
  for (const { node, isUp, waits } of locks) {
    // A stuck server can't make another one break a safety rule.
    if (violation.kind !== 'liveness' && violation.node !== node) continue;
    // The test has timed this node itself. After `Kill`, it did so outside the run's time.
    const isDeadlocked = violation.property === 'no deadlock' && violation.node === node;
    if (violation.property === 'no deadlock' ? !isDeadlocked : !isUp) continue;
    const isOld = (since: Stamp): boolean => isDeadlocked || isStuck(run, since);
    const byGoroutine = new Map(waits.map((wait) => [wait.goroutine, wait]));
    const seen = new Set<LockWait<Line>>();

    const follow = (wait: LockWait<Line>, path: readonly Link[]): void => {
      if (seen.has(wait)) return;
      seen.add(wait);
      for (const holder of wait.holders) {
        const link = { wait, holder };
        const next = byGoroutine.get(holder.goroutine);
        const start = path.findIndex((earlier) => earlier.wait === next);
        if (next === wait) chains.push({ node, kind: 'cycle', links: [link] });
        else if (start >= 0) chains.push({ node, kind: 'cycle', links: [link, ...path.slice(start)] });
        else if (next !== undefined) follow(next, [...path, link]);
        else if (holder.now !== 'returned') chains.push({ node, kind: 'blocked', links: [link] });
        // A goroutine may leave it to another one to unlock.
        else if (isOld(holder.since)) chains.push({ node, kind: 'returned', links: [link] });
      }
    };
    for (const wait of waits) if (isOld(wait.since)) follow(wait, []);
  }
  const rank = ({ kind }: LockChain): number => GRAVEST_FIRST.indexOf(kind);
  return chains.sort((a, b) => rank(a) - rank(b) || beganAt(a).atMs - beganAt(b).atMs);
}

/** Returns the start of a chain's first wait. */
export function beganAt({ links }: LockChain): Stamp {
  return links
    .map(({ wait }) => wait.since)
    .reduce((first, since) => (since.atMs < first.atMs ? since : first));
}

/** Returns a chain that can never end, if a test has waited in vain. */
export function deadlockIn(run: FailedRun<unknown>): LockChain | undefined {
  const [chain] = run.violation.kind === 'liveness' ? lockChainsIn(run) : [];
  return chain?.kind === 'blocked' ? undefined : chain;
}

/** True if an open wait has lasted too long. On a node that the test paused, correct code waits that long too. */
export function isStuck(run: FailedRun<unknown>, wait: Stamp): boolean {
  if (run.endMs - wait.atMs < STUCK_MS) return false;
  const wasPaused = outagesOf(run).some(
    ({ kind, node, toMs }) => kind === 'paused' && node === wait.node && toMs > wait.atMs,
  );
  return !wasPaused;
}
