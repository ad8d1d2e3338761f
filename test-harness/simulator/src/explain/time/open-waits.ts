import type { FailedRun, Finding } from '../../suite/explainer.ts';
import type { Stall } from '../../suite/verdict.ts';
import { groupBy } from '../../trace/group-by.ts';
import { isOnlyTimed, type Wait } from '../../trace/record.ts';
import { fateOf, IN_FLIGHT_MS, outageOf } from '../calls.ts';
import { factsOf, leadOf } from '../facts.ts';
import { outagesOf } from '../outages.ts';
import { say } from '../words.ts';
import { byEnd, describeShare, kindOfWait, lengthOf, type Share } from './describe.ts';

const MAX_ROWS = 4;

/** The first waits for a lock may form a cycle. Later ones only queue up behind them. */
const MAX_LOCKS = 3;

/** The rank of an awaited node's calls that a fault has stopped. */
const UNREACHABLE = 2;

/** The rank of blocked code that someone is waiting for. Beside it, idle loops only distract. */
const SUSPECT = 3;

/** The rank of waits that may just be waits for work. */
const IDLE = 4;

/** The rank of calls that only a fault has stopped. */
const ROUTINE = 5;

/** How far back we look if the test doesn't say when it began to wait, in ms. */
const DEFAULT_PERIOD_MS = 5_000;

/** A round trip this long competes with the usual timeouts, in ms. */
const SLOW_CALL_MS = 100;

/** A row needs this fraction of the period. */
const MIN_SHARE = 0.2;

/**
 * After a missed deadline, lists what the nodes were waiting for: single long waits, and slow or failed calls.
 *
 * @param layers the scopes of the layers below the student's code.
 * @param isExplained whether a mistake is known. If so, we leave out idle loops and calls to unreachable nodes.
 */
export function longestWaits(
  run: FailedRun<unknown>,
  layers: readonly string[],
  isExplained: boolean,
): Finding[] {
  const { violation, endMs } = run;
  if (violation.kind !== 'liveness') return [];
  const sinceMs = violation.lead?.['sinceMs'];
  const fromMs = typeof sinceMs === 'number' ? sinceMs : Math.max(0, endMs - DEFAULT_PERIOD_MS);
  // If the test didn't wait, and the run is this short, every wait would look long.
  if (sinceMs === undefined && endMs < SLOW_CALL_MS) return [];
  const longMs = MIN_SHARE * (endMs - fromMs);
  const recent = ownWaits(run, layers).filter(({ ended }) => ended === undefined || ended.atMs > fromMs);
  const [isCovered, isReplaced] = [coveredAwaits(recent), replacedCalls(run, recent)];
  const isLeaked = leakedSenders(run, recent);
  const matters = (wait: Wait): boolean => {
    const { kind, call, error } = wait;
    if (kind === 'input' || kind === 'request' || kind === 'reply' || isCovered(wait)) return false;
    if (wait.atMs < fromMs && isLeaked(wait)) return false;
    if (isExplained && kind === 'timer') return lengthOf(run, wait) >= longMs && !hasSentDuring(run, wait);
    if (call === undefined) return error !== undefined || lengthOf(run, wait) >= longMs;
    // An earlier fault leaves calls behind. If they ended early in the period, they didn't hold anything up.
    const isLeftOver = wait.atMs < fromMs && (wait.ended?.atMs ?? endMs) < (fromMs + endMs) / 2;
    if (isLeftOver && outageOf(run, call) !== undefined) return false;
    return fateOf(call) === 'answered'
      ? lengthOf(run, wait) >= Math.min(longMs, SLOW_CALL_MS)
      : !isReplaced(wait);
  };
  const keyOf = (wait: Wait): string =>
    `${kindOfWait(wait)} ${(wait.call && outageOf(run, wait.call))?.kind}`;
  const endedBy = byEnd(run.waits ?? []);
  const all = groupBy(ofRequest(run, recent.filter(matters), endedBy), keyOf)
    .filter((waits) => !isHarmlessTimer(run, waits, fromMs))
    .map((waits): Share => ({ waits, ms: coveredMs(waits, fromMs, endMs) }))
    .filter(({ ms }) => ms > 0 && ms >= longMs);
  const shares = mostTelling(run, all, isExplained);
  const evidence = shares.map((share) => describeShare(run, share, endedBy));
  // Most waits are only suspects, but a nil channel never recovers.
  const at = shares.map(({ waits: [first] }) => first).find(({ isNil }) => isNil === true);
  if (at?.on === undefined) return [{ evidence }];
  const summary = say('nil channel', { node: at.node, what: say(`on/${at.on}`, {}) });
  return [{ summary, evidence, wrong: { title: 'nil channel', at, blame: false } }];
}

/** A timer hasn't held up a node that was still sending requests in its second half. */
function hasSentDuring(run: FailedRun<unknown>, wait: Wait): boolean {
  const endMs = wait.ended?.atMs ?? run.endMs;
  const last = factsOf(run, 'sent').findLast(({ node, atMs }) => node === wait.node && atMs < endMs);
  return last !== undefined && last.atMs > (wait.atMs + endMs) / 2;
}

/** True if a timer was over in the first half of the period, or only ever fired in vain beside a node's other work. */
function isHarmlessTimer(run: FailedRun<unknown>, waits: Share['waits'], fromMs: number): boolean {
  if (waits[0].kind !== 'timer') return false;
  const fired = new Set(waits.flatMap(({ node, ended }) => (ended ? `${node} ${ended.atMs}` : [])));
  const isIdle = fired.size > 0 && !run.facts.some(({ node, atMs }) => fired.has(`${node} ${atMs}`));
  return waits.every(
    (wait) => 2 * (wait.ended?.atMs ?? Infinity) < fromMs + run.endMs || (isIdle && hasSentDuring(run, wait)),
  );
}

function mostTelling(run: FailedRun<unknown>, shares: readonly Share[], isExplained: boolean): Share[] {
  const byTime = shares
    .flatMap(({ waits }) => waits.filter(({ on }) => on === 'lock'))
    .sort((a, b) => lengthOf(run, b) - lengthOf(run, a));
  const locks = groupBy(byTime, ({ node }) => node).map(([longest]) => longest);
  // A goroutine deep in its calls may be waiting for a lock that it holds itself.
  const byStart = ([a]: Share['waits'], [b]: Share['waits']): number =>
    a.atMs - b.atMs || b.lines.length - a.lines.length;
  const ranked = shares.map((share) => ({ ...share, rank: rankOf(run, share, locks) }));
  const hasSuspect = ranked.some(({ rank }) => rank === SUSPECT);
  return ranked
    .filter(({ rank }) => !isExplained || (rank < IDLE && rank !== UNREACHABLE))
    .filter((share) => share.rank !== IDLE || !(hasSuspect || isUsual(run, share)))
    .sort((a, b) => a.rank - b.rank || b.ms - a.ms || byStart(a.waits, b.waits))
    .filter((share, i, all) => fitsAfter(all.slice(0, i), share))
    .filter(({ rank }, i) => i < MAX_ROWS || (rank < -1 && i < MAX_ROWS + 2));
}

/** If one request went unanswered, keeps the waits that it led to. Without any, it's waiting for other work. */
function ofRequest(
  run: FailedRun<unknown>,
  waits: readonly Wait[],
  endedBy: ReadonlyMap<number, Wait>,
): readonly Wait[] {
  const { node, lead } = run.violation;
  const sinceMs = lead?.['sinceMs'];
  if (lead?.kind !== 'request' || typeof sinceMs !== 'number') return waits;
  const caused = new Set<number>();
  const isCaused = (wait: Wait): boolean =>
    wait.cause === 0 ? wait.node === node && wait.atMs >= sinceMs : caused.has(wait.cause);
  for (const [event, wait] of endedBy) if (isCaused(wait)) caused.add(event);
  const own = waits.filter(isCaused);
  return own.some(({ kind }) => kind !== 'await') ? own : waits;
}

/** Returns the waits of the student's code on the nodes that are running. */
function ownWaits(run: FailedRun<unknown>, layers: readonly string[]): Wait[] {
  const stopped = outagesOf(run).filter(({ kind, toMs }) => kind !== 'cut' && toMs === Infinity);
  const expected = [leadOf<Stall>(run, 'stall')?.expectedTimerMs ?? []].flat();
  const timers = new Map(run.timers.map((timer) => [`${timer.event} ${timer.ms}`, timer]));
  return (run.waits ?? []).flatMap((wait) => {
    const { kind, node, call, lines, ms = 0 } = wait;
    if (stopped.some((outage) => outage.node === node)) return [];
    // The code may have subtracted the time that had already passed.
    if (kind === 'timer' && expected.some((delay) => ms <= delay + 1 && ms >= 0.9 * delay)) return [];
    if (lines.length > 0) return wait;
    if (kind !== 'timer') return layers.includes(call?.scope.split('/')[0] ?? '') ? [] : wait;
    // Without lines, only its stack tells the code's timer from one of the test or of a lower layer.
    const [frame = ''] = timers.get(`${wait.event} ${ms}`)?.stack().split('\n') ?? [];
    return frame === '' ? [] : { ...wait, lines: [{ id: 0, name: frame.replace(/^at /, '') }] };
  });
}

/** An `await` adds nothing if another open wait says what it awaits. The rest wait for locks, signals and the like. */
function coveredAwaits(waits: readonly Wait[]): (wait: Wait) => boolean {
  const covered = new Set<string>();
  for (const { kind, node, lines, ended } of waits)
    if (ended === undefined)
      for (const { id } of lines.slice(kind === 'await' ? 1 : 0)) covered.add(`${node} ${id}`);
  return ({ kind, node, lines }) => kind === 'await' && covered.has(`${node} ${lines[0]?.id}`);
}

/** Correct code leaves goroutines behind that offer a reply, such as a late vote, while their node goes on working. */
function leakedSenders(run: FailedRun<unknown>, waits: readonly Wait[]): (wait: Wait) => boolean {
  const activeMs = new Map<string, number>();
  for (const { kind, node, atMs } of run.facts)
    if (kind === 'sent' || kind === 'replied') activeMs.set(node, atMs);
  const open = waits.filter(({ ended }) => ended === undefined).sort((a, b) => a.atMs - b.atMs);
  const senders = new Set(
    open.flatMap(({ on, isAfterCall, node }) => (on === 'send' && isAfterCall ? node : [])),
  );
  const locks = open.filter(({ on }) => on === 'lock');
  // The sender may hold a lock, so work that didn't need that lock proves nothing. But it isn't the holder if a node
  // without such a sender is stuck at the same line.
  for (const [{ node, atMs, lines }] of groupBy(locks, (lock) => lock.node))
    if (!locks.some((other) => !senders.has(other.node) && other.lines[0]?.name === lines[0]?.name))
      activeMs.set(node, Math.min(atMs, activeMs.get(node) ?? 0));
  return ({ on, isAfterCall, isNil, node, atMs }) =>
    on === 'send' &&
    isAfterCall === true &&
    isNil !== true &&
    (activeMs.get(node) ?? 0) > atMs + IN_FLIGHT_MS;
}

/** A lost message costs little time if the same line soon gets an answer to another one on that link. */
function replacedCalls(run: FailedRun<unknown>, waits: readonly Wait[]): (wait: Wait) => boolean {
  const replaced = new Set<Wait>();
  const answeredMs = new Map<string, number>();
  for (const wait of waits.filter(({ kind }) => kind === 'call').sort((a, b) => b.event - a.event)) {
    const { call, lines, atMs } = wait;
    if (call === undefined || fateOf(call) === 'no reply') continue;
    const link = `${call.node} ${call.to} ${call.method} ${lines[0]?.id}`;
    if (fateOf(call) === 'answered') answeredMs.set(link, atMs);
    else if ((answeredMs.get(link) ?? Infinity) < atMs + lengthOf(run, wait)) replaced.add(wait);
  }
  return (wait) => replaced.has(wait);
}

/** Returns how much of a period at least one of the waits covers. */
function coveredMs(waits: readonly Wait[], fromMs: number, toMs: number): number {
  let [sum, reachedMs] = [0, fromMs];
  for (const { atMs, ended } of waits.toSorted((a, b) => a.atMs - b.atMs)) {
    const endMs = Math.max(reachedMs, ended?.atMs ?? toMs);
    sum += endMs - Math.max(reachedMs, atMs);
    reachedMs = endMs;
  }
  return sum;
}

/** Go doesn't record who holds a lock. But the holder's own wait covers a wait for that lock, and ends with it. */
function mayHoldLock({ waits }: Share, locks: readonly Wait[]): boolean {
  return locks.some((lock) =>
    waits.some(
      ({ on, node, atMs, ended }) =>
        on !== 'condition' && node === lock.node && atMs <= lock.atMs && ended?.atMs === lock.ended?.atMs,
    ),
  );
}

/** Locks and idle loops must leave room for the call that they may be waiting for. */
function fitsAfter(earlier: readonly Share[], { waits: [{ kind, on }] }: Share): boolean {
  const most = on === 'lock' ? MAX_LOCKS : kind === 'await' || kind === 'blocked' ? MAX_ROWS / 2 : MAX_ROWS;
  return earlier.filter(({ waits: [one] }) => one.kind === kind && one.on === on).length < most;
}

/** Reports whether most servers of one of the stall's groups have this wait. */
function isUsual(run: FailedRun<unknown>, { waits }: Share): boolean {
  const { groups = [] } = leadOf<Stall>(run, 'stall') ?? {};
  const nodes = new Set(waits.map(({ node }) => node));
  return groups.some((group) => group.filter((node) => nodes.has(node)).length > group.length / 2);
}

/** Correct code also has idle loops and calls to unreachable nodes, so those come last. */
function rankOf(run: FailedRun<unknown>, share: Share, locks: readonly Wait[]): number {
  const { waits } = share;
  const [{ kind, call, on, isNil, ended }] = waits;
  const { waiting = [] } = leadOf<Stall>(run, 'stall') ?? {};
  const isAwaited = waits.some(({ node }) => waiting.includes(node));
  if (on === 'lock' || isNil === true) return -3;
  // Idle loops and calls to unreachable nodes also stay open, so they are less likely to be the holder.
  if (mayHoldLock(share, locks)) return on === 'send' || on === 'group' || ended !== undefined ? -3 : -2;
  if (call !== undefined && outageOf(run, call) !== undefined) return isAwaited ? UNREACHABLE : ROUTINE;
  if (isOnlyTimed(waits[0]) || (kind !== 'await' && kind !== 'blocked')) return isAwaited ? 0 : 1;
  const unanswered = factsOf(run, 'received').filter((one) => one.call.reply === undefined);
  const isInHandler = ({ node, atMs, isHandler }: Wait): boolean =>
    isHandler ?? unanswered.some((one) => one.node === node && one.atMs === atMs);
  return isAwaited || on === 'send' || on === 'group' || waits.some(isInHandler) ? SUSPECT : IDLE;
}
