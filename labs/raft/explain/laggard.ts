import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  deliveriesOf,
  describeCalls,
  factsOf,
  fieldsOf,
  holdersAt,
  IN_FLIGHT_MS,
  kindsOfCalls,
  leaderAt,
  leadOf,
  movesOf,
  observationsOf,
  restartOf,
  withMajority,
} from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Observed, Sent } from '@lockstep/test-harness/explain';
import type { Inspected } from '../src/seen.ts';
import type { LogRun, LogStall } from '../src/leads.ts';
import { handling } from './trigger.ts';
import { say } from './words.ts';

/** A number must take this many values before we call it a trend. */
const MIN_STEPS = 8;

/** A server that applies nothing for this long counts as stuck. */
const STUCK_MS = 1_000;

/** How many kinds of calls a report shows. */
const MAX_KINDS = 2;

/** Shows how far the entry got that a server is waiting for: sent, stored, committed or applied. */
export function laggard(run: LogRun): Finding[] {
  const { behind, sinceMs = 0 } = leadOf<LogStall>(run, 'stall') ?? {};
  if (behind === undefined) return [];
  const { node, index, command } = behind;
  const leader = leaderAt(run, withMajority(run, run.servers));
  const involved = [...new Set([node, leader?.node ?? node])];
  const states = involved.flatMap((server) => statesOf(run, server).slice(-1)).map(describeState);
  const [stuck] = involved.flatMap((server) => unapplied(run, server));
  if (stuck !== undefined) return [stuck, { evidence: states }];
  const [own, leaders] = [node, leader?.node ?? ''].map((server) => statesOf(run, server).at(-1)?.seen);
  const snapshot =
    observationsOf(run, 'compacted').findLast((one) => one.node === leader?.node)?.seen.index ?? 0;
  const values = { node, leader: leader?.node ?? '', index };
  const last = own?.lastIndex ?? Infinity;
  // The leader may have ignored the service's snapshot, and kept its log.
  const isCompacted =
    Math.min(snapshot, leaders?.lastIncludedIndex ?? Infinity) > last && leader?.node !== node;
  const isUncommitted = (own?.commitIndex ?? Infinity) < index && (leaders?.commitIndex ?? 0) >= index;
  const entry = isCompacted
    ? { summary: say('behind/snapshot', { ...values, last, index: snapshot }) }
    : followEntry(run, values, command, isUncommitted);
  const sent = factsOf(run, 'sent').filter(
    (call) =>
      call.node === leader?.node && call.atMs >= leader.atMs && (call.to === node || call.node === node),
  );
  return [describeLink(run, node, sent, sinceMs), entry, { evidence: states }];
}

/** Returns what `inspect()` has shown since a server booted. */
function statesOf(run: LogRun, node: NodeId): Observed<Inspected>[] {
  const bootMs = restartOf(run, node)?.atMs ?? 0;
  return observationsOf(run, 'inspected').filter((one) => one.node === node && one.atMs >= bootMs);
}

function describeState({ node, seen }: Observed<Inspected>): Sentence {
  const { lastIndex, commitIndex, lastIncludedIndex: index } = seen;
  const snapshot = index > 0 ? say('snapshot', { index }) : '';
  return say('state', { node, lastIndex, commitIndex, snapshot });
}

/** Reports a server that has long known that its next entry is committed, and has applied nothing since. */
function unapplied(run: LogRun, node: NodeId): Finding[] {
  const statuses = observationsOf(run, 'status').filter((one) => one.node === node);
  const applied = statuses.at(-1)?.seen.applied ?? 0;
  const at = statesOf(run, node).find(({ seen }) => seen.commitIndex > applied);
  const isMoving = statuses.some(({ atMs, seen }) => seen.applied !== applied && atMs > run.endMs - STUCK_MS);
  if (at === undefined || at.atMs > run.endMs - STUCK_MS || isMoving) return [];
  const summary = say('not applied', { node, commitIndex: at.seen.commitIndex, index: applied + 1 });
  return [
    {
      summary,
      evidence: [handling(run, node, at.atMs)],
      wrong: { title: 'committed entry not applied', at },
    },
  ];
}

function followEntry(
  run: LogRun,
  values: { readonly node: NodeId; readonly leader: NodeId; readonly index: number },
  command: string | undefined,
  isUncommitted: boolean,
): Finding {
  if (command === undefined) return {};
  const nodes = holdersAt(movesOf(run, command));
  const disks = nodes.length > 0 && say('on disks', { index: values.index, nodes });
  if (nodes.includes(values.node))
    return isUncommitted ? { summary: say('behind/uncommitted', values) } : { evidence: [disks] };
  const { call } = deliveriesOf(run, command, values.node).at(-1) ?? {};
  // The server may have been right to reject the entry, so that is no headline.
  if (call !== undefined)
    return { evidence: [call.atMs < run.endMs - STUCK_MS && describeRepeats([call]), disks] };
  // If no message shows the command, the code may use an encoding of its own.
  const isVisible =
    factsOf(run, 'gap').length === 0 &&
    run.servers.some((server) => deliveriesOf(run, command, server).length > 0);
  return { summary: isVisible ? say('behind/unsent', values) : undefined, evidence: [disks] };
}

/** Describes what the leader kept sending during the wait, or else the last thing that it sent. */
function describeLink(run: LogRun, node: NodeId, sent: readonly Sent[], sinceMs: number): Finding {
  const last = sent.at(-1);
  if (last === undefined) return {};
  const isLate = ({ atMs }: Sent): boolean => 2 * atMs >= sinceMs + run.endMs;
  if (!isLate(last)) return { evidence: [describeRepeats([last])] };
  const settled = sent.filter(
    ({ atMs, returned }) => atMs >= sinceMs && (returned || atMs < run.endMs - IN_FLIGHT_MS),
  );
  const arrived = settled.filter(({ received }) => received !== undefined);
  const kinds = kindsOfCalls(arrived.some(isLate) ? arrived : settled)
    .filter((calls) => calls.some(isLate))
    .slice(0, MAX_KINDS);
  // A transfer that has stopped, such as a snapshot's, matters more than the heartbeats after it.
  const other = sent.findLast(({ method }) => kinds.every(([first]) => first.method !== method));
  const isStopped = other !== undefined && (other.atMs >= sinceMs || other.returned === undefined);
  return {
    summary: kinds.map((calls) => describeTrend(node, calls)).find((trend) => trend !== undefined),
    evidence: [isStopped && describeRepeats([other]), ...kinds.map(describeRepeats)],
  };
}

function describeRepeats(calls: readonly [Sent, ...Sent[]]): Evidence {
  return { at: calls.at(-1), sentence: describeCalls(calls) };
}

/** Reports a number in the requests that keeps falling, or that rises and keeps starting over. */
function describeTrend(node: NodeId, calls: readonly [Sent, ...Sent[]]): Sentence | undefined {
  const requests = calls.filter(({ to }) => to === calls[0].to).map(({ value }) => new Map(fieldsOf(value)));
  for (const field of requests[0]?.keys() ?? []) {
    const series = requests.map((request) => request.get(field)).filter((value) => typeof value === 'number');
    const [start = 0, end = 0] = [series[0], series.at(-1)];
    const falls = series.filter((value, i) => value < (series[i - 1] ?? value));
    const rises = series.filter((value, i) => value > (series[i - 1] ?? value));
    const peak = rises.reduce((a, b) => Math.max(a, b), 0);
    if (falls.length >= MIN_STEPS && rises.length === 0)
      return say('behind/counting down', { node, field, start, end, count: falls.length });
    if (falls.length > 2 && falls.every((value) => value === 0))
      return say('behind/starting over', { node, field, end: peak, count: falls.length });
  }
  return undefined;
}
