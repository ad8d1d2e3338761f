/*
 * Explains a request that was answered too slowly. Each wait names the event that woke its node, and that event ended
 * an earlier wait. So the waits form a chain from the request's end back to its start: its critical path. If a leader
 * sends new entries only with its next heartbeat, most of that path is the heartbeat's timer.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Explainer, FailedRun, Finding } from '../../suite/explainer.ts';
import type { SlowProgress } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import { firstOfEach } from '../../trace/groups.ts';
import { isOnlyTimed, type Stamp, type Wait } from '../../trace/record.ts';
import { methodOf, placeOf } from '../calls.ts';
import { leadOf } from '../facts.ts';
import { tabulate } from '../profile/table.ts';
import { largestFirst, sumOf } from '../shares.ts';
import { say } from '../words.ts';
import { byEnd, describeShare, kindOfWait, type EndedBy, type Share } from './describe.ts';

/** Something that a test times, such as a client's request or a job. */
export interface TimedSpan {
  readonly fromMs: number;
  /** The fact that completed it. */
  readonly end: Stamp;
}

/** A request with its critical path. */
interface Path extends TimedSpan {
  /** The latest comes first. */
  readonly waits: readonly Wait[];
  /** The wait for the outside world at which the chain of causes ends, if it ends at one. */
  readonly input: Wait | undefined;
}

const MAX_ROWS = 4;

/** A sleep that directly follows itself this often is a poll. */
const MIN_REPEATS = 3;

/** Beside its line in the profile, a wait gets a row of evidence if it has this fraction of the total time. */
const MIN_SHARE = 0.2;

/** Makes the explainer for a lab's "too slow" bounds. `timedIn` lists what the lab times, in order of completion. */
export function slowRequest<Seen>(timedIn: (run: FailedRun<Seen>) => readonly TimedSpan[]): Explainer<Seen> {
  return (run) => {
    const slow = leadOf<SlowProgress>(run, 'slow');
    if (slow === undefined) return [];
    const request = slowExample(timedIn(run), slow);
    return request === undefined ? [] : explainRequest(run, request, slow.limit);
  };
}

/** Picks a request that took about as long as the test measured. */
function slowExample(requests: readonly TimedSpan[], slow: SlowProgress): TimedSpan | undefined {
  const { measured, limit, endMs = Infinity } = slow;
  // One of the measured requests took at least their average. The test's figure includes some polling, so an exact
  // match may be a coincidence from an earlier phase.
  const minMs = 0.9 * measured - 1;
  const long = requests.filter((request) => request.end.atMs <= endMs && durationOf(request) >= minMs);
  if (limit === undefined) return long.at(-1);
  // If the figure is a maximum, the test didn't measure the requests that took longer.
  return long.findLast((request) => durationOf(request) <= measured + 1) ?? long.at(-1);
}

function durationOf({ fromMs, end }: TimedSpan): number {
  return end.atMs - fromMs;
}

/** Returns how much of a wait lies within a request. */
function overlapMs({ fromMs, end }: TimedSpan, { atMs, ended = end }: Wait): number {
  return Math.min(ended.atMs, end.atMs) - Math.max(atMs, fromMs);
}

function totalOverlapMs(request: TimedSpan, waits: readonly Wait[]): number {
  return sumOf(waits, (wait) => overlapMs(request, wait));
}

/** Lists the longest waits on a request's critical path. */
function explainRequest(run: FailedRun<unknown>, request: TimedSpan, limit: number | undefined): Finding[] {
  const { fromMs, end } = request;
  const endedBy = byEnd(run.waits ?? []);
  const path = criticalPath(run, request, endedBy);
  const start = { at: { atMs: fromMs }, sentence: say('slow example', { time: formatMs(durationOf(path)) }) };
  const events = [{ atMs: fromMs }, { atMs: end.atMs }, end];

  const shares = longestShares(path);
  const [slowest] = shares;
  if (slowest === undefined) return [];
  // If the chain begins shortly before the end, none of its waits caused the delay.
  if (totalOverlapMs(path, path.waits) < MIN_SHARE * durationOf(path))
    return [{ evidence: [start, describeWaking(path.input)], events }];

  const repeats = repeatedSleeps(slowest.waits, endedBy);
  const poll = repeats.at(MIN_REPEATS - 1);
  if (repeats[0] !== undefined) {
    // The loop may have been waiting for other code on its node, which was itself asleep.
    const sleeps = otherSleeps(run, path, repeats[0].node, shares);
    const telling = poll === undefined ? sleeps.filter((share) => isLarge(path, share)) : sleeps;
    shares.push(...telling.slice(0, MAX_ROWS));
  }

  const byLine = groupByLine(path);
  const evidence = [
    tabulateTime(run, path, byLine, limit),
    start,
    ...shares.map((share) => describeShare(run, share, endedBy)),
    poll && say('poll', { node: poll.node }),
  ];
  // A poll fills the time without causing the delay, so it must not open the report.
  const summary = poll === undefined ? describeSlowest(path, byLine) : undefined;
  return [{ summary, evidence, events }];
}

/** Follows the chain of causes back from a request's end to its start. */
function criticalPath({ waits: all = [] }: FailedRun<unknown>, request: TimedSpan, endedBy: EndedBy): Path {
  const { fromMs, end } = request;
  let wait = endedBy.get(end.event);
  // A device observes a call before that call's wait ends.
  wait ??= all.find(({ kind, event }) => kind === 'device' && event === end.event);

  const waits: Wait[] = [];
  while (wait !== undefined && wait.kind !== 'input') {
    waits.push(wait);
    if (wait.atMs <= fromMs) break;
    wait = endedBy.get(wait.cause);
  }
  return { fromMs, end, waits, input: wait?.kind === 'input' ? wait : undefined };
}

/** Returns the kind of wait that took longest, and the others that took a good part of the time. */
function longestShares(path: Path): Share[] {
  const kinds = largestFirst(path.waits, kindOfWait, (wait) => overlapMs(path, wait));
  const shares = kinds.map((waits) => ({ waits, ms: totalOverlapMs(path, waits) }));
  return shares.filter((share, i) => i === 0 || isLarge(path, share)).slice(0, MAX_ROWS);
}

function isLarge(request: TimedSpan, { ms }: Share): boolean {
  return ms >= MIN_SHARE * durationOf(request);
}

/** A loop that sleeps again and again waits for something else, and the chain of causes doesn't say for what. */
function repeatedSleeps(waits: readonly Wait[], endedBy: EndedBy): Wait[] {
  const ofSameKind = new Set<Wait | undefined>(waits);
  return waits.filter((wait) => isSleep(wait) && ofSameKind.has(endedBy.get(wait.cause)));
}

/** Returns a node's longest sleep of each kind during a request, longest first, without the kinds already shown. */
function otherSleeps(
  run: FailedRun<unknown>,
  request: TimedSpan,
  node: NodeId,
  shown: readonly Share[],
): Share[] {
  const sleeps = (run.waits ?? []).filter((wait) => {
    if (wait.node !== node || !isSleep(wait)) return false;
    const hasEnded = wait.ended !== undefined && wait.ended.atMs <= request.end.atMs;
    return hasEnded && overlapMs(request, wait) > 0;
  });
  sleeps.sort((a, b) => overlapMs(request, b) - overlapMs(request, a));
  const longestOfEachKind = firstOfEach(sleeps, kindOfWait);
  const shownKinds = shown.map(({ waits }) => kindOfWait(waits[0]));
  return longestOfEachKind
    .filter((sleep) => !shownKinds.includes(kindOfWait(sleep)))
    .map((sleep) => ({ waits: [sleep], ms: overlapMs(request, sleep) }));
}

/** Groups the waits into the rows of the profile, starting with the row that took longest. */
function groupByLine(path: Path): Share['waits'][] {
  const keyOf = (wait: Wait): string => `${String(nameOf(wait))} ${linesOf(wait)[0]?.id}`;
  return largestFirst(path.waits, keyOf, (wait) => overlapMs(path, wait));
}

function tabulateTime(
  run: FailedRun<unknown>,
  path: Path,
  byLine: readonly Share['waits'][],
  limit: number | undefined,
): ReturnType<typeof tabulate> {
  const { fromMs, end } = path;
  const rows = byLine.map((waits) => {
    const costs = waits.toReversed().map((wait) => ({
      atMs: Math.max(wait.atMs, fromMs),
      amount: overlapMs(path, wait),
      event: wait.call?.event ?? wait.ended?.event,
    }));
    const [latest] = waits;
    return { what: nameOf(latest), line: linesOf(latest)[0], count: waits.length, costs };
  });
  return tabulate(run, { unit: 'time', fromMs, toMs: end.atMs, limit }, rows);
}

function describeSlowest(path: Path, [slowest]: readonly Share['waits'][]): Sentence | undefined {
  if (slowest === undefined) return undefined;
  const [latest] = slowest;
  return say('slowest', {
    time: formatMs(durationOf(path)),
    share: formatMs(totalOverlapMs(path, slowest)),
    what: nameOf(latest),
    place: placeOf(linesOf(latest).slice(0, 1)),
  });
}

function describeWaking(input: Wait | undefined): Evidence | undefined {
  if (input?.ended === undefined) return undefined;
  const { node, name = '', ended } = input;
  return { at: { atMs: ended.atMs }, sentence: say('woken late', { node, name }) };
}

/** A request and its reply both count for the line that made the call. */
function linesOf({ call, lines }: Wait): Wait['lines'] {
  return call?.lines ?? lines;
}

function nameOf(wait: Wait): Sentence {
  const { node, call, name = '' } = wait;
  const callee = call === undefined ? name : methodOf(call);
  return say(`slowest/${categoryOf(wait)}`, { node, name: callee });
}

function categoryOf(wait: Wait): 'timer' | 'network' | 'disk' | 'call' | 'other' {
  if (isSleep(wait)) return 'timer';
  if (wait.kind === 'request' || wait.kind === 'reply') return 'network';
  if (wait.kind === 'disk') return 'disk';
  return wait.call !== undefined || wait.name ? 'call' : 'other';
}

function isSleep(wait: Wait): boolean {
  if (wait.kind === 'timer' || isOnlyTimed(wait)) return true;
  // A `select` counts only if its timer ended it. Then its end is that timer's event.
  const endEvent = wait.ended?.event ?? 0;
  return wait.hasTimer === true && endEvent > 0;
}
