import type { Sentence } from '@lockstep/sentences';
import type { Evidence, Explainer, FailedRun, Finding } from '../../suite/explainer.ts';
import type { Slow } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import { groupBy } from '../../trace/group-by.ts';
import { isOnlyTimed, type Stamp, type Wait } from '../../trace/record.ts';
import { methodOf, placeOf } from '../calls.ts';
import { leadOf } from '../facts.ts';
import { tabulate } from '../profile/table.ts';
import { largestFirst, sumOf } from '../shares.ts';
import { say } from '../words.ts';
import { byEnd, describeShare, kindOfWait, type Share } from './describe.ts';

/** Something that a test times, such as a client's request or a job. */
export interface Timed {
  readonly fromMs: number;
  /** The fact that completed it. */
  readonly end: Stamp;
}

const MAX_ROWS = 4;

/** A sleep that directly follows itself this often is a poll. */
const MIN_REPEATS = 3;

/** Beside its line in the profile, a wait gets a row of evidence if it has this fraction of the total time. */
const MIN_SHARE = 0.2;

/** Makes the explainer for a lab's "too slow" bounds. `timedIn` lists what the lab times, in order of completion. */
export function slowRequest<Seen>(timedIn: (run: FailedRun<Seen>) => readonly Timed[]): Explainer<Seen> {
  return (run) => {
    const slow = leadOf<Slow>(run, 'slow');
    if (slow === undefined) return [];
    const { measured, endMs = Infinity } = slow;
    // One of the measured requests took at least their average. The test's figure includes some polling, so an exact
    // match may be a coincidence from an earlier phase.
    const long = timedIn(run).filter(
      ({ fromMs, end }) => end.atMs <= endMs && end.atMs - fromMs >= 0.9 * measured - 1,
    );
    // If the figure is a maximum, the test didn't measure the requests that took longer.
    const timed =
      long.findLast(({ fromMs, end }) => end.atMs - fromMs <= measured + 1 && slow.limit !== undefined) ??
      long.at(-1);
    return timed === undefined ? [] : criticalPath(run, timed, slow.limit);
  };
}

/** Follows the chain of causes back from a request's end to its start, and lists the longest waits on it. */
function criticalPath(run: FailedRun<unknown>, { fromMs, end }: Timed, limit?: number): Finding[] {
  const { waits = [] } = run;
  const endedBy = byEnd(waits);
  const path: Wait[] = [];
  // A device observes a call before that call's wait ends.
  let wait =
    endedBy.get(end.event) ?? waits.find(({ kind, event }) => kind === 'device' && event === end.event);
  for (; wait !== undefined && wait.kind !== 'input'; wait = endedBy.get(wait.cause)) {
    path.push(wait);
    if (wait.atMs <= fromMs) break;
  }
  const msOf = ({ atMs, ended = end }: Wait): number =>
    Math.min(ended.atMs, end.atMs) - Math.max(atMs, fromMs);
  const totalMs = end.atMs - fromMs;
  const time = formatMs(totalMs);
  const start = { at: { atMs: fromMs }, sentence: say('slow example', { time }) };
  const events = [{ atMs: fromMs }, { atMs: end.atMs }, end];
  // If the chain begins shortly before the end, none of its waits caused the delay.
  if (path.length > 0 && sumOf(path, msOf) < MIN_SHARE * totalMs)
    return [{ evidence: [start, wait && describeWaking(wait)], events }];
  const groups = largestFirst(path, (one) => `${String(nameOf(one))} ${linesOf(one)[0]?.id}`, msOf);
  const rows = groups.map((same) => {
    const costs = same.toReversed().map((one) => ({
      atMs: Math.max(one.atMs, fromMs),
      amount: msOf(one),
      event: one.call?.event ?? one.ended?.event,
    }));
    return { what: nameOf(same[0]), line: linesOf(same[0])[0], count: same.length, costs };
  });
  const shares = largestFirst(path, kindOfWait, msOf)
    .map((same): Share => ({ waits: same, ms: sumOf(same, msOf) }))
    .filter(({ ms }, i) => i === 0 || ms >= MIN_SHARE * totalMs)
    .slice(0, MAX_ROWS);
  const [[slowest], [largest]] = [shares, groups];
  if (slowest === undefined || largest === undefined) return [];
  const repeats = repeatedSleeps(slowest.waits, endedBy);
  const poll = repeats.at(MIN_REPEATS - 1);
  if (repeats.length > 0) {
    const others = waits.filter(
      (one) =>
        isSleep(one) &&
        one.node === repeats[0]?.node &&
        (one.ended?.atMs ?? Infinity) <= end.atMs &&
        msOf(one) > 0,
    );
    others.sort((a, b) => msOf(b) - msOf(a));
    const longest = groupBy(others, kindOfWait)
      .filter(([one]) => shares.every((share) => kindOfWait(share.waits[0]) !== kindOfWait(one)))
      .map(([one]): Share => ({ waits: [one], ms: msOf(one) }))
      .filter(({ ms }) => poll !== undefined || ms >= MIN_SHARE * totalMs);
    shares.push(...longest.slice(0, MAX_ROWS));
  }
  const evidence = [
    tabulate(run, { unit: 'time', fromMs, toMs: end.atMs, limit }, rows),
    start,
    ...shares.map((share) => describeShare(run, share, endedBy)),
    poll && say('poll', { node: poll.node }),
  ];
  const [what, place] = [nameOf(largest[0]), placeOf(linesOf(largest[0]).slice(0, 1))];
  const summary = say('slowest', { time, share: formatMs(sumOf(largest, msOf)), what, place });
  return [{ summary: poll === undefined ? summary : undefined, evidence, events }];
}

function describeWaking({ kind, node, name = '', ended }: Wait): Evidence | undefined {
  if (kind !== 'input' || ended === undefined) return undefined;
  return { at: { atMs: ended.atMs }, sentence: say('woken late', { node, name }) };
}

/** A request and its reply both count for the line that made the call. */
function linesOf({ call, lines }: Wait): Wait['lines'] {
  return call?.lines ?? lines;
}

function nameOf(wait: Wait): Sentence {
  const { node, call, name = '' } = wait;
  return say(`slowest/${categoryOf(wait)}`, { node, name: call === undefined ? name : methodOf(call) });
}

function categoryOf(wait: Wait): 'timer' | 'network' | 'disk' | 'call' | 'other' {
  if (isSleep(wait)) return 'timer';
  if (wait.kind === 'request' || wait.kind === 'reply') return 'network';
  if (wait.kind === 'disk') return 'disk';
  return wait.call !== undefined || wait.name ? 'call' : 'other';
}

/** A `select` counts only if its timer ended it. */
function isSleep(wait: Wait): boolean {
  return (
    wait.kind === 'timer' || isOnlyTimed(wait) || (wait.hasTimer === true && (wait.ended?.event ?? 0) > 0)
  );
}

/** A loop that sleeps again and again waits for something else, and the chain of causes doesn't say for what. */
function repeatedSleeps(waits: readonly Wait[], endedBy: ReadonlyMap<number, Wait>): Wait[] {
  const own = new Set<Wait | undefined>(waits);
  return waits.filter((wait) => isSleep(wait) && own.has(endedBy.get(wait.cause)));
}
