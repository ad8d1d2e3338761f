/* Names the lines that took the locks for which goroutines are waiting. */
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, FailedRun, Finding } from '../../suite/explainer.ts';
import type { LockUse } from '../../trace/locks.ts';
import type { Line } from '../../trace/record.ts';
import { placeOf } from '../calls.ts';
import { say } from '../words.ts';
import { lockChainsIn, type LockChain, type Link } from './lock-chains.ts';

/** Names the holder behind the gravest long wait for a lock, on a node that may still answer other requests. */
export function heldLock(run: FailedRun<unknown>): Finding[] {
  const [chain] = run.violation.kind === 'liveness' ? lockChainsIn(run) : [];
  return chain === undefined ? [] : [describeLockChain(run, chain)];
}

/** Returns a summary, and rows for each lock: who took it, who waits for it, and what its holder is doing. */
export function describeLockChain(
  run: FailedRun<unknown>,
  chain: LockChain,
): { summary: Sentence; evidence: Evidence[] } {
  const evidence = chain.links.flatMap((link) => describeLink(chain, link));
  const [{ holder }] = chain.links;
  if (chain.kind === 'blocked' && holder.now !== 'returned') {
    const { on, stack } = holder.now;
    const what = say('lock/holder waits', {
      goroutine: holder.goroutine,
      what: say(`on/${on ?? 'other'}`, {}),
    });
    const own = run.waits?.find(
      ({ node, atMs, lines, ended }) =>
        node === chain.node &&
        ended === undefined &&
        atMs >= holder.since.atMs &&
        lines[0]?.id === stack[0]?.id,
    );
    evidence.push(rowAt(own?.atMs ?? run.endMs, stack, what));
  }
  return { summary: summaryOf(chain), evidence };
}

function summaryOf({ node, kind, links }: LockChain): Sentence {
  const [{ wait, holder }] = links;
  const taken = nameOf(holder);
  if (kind === 'returned') return say('deadlock/returned', { node, taken });
  if (kind === 'cycle' && links.length === 1)
    return say('deadlock/self', { node, place: nameOf(wait), taken });
  if (kind === 'cycle')
    return say('deadlock/cycle', {
      node,
      count: links.length,
      taken: links.map((link) => nameOf(link.holder)),
    });
  const on = holder.now === 'returned' ? undefined : holder.now.on;
  return say('lock/held', { node, taken, what: say(`on/${on ?? 'other'}`, {}) });
}

function describeLink({ node, kind }: LockChain, { wait, holder }: Link): Evidence[] {
  const { goroutine } = wait;
  const waits =
    goroutine === holder.goroutine
      ? say('lock/waits for itself', { goroutine })
      : say(holder.isQueued ? 'lock/waits for writer' : 'lock/waits', {
          node,
          goroutine,
          holder: holder.goroutine,
        });
  const waiting = rowAt(wait.since.atMs, wait.stack, waits);
  // A queued writer has taken nothing yet. Its own wait has a row.
  if (holder.isQueued) return [waiting];
  const took = say(kind === 'returned' ? 'lock/leaked' : 'lock/took', { node, goroutine: holder.goroutine });
  return [rowAt(holder.since.atMs, holder.stack, took), waiting];
}

function rowAt(atMs: number, stack: readonly Line[], what: Sentence): Evidence {
  return {
    at: { atMs },
    line: stack[0],
    sentence: say('waiting', { what, notes: [], place: placeOf(stack) }),
  };
}

function nameOf({ stack }: LockUse<Line>): string {
  return stack[0]?.name ?? '';
}
