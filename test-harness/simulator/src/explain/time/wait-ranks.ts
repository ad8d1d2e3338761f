/*
 * Orders the waits of a stall by how likely they are to be its cause. In a deadlock, the goroutines that wait for the
 * lock come first, with its likely holder. A loop that waits for work is left out: correct code has it too.
 */
import type { FailedRun } from '../../suite/explainer.ts';
import { firstOfEach } from '../../trace/groups.ts';
import { isOnlyTimed, type Wait } from '../../trace/record.ts';
import { outageOf } from '../calls.ts';
import { awaitedNodes, isSuspended, lengthOf, type Share } from './describe.ts';
import { lockChainsIn } from './lock-chains.ts';

const MAX_ROWS = 4;

/** A deadlock needs room for both the locks and their holders. */
const MAX_ROWS_OF_DEADLOCK = 6;

/** The first waits for a lock may form a cycle. Later ones only queue up behind them. */
const MAX_LOCKS = 3;

/** Waits with a lower rank come first. A node is "awaited" if the test was waiting for it. */
const RANK = {
  /** A wait for a lock or a nil channel, or that of a lock's likely holder. */
  deadlock: 0,
  /** Code that may hold a lock. */
  possibleHolder: 1,
  /** A timer, call or write on an awaited node. */
  awaitedDelay: 2,
  /** The same on another node. */
  otherDelay: 3,
  /** An awaited node's calls that a fault has stopped. */
  unreachable: 4,
  /** Blocked code that someone is waiting for. */
  suspect: 5,
  /** Another node's calls that a fault has stopped. */
  routine: 6,
};

/** Correct code has these waits too, so they would only distract from a known mistake. */
const INNOCENT_RANKS = [RANK.unreachable, RANK.routine];

interface Ranked extends Share {
  readonly rank: number;
}

/** Picks the shares for a report, starting with the likeliest cause. */
export function mostRelevantShares(
  run: FailedRun<unknown>,
  shares: readonly Share[],
  isExplained: boolean,
): Share[] {
  const locks = longestLockWaits(run, shares);
  const ranked = shares.flatMap((share) => {
    const rank = rankOf(run, share, locks);
    if (rank === undefined) return [];
    const isDistraction = isExplained && INNOCENT_RANKS.includes(rank);
    return isDistraction ? [] : [{ ...share, rank }];
  });

  const sorted = ranked.sort(likeliestFirst);
  const varied = sorted.filter((share, i) => fitsAfter(sorted.slice(0, i), share));
  return varied.filter(({ rank }, i) => i < (rank <= RANK.possibleHolder ? MAX_ROWS_OF_DEADLOCK : MAX_ROWS));
}

/** Returns each node's longest wait for a lock. */
function longestLockWaits(run: FailedRun<unknown>, shares: readonly Share[]): Wait[] {
  const locks = shares.flatMap(({ waits }) => waits).filter(({ on }) => on === 'lock');
  locks.sort((a, b) => lengthOf(run, b) - lengthOf(run, a));
  return firstOfEach(locks, ({ node }) => node);
}

/** Returns `undefined` for code that may just be waiting for work. */
function rankOf(run: FailedRun<unknown>, share: Share, locks: readonly Wait[]): number | undefined {
  const { waits } = share;
  const [first] = waits;
  const { call, on } = first;
  if (on === 'lock' || first.isNil === true) return RANK.deadlock;

  // An idle loop waits to receive. It doesn't wait to send, or for a WaitGroup.
  const isMidWork = on === 'send' || on === 'group';
  if (mayHoldLock(share, locks)) {
    // Idle loops and calls to unreachable nodes also stay open, so they are less likely to be the holder.
    if (isMidWork || first.ended !== undefined) return RANK.deadlock;
    // If the record names the holder, there is nothing to guess.
    if (!lockChainsIn(run).some(({ node }) => node === first.node)) return RANK.possibleHolder;
  }

  const nodes = awaitedNodes(run);
  const isAwaited = waits.some(({ node }) => nodes.includes(node));
  const isStoppedByFault = call !== undefined && outageOf(run, call) !== undefined;
  if (isStoppedByFault) return isAwaited ? RANK.unreachable : RANK.routine;
  if (isOnlyTimed(first) || !isSuspended(first)) return isAwaited ? RANK.awaitedDelay : RANK.otherDelay;
  // A client has no work but the test's operations.
  const hasCaller = ({ node, isHandler }: Wait): boolean =>
    isHandler === true || (nodes.includes(node) && !(run.allServers ?? run.servers).includes(node));
  return isMidWork || waits.some(hasCaller) ? RANK.suspect : undefined;
}

/** We know holders only at the end of a run. But a holder's own wait covers a wait for its lock, and ends with it. */
function mayHoldLock({ waits }: Share, locks: readonly Wait[]): boolean {
  const covers = (wait: Wait, lock: Wait): boolean =>
    wait.node === lock.node && wait.atMs <= lock.atMs && wait.ended?.atMs === lock.ended?.atMs;
  // Waiting on a condition variable releases its lock.
  const candidates = waits.filter(({ on }) => on !== 'condition');
  return locks.some((lock) => candidates.some((wait) => covers(wait, lock)));
}

function likeliestFirst(a: Ranked, b: Ranked): number {
  if (a.rank !== b.rank) return a.rank - b.rank;
  if (a.ms !== b.ms) return b.ms - a.ms;
  const [waitOfA] = a.waits;
  const [waitOfB] = b.waits;
  if (waitOfA.atMs !== waitOfB.atMs) return waitOfA.atMs - waitOfB.atMs;
  // A goroutine deep in its calls may be waiting for a lock that it holds itself.
  return waitOfB.lines.length - waitOfA.lines.length;
}

/** Locks and idle loops must leave room for the call that they may be waiting for. */
function fitsAfter(earlier: readonly Share[], { waits: [wait] }: Share): boolean {
  const alike = earlier.filter(({ waits: [other] }) => other.kind === wait.kind && other.on === wait.on);
  return alike.length < maxRowsLike(wait);
}

function maxRowsLike(wait: Wait): number {
  if (wait.on === 'lock') return MAX_LOCKS;
  return isSuspended(wait) ? MAX_ROWS / 2 : MAX_ROWS;
}
