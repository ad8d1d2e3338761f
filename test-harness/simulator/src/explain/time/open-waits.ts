/*
 * After a missed deadline, lists what the nodes were waiting for. For example, a client makes no progress because its
 * call to a crashed server has no timeout. Correct code waits all the time too, so this works in three steps:
 *
 * 1. Keep the waits that can have held something up (delaying-waits.ts).
 * 2. Group similar waits, and keep the groups that fill a good part of the test's wait.
 * 3. Put the likely causes first (wait-ranks.ts).
 */
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import { nonEmptyGroups } from '../../trace/groups.ts';
import type { Wait } from '../../trace/record.ts';
import { outageOf } from '../calls.ts';
import { say } from '../words.ts';
import { delayingWaits, isHarmlessTimer, SLOW_CALL_MS, type Period } from './delaying-waits.ts';
import { byEnd, describeShare, kindOfWait, type EndedBy, type Share } from './describe.ts';
import { deadlockIn } from './lock-chains.ts';
import { mostRelevantShares } from './wait-ranks.ts';

/** How far back we look if the test doesn't say when it began to wait, in ms. */
const DEFAULT_PERIOD_MS = 5_000;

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
  const period = periodOfStall(run);
  // A deadlock has its own rows. The waits that pile up behind it would only hide them.
  if (period === undefined || deadlockIn(run) !== undefined) return [];
  const endedBy = byEnd(run.waits ?? []);
  const waits = ofUnansweredRequest(run, delayingWaits(run, period, layers, isExplained), endedBy);
  const shares = mostRelevantShares(run, longShares(run, period, waits), isExplained);
  const evidence = shares.map((share) => describeShare(run, share, endedBy));

  // Most waits are only suspects, but a nil channel never recovers.
  const onNilChannel = shares.map((share) => share.waits[0]).find(({ isNil }) => isNil === true);
  if (onNilChannel?.on === undefined) return [{ evidence }];
  const { node, on } = onNilChannel;
  const summary = say('nil channel', { node, what: say(`on/${on}`, {}) });
  return [{ summary, evidence, wrong: { title: 'nil channel', at: onNilChannel, blame: false } }];
}

function periodOfStall({ violation, endMs }: FailedRun<unknown>): Period | undefined {
  if (violation.kind !== 'liveness') return undefined;
  const sinceMs = violation.lead?.['sinceMs'];
  // The test waited for nothing, so no wait can have made it fail.
  if (sinceMs === endMs) return undefined;
  // If the test doesn't say how long it waited, and the run is this short, every wait would look long.
  if (sinceMs === undefined && endMs < SLOW_CALL_MS) return undefined;
  const fromMs = typeof sinceMs === 'number' ? sinceMs : Math.max(0, endMs - DEFAULT_PERIOD_MS);
  return { fromMs, toMs: endMs, longMs: MIN_SHARE * (endMs - fromMs) };
}

/** If one request went unanswered, keeps the waits that it led to. Without any, it's waiting for other work. */
function ofUnansweredRequest(
  run: FailedRun<unknown>,
  waits: readonly Wait[],
  endedBy: EndedBy,
): readonly Wait[] {
  const { node: client, lead } = run.violation;
  const sinceMs = lead?.['sinceMs'];
  if (lead?.kind !== 'request' || typeof sinceMs !== 'number') return waits;

  const causedEvents = new Set<number>();
  const isCaused = ({ cause, node, atMs }: Wait): boolean => {
    // No event woke the client when the script began the request.
    if (cause === 0) return node === client && atMs >= sinceMs;
    return causedEvents.has(cause);
  };
  for (const [event, wait] of endedBy) if (isCaused(wait)) causedEvents.add(event);

  const caused = waits.filter(isCaused);
  return caused.some(({ kind }) => kind !== 'await') ? caused : waits;
}

/** Groups similar waits, and keeps the groups that fill a good part of the period. */
function longShares(run: FailedRun<unknown>, period: Period, waits: readonly Wait[]): Share[] {
  const groups = nonEmptyGroups(waits, (wait) => {
    // A row names the fault that stopped its calls, so they must all have the same one.
    const outage = wait.call && outageOf(run, wait.call);
    return `${kindOfWait(wait)} ${outage?.kind}`;
  });
  return groups
    .filter((similar) => !isHarmlessTimer(run, period, similar))
    .map((similar) => ({ waits: similar, ms: coveredMs(similar, period) }))
    .filter(({ ms }) => ms > 0 && ms >= period.longMs);
}

/** Returns how much of a period at least one of the waits covers. */
function coveredMs(waits: readonly Wait[], { fromMs, toMs }: Period): number {
  let sumMs = 0;
  let countedUntilMs = fromMs;
  for (const { atMs, ended } of waits.toSorted((a, b) => a.atMs - b.atMs)) {
    const startMs = Math.max(countedUntilMs, atMs);
    const endMs = Math.max(countedUntilMs, ended?.atMs ?? toMs);
    sumMs += endMs - startMs;
    countedUntilMs = endMs;
  }
  return sumMs;
}
