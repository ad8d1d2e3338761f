/*
 * Separates the waits that can have caused a stall from those that correct code has too, such as a lost heartbeat that
 * the next one replaced.
 */
import type { NodeId } from '@lockstep/api';
import type { FailedRun } from '../../suite/explainer.ts';
import type { QuietStall } from '../../suite/quiet.ts';
import type { Stall } from '../../suite/verdict.ts';
import { firstOfEach } from '../../trace/groups.ts';
import type { SentFact, Wait } from '../../trace/record.ts';
import { messageOutcomeOf, IN_FLIGHT_MS, outageOf } from '../calls.ts';
import { factsOf, leadOf } from '../facts.ts';
import { outagesOf } from '../outages.ts';
import { lengthOf, type Share } from './describe.ts';

/** A round trip this long competes with the usual timeouts, in ms. */
export const SLOW_CALL_MS = 100;

/** The time in which the test waited in vain. It lasts to the end of the run. */
export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
  /** A wait of this length fills a good part of it. */
  readonly longMs: number;
}

/** Returns the student's waits in a period that were long or failed. For the parameters, see `longestWaits`. */
export function delayingWaits(
  run: FailedRun<unknown>,
  period: Period,
  layers: readonly string[],
  isExplained: boolean,
): Wait[] {
  const { fromMs, longMs } = period;
  const waits = studentWaits(run, layers).filter(({ ended }) => ended === undefined || ended.atMs > fromMs);
  const redundant = redundantAwaits(waits);
  const leaked = leakedSenders(run, waits);
  const replaced = replacedCalls(run, waits);
  const isBesideTheWork = concernsOnlyAbsentNodes(run, period);

  return waits.filter((wait) => {
    const { kind, call, error } = wait;
    // Waiting for input is being idle. A message in flight is part of its call's wait.
    if (kind === 'input' || kind === 'request' || kind === 'reply') return false;
    if (redundant.has(wait) || isBesideTheWork(wait)) return false;
    if (wait.atMs < fromMs && leaked.has(wait)) return false;

    const lengthMs = lengthOf(run, wait);
    if (kind === 'timer' && isExplained) return lengthMs >= longMs && !hasSentDuring(run, wait);
    if (call === undefined) return error !== undefined || lengthMs >= longMs;
    if (isLeftByEarlierFault(run, period, wait, call)) return false;
    if (messageOutcomeOf(call) === 'answered') return lengthMs >= Math.min(longMs, SLOW_CALL_MS);
    return !replaced.has(wait);
  });
}

/** Returns the waits of the student's code on the nodes that are running. */
function studentWaits(run: FailedRun<unknown>, layers: readonly string[]): Wait[] {
  const stopped = outagesOf(run).filter(({ kind, toMs }) => kind !== 'cut' && toMs === Infinity);
  const stoppedNodes = new Set(stopped.map(({ node }) => node));
  const pendingTimers = new Map(run.timers.map((timer) => [`${timer.event} ${timer.ms}`, timer]));

  const waits: Wait[] = [];
  for (const wait of run.waits ?? []) {
    const { kind, node, event, call, lines, ms = 0 } = wait;
    if (stoppedNodes.has(node)) continue;
    if (kind === 'timer' && isExpectedDelay(run, ms)) continue;
    if (lines.length > 0) {
      waits.push(wait);
    } else if (kind === 'timer') {
      // Without lines, only its stack tells the code's timer from one of the test or of a lower layer.
      const stack = pendingTimers.get(`${event} ${ms}`)?.stack() ?? '';
      const [frame = ''] = stack.split('\n');
      if (frame !== '') waits.push({ ...wait, lines: [{ id: 0, name: frame.replace(/^at /, '') }] });
    } else {
      const layer = call?.scope.split('/')[0] ?? '';
      if (!layers.includes(layer)) waits.push(wait);
    }
  }
  return waits;
}

/**
 * Matches the waits of a node that stayed away from a quiet period, and calls to such a node. But if a caller no longer
 * calls any other node, those calls may be what holds it up.
 */
function concernsOnlyAbsentNodes(run: FailedRun<unknown>, { fromMs, toMs }: Period): (wait: Wait) => boolean {
  const absent = new Set(leadOf<QuietStall>(run, 'stall')?.without);
  const lateCalls = factsOf(run, 'sent').filter(
    ({ to, atMs }) => !absent.has(to) && atMs > (fromMs + toMs) / 2,
  );
  const unhindered = new Set(lateCalls.map(({ node }) => node));
  return ({ node, call }) =>
    absent.has(node) || (call !== undefined && absent.has(call.to) && unhindered.has(node));
}

/** True if the test knows a good reason for a timer of this length. */
function isExpectedDelay(run: FailedRun<unknown>, ms: number): boolean {
  const expected = leadOf<Stall>(run, 'stall')?.expectedTimerMs ?? [];
  // The code may have subtracted the time that had already passed.
  return [expected].flat().some((delayMs) => ms <= delayMs + 1 && ms >= 0.9 * delayMs);
}

/** An `await` adds nothing if another open wait says what it awaits. The rest wait for locks, signals and the like. */
function redundantAwaits(waits: readonly Wait[]): Set<Wait> {
  const explainedLines = new Set<string>();
  for (const { kind, node, lines, ended } of waits) {
    if (ended !== undefined) continue;
    // An `await` explains its callers, but not itself.
    const explained = kind === 'await' ? lines.slice(1) : lines;
    for (const { id } of explained) explainedLines.add(`${node} ${id}`);
  }
  const awaits = waits.filter(({ kind }) => kind === 'await');
  return new Set(awaits.filter(({ node, lines }) => explainedLines.has(`${node} ${lines[0]?.id}`)));
}

/** Correct code leaves goroutines behind that offer a reply, such as a late vote, while their node goes on working. */
function leakedSenders(run: FailedRun<unknown>, waits: readonly Wait[]): Set<Wait> {
  const workedUntilMs = lastWorkMs(run, waits);
  const hasWorkedSince = ({ node, atMs }: Wait): boolean =>
    (workedUntilMs.get(node) ?? 0) > atMs + IN_FLIGHT_MS;
  return new Set(waits.filter((wait) => offersReply(wait) && wait.isNil !== true && hasWorkedSince(wait)));
}

function offersReply({ on, isAfterCall }: Wait): boolean {
  return on === 'send' && isAfterCall === true;
}

/** Returns for each node the last time at which its messages prove that a blocked sender didn't hold it up. */
function lastWorkMs(run: FailedRun<unknown>, waits: readonly Wait[]): Map<NodeId, number> {
  const lastMs = new Map<NodeId, number>();
  for (const { kind, node, atMs } of run.facts)
    if (kind === 'sent' || kind === 'replied') lastMs.set(node, atMs);

  const open = waits.filter(({ ended }) => ended === undefined).sort((a, b) => a.atMs - b.atMs);
  const nodesWithSender = new Set(open.filter(offersReply).map(({ node }) => node));
  const locks = open.filter(({ on }) => on === 'lock');
  const locksWithoutSender = locks.filter(({ node }) => !nodesWithSender.has(node));
  for (const firstLock of firstOfEach(locks, ({ node }) => node)) {
    const { node, atMs, lines } = firstLock;
    // The sender isn't the lock's holder if a node without such a sender is stuck at the same line.
    if (locksWithoutSender.some((other) => other.lines[0]?.name === lines[0]?.name)) continue;
    // Otherwise it may be, so later work that didn't need that lock proves nothing.
    lastMs.set(node, Math.min(atMs, lastMs.get(node) ?? 0));
  }
  return lastMs;
}

/** A lost message costs little time if the same line soon gets an answer to another one on that link. */
function replacedCalls(run: FailedRun<unknown>, waits: readonly Wait[]): Set<Wait> {
  const latestFirst = waits.filter(({ kind }) => kind === 'call').sort((a, b) => b.event - a.event);
  const nextAnsweredMs = new Map<string, number>();
  const replaced = new Set<Wait>();
  for (const wait of latestFirst) {
    const { call, lines, atMs } = wait;
    // A handler that never replies is stuck, whatever happens to later calls.
    if (call === undefined || messageOutcomeOf(call) === 'no reply') continue;
    const link = `${call.node} ${call.to} ${call.method} ${lines[0]?.id}`;
    if (messageOutcomeOf(call) === 'answered') {
      nextAnsweredMs.set(link, atMs);
      continue;
    }
    const retriedMs = nextAnsweredMs.get(link) ?? Infinity;
    if (retriedMs < atMs + lengthOf(run, wait)) replaced.add(wait);
  }
  return replaced;
}

/** An earlier fault leaves calls behind. If they ended early in the period, they didn't hold anything up. */
function isLeftByEarlierFault(run: FailedRun<unknown>, period: Period, wait: Wait, call: SentFact): boolean {
  return wait.atMs < period.fromMs && hasEndedInFirstHalf(period, wait) && outageOf(run, call) !== undefined;
}

function hasEndedInFirstHalf({ fromMs, toMs }: Period, { ended }: Wait): boolean {
  return ended !== undefined && ended.atMs < (fromMs + toMs) / 2;
}

/** A timer hasn't held up a node that was still sending requests in its second half. */
function hasSentDuring(run: FailedRun<unknown>, timer: Wait): boolean {
  const endMs = timer.ended?.atMs ?? run.endMs;
  const lastCall = factsOf(run, 'sent').findLast(({ node, atMs }) => node === timer.node && atMs < endMs);
  return lastCall !== undefined && lastCall.atMs > (timer.atMs + endMs) / 2;
}

/** True if a timer was over in the first half of the period, or only ever fired in vain and delayed no caller. */
export function isHarmlessTimer(run: FailedRun<unknown>, period: Period, waits: Share['waits']): boolean {
  if (waits[0].kind !== 'timer') return false;
  const isIdle = alwaysFiredInVain(run, waits);
  const unanswered = factsOf(run, 'received').filter(({ call }) => call.reply === undefined);
  // On a client, or on a server that owes a reply, the loop may be polling for what the test awaits.
  const holdsNobodyUp = (wait: Wait): boolean =>
    hasSentDuring(run, wait) ||
    (run.servers.includes(wait.node) && !unanswered.some(({ node }) => node === wait.node));
  return waits.every((wait) => hasEndedInFirstHalf(period, wait) || (isIdle && holdsNobodyUp(wait)));
}

/** True if the timers have fired, but their nodes did nothing visible at those times. */
function alwaysFiredInVain({ facts }: FailedRun<unknown>, timers: readonly Wait[]): boolean {
  const firings = new Set<string>();
  for (const { node, ended } of timers) if (ended !== undefined) firings.add(`${node} ${ended.atMs}`);
  return firings.size > 0 && !facts.some(({ node, atMs }) => firings.has(`${node} ${atMs}`));
}
