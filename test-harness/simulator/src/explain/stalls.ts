import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { Stall } from '../suite/verdict.ts';
import { formatMs } from '../text/index.ts';
import { groupBy } from '../trace/group-by.ts';
import type { PendingTimer, Sent } from '../trace/record.ts';
import { describeCall, describeCalls, kindsOfCalls, methodOf, settledCalls } from './calls.ts';
import { factsOf, leadOf, listNodes } from './facts.ts';
import { connectedSince } from './outages.ts';
import { paragraph } from './paragraph.ts';
import { say } from './words.ts';

/** How many kinds of calls, and how many timers, a report lists. */
const MAX_LISTED = 3;

/** How far back from a failure we look for late replies, in ms. */
const RECENT_MS = 5_000;

/** How many replies in a row must be late. A network that delays only some messages rarely delays this many. */
const MIN_LATE = 5;

/** Says what became of the calls that the waiting nodes made during a wait that timed out. */
export function stalledCalls(run: FailedRun<unknown>): Finding[] {
  const stall = leadOf<Stall>(run, 'stall');
  if (stall === undefined) return [];
  const { sinceMs, waiting = [] } = stall;
  const own = factsOf(run, 'sent').filter(({ node }) => waiting.length === 0 || waiting.includes(node));
  const halfwayMs = (sinceMs + run.endMs) / 2;
  const last = own.at(-1);
  if (last === undefined || last.atMs < halfwayMs) {
    const silence = say(waiting.length === 0 ? 'all silent' : 'silent', { nodes: listNodes(waiting) });
    return paragraph(last === undefined ? [] : [describeCall(last), silence]);
  }
  // A kind of call that stopped early doesn't show why the wait went on, unless its handler is stuck.
  const matters = ({ atMs, to, received, reply }: Sent): boolean =>
    atMs >= halfwayMs || (received !== undefined && reply === undefined && connectedSince(run, [to]) <= atMs);
  const kinds = kindsOfCalls(settledCalls(own, sinceMs, run.endMs)).filter((calls) => calls.some(matters));
  // Lost requests say least about the code.
  kinds.sort(([a], [b]) => Number(a.received === undefined) - Number(b.received === undefined));
  return kinds.slice(0, MAX_LISTED).flatMap((calls) => paragraph([describeCalls(calls)]));
}

/** Reports a timeout that is shorter than the round trip, so that the caller never sees a reply. */
export function lateReplies(run: FailedRun<unknown>): Finding[] {
  const recent = factsOf(run, 'returned').filter(
    (one) => one.atMs >= run.endMs - RECENT_MS && one.call.returned === one,
  );
  const replies = groupBy(recent, ({ call }) => `${call.node} ${call.to} ${methodOf(call)}`).find(
    (link) =>
      link.length >= MIN_LATE &&
      link.every(
        ({ atMs, call }) => atMs > call.deadlineMs && connectedSince(run, [call.node, call.to]) <= call.atMs,
      ),
  );
  const last = replies?.at(-1);
  if (replies === undefined || last === undefined) return [];
  const { node: from, to, atMs, deadlineMs } = last.call;
  const times = { timeout: formatMs(deadlineMs - atMs), latency: formatMs(last.atMs - atMs) };
  return paragraph([
    say('late replies', { from, to, method: methodOf(last.call), count: replies.length, ...times }),
  ]);
}

/**
 * Lists the timers that were pending for the whole second half of a wait. A timer counts only if its node was silent
 * in that time, or had left a failed call unretried.
 */
export function pendingTimers(run: FailedRun<unknown>): Finding[] {
  const stall = leadOf<Stall>(run, 'stall');
  if (stall === undefined) return [];
  const { sinceMs, waiting = [], expectedTimerMs = [] } = stall;
  const halfwayMs = (sinceMs + run.endMs) / 2;
  const lastCalls = [
    ...new Map(factsOf(run, 'sent').map((call) => [`${call.node} ${methodOf(call)}`, call])).values(),
  ];
  const isSuspect = ({ node, atMs, ms }: PendingTimer): boolean => {
    // The code may have subtracted the time that had already passed.
    const isExpected = [expectedTimerMs].flat().some((delay) => ms <= delay + 1 && ms >= 0.9 * delay);
    if (isExpected || atMs > halfwayMs || connectedSince(run, [node]) === Infinity) return false;
    const own = lastCalls.filter((call) => call.node === node);
    if ((waiting.length === 0 || waiting.includes(node)) && own.every((call) => call.atMs <= halfwayMs))
      return true;
    return own.some((call) => call.returned === undefined && call.atMs <= atMs);
  };
  const byFrame = new Map(
    run.timers.filter(isSuspect).map((timer) => [timer.stack().split('\n')[0] ?? '', timer]),
  );
  // A timer without a frame belongs to the test or to a lower layer.
  byFrame.delete('');
  return paragraph(
    [...byFrame].slice(-MAX_LISTED).map(([frame, { node, ms, atMs }]) =>
      say('pending timer', {
        node,
        ms: Math.round(ms),
        at: formatMs(atMs),
        frame: frame.replace(/^at /, ''),
      }),
    ),
  );
}
