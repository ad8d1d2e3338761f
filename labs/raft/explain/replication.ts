/*
 * Summarizes what a leader sent to a follower that didn't catch up. If the leader lowers nextIndex by one for each
 * rejection, for example, a hundred requests become one sentence about a prevLogIndex that keeps falling.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { describeCalls, fieldsOf, IN_FLIGHT_MS, kindsOfCalls } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, SentFact } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import type { Calls } from './campaigns.ts';
import { say } from './words.ts';

/** A number must fall this many times before we say that it's counting down. */
const MIN_STEPS = 8;

/** A number must return to zero this many times before we say that it keeps starting over. */
const MIN_RESETS = 3;

/** How many kinds of calls a report shows. */
const MAX_KINDS = 2;

/** Describes what the leader kept sending during the wait that began at `sinceMs`, or else its last call. */
export function describeReplication(
  run: LogRun,
  node: NodeId,
  sent: readonly SentFact[],
  sinceMs: number,
): Finding {
  const last = sent.at(-1);
  if (last === undefined) return {};
  const halfwayMs = (sinceMs + run.endMs) / 2;
  const isRecent = ({ atMs }: SentFact): boolean => atMs >= halfwayMs;
  if (!isRecent(last)) return { evidence: [describeRepeats([last])] };

  // A call that was still in flight when the run ended would look like a lost one.
  const isSettled = ({ atMs, returned }: SentFact): boolean =>
    returned !== undefined || atMs < run.endMs - IN_FLIGHT_MS;
  const settled = sent.filter((call) => call.atMs >= sinceMs && isSettled(call));
  const arrived = settled.filter(({ received }) => received !== undefined);
  const allKinds = kindsOfCalls(arrived.some(isRecent) ? arrived : settled);
  const kinds = allKinds.filter((calls) => calls.some(isRecent)).slice(0, MAX_KINDS);
  const trends = kinds.map((calls) => describeTrend(node, calls));
  return {
    summary: trends.find((trend) => trend !== undefined),
    evidence: [describeStoppedTransfer(sent, kinds, sinceMs), ...kinds.map(describeRepeats)],
  };
}

/** Describes calls of one kind in one row, at the time of the last. */
export function describeRepeats(calls: Calls): Evidence {
  return { at: calls.at(-1), sentence: describeCalls(calls) };
}

/** A transfer that has stopped, such as a snapshot's, matters more than the heartbeats after it. */
function describeStoppedTransfer(
  sent: readonly SentFact[],
  shown: readonly Calls[],
  sinceMs: number,
): Evidence | false {
  const shownMethods = shown.map(([first]) => first.method);
  const other = sent.findLast(({ method }) => !shownMethods.includes(method));
  if (other === undefined) return false;
  const wasDoneBeforeWait = other.atMs < sinceMs && other.returned !== undefined;
  return !wasDoneBeforeWait && describeRepeats([other]);
}

/** Reports the first numeric field of the requests to one peer that has a trend. */
function describeTrend(node: NodeId, calls: Calls): Sentence | undefined {
  const toOnePeer = calls.filter(({ to }) => to === calls[0].to);
  const requests = toOnePeer.map(({ value }) => new Map(fieldsOf(value)));
  for (const field of requests[0]?.keys() ?? []) {
    const values = requests.map((request) => request.get(field));
    const series = values.filter((value) => typeof value === 'number');
    const trend = describeSeries(node, field, series);
    if (trend !== undefined) return trend;
  }
  return undefined;
}

/** Reports a number that keeps falling, like prevLogIndex, or that keeps starting over, like a snapshot's offset. */
function describeSeries(node: NodeId, field: string, series: readonly number[]): Sentence | undefined {
  const start = series[0] ?? 0;
  const falls: number[] = [];
  const rises: number[] = [];
  let previous = start;
  for (const value of series) {
    if (value < previous) falls.push(value);
    if (value > previous) rises.push(value);
    previous = value;
  }
  const count = falls.length;
  if (count >= MIN_STEPS && rises.length === 0) {
    return say('behind/counting down', { node, field, start, end: previous, count });
  }
  if (count >= MIN_RESETS && falls.every((value) => value === 0)) {
    const peak = rises.reduce((a, b) => Math.max(a, b), 0);
    return say('behind/starting over', { node, field, end: peak, count });
  }
  return undefined;
}
