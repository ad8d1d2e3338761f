import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../text/index.ts';
import type { Exchange } from './call-history.ts';
import { groupBy, NAMED_PARTS } from './footprint.ts';
import { say } from './words.ts';

/** Shorter timers can't explain a timeout, and they are too common to capture a stack trace for each. */
export const LONG_TIMER_MS = 1_000;

/** A long timer that has neither fired nor been cancelled. Times are virtual, in ms. */
export interface PendingTimer {
  readonly node: NodeId;
  readonly setMs: number;
  /** The delay that the code asked for. */
  readonly ms: number;
  /** Returns the stack frames of the code under test that set the timer, one per line. */
  readonly stack: () => string;
}

/** A wait that timed out; see the `stall` lead. */
interface Wait {
  readonly sinceMs: number;
  readonly waiting: readonly NodeId[];
  readonly expectedTimerMs?: number | readonly number[] | undefined;
}

/**
 * Describes the timers that may have kept a node from making progress. A timer counts if it has been pending since
 * `sinceMs`. Its node must also have been silent since then, or must have left a failed call unretried.
 *
 * @param exchanges all relevant calls of the run.
 */
export function describeTimers(
  timers: Iterable<PendingTimer>,
  exchanges: readonly Exchange[],
  { sinceMs, waiting, expectedTimerMs = 0 }: Wait,
): Sentence | undefined {
  const lastCalls = groupBy(exchanges, ({ from, method }) => `${from} ${method}`).flatMap((calls) =>
    calls.slice(-1),
  );
  const isHeldUp = ({ node, setMs }: PendingTimer): boolean => {
    const own = lastCalls.filter(({ from }) => from === node);
    const mayMatter = waiting.length === 0 || waiting.includes(node);
    if (mayMatter && own.every(({ sentMs }) => sentMs <= sinceMs)) return true;
    return own.some(({ sentMs, returnedMs }) => returnedMs === undefined && sentMs <= setMs);
  };
  // The code may have subtracted the time that had already passed.
  const isExpected = (ms: number): boolean =>
    [expectedTimerMs].flat().some((delay) => ms <= delay + 1 && ms >= 0.9 * delay);
  // A timer that is overdue belongs to a paused node, which isn't waiting for it.
  const isSuspect = ({ setMs, ms }: PendingTimer): boolean =>
    setMs <= sinceMs && setMs + ms >= sinceMs && !isExpected(ms);
  const candidates = [...timers].filter((timer) => isSuspect(timer) && isHeldUp(timer));
  // A timer with no stack frame was set by the test or by a lower layer.
  const placed = candidates.flatMap((timer) => {
    const [frame = ''] = timer.stack().split('\n');
    return frame === '' ? [] : [{ ...timer, frame: frame.replace(/^at /, '') }];
  });
  const shown = groupBy(placed, ({ frame }) => frame)
    .flatMap((same) => same.slice(-1))
    .sort((a, b) => b.setMs - a.setMs)
    .slice(0, NAMED_PARTS);
  if (shown.length === 0) return undefined;
  const parts = shown.map(({ node, ms, setMs, frame }): Sentence =>
    say('pending timer', { node, ms: Math.round(ms), at: formatMs(setMs), frame }),
  );
  return say('sentences', { parts });
}
