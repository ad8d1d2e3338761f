/* Profiles calls, and their messages and bytes. */
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import type { Amount } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import { groupBy } from '../../trace/group-by.ts';
import type { Fact, Replied, Sent, Wrote } from '../../trace/record.ts';
import { countOf, describeKind, fateOf, IN_FLIGHT_MS, methodOf, outageOf } from '../calls.ts';
import { factsOf, leadOf } from '../facts.ts';
import { largestFirst, largestPart, sumOf } from '../shares.ts';
import { quoteBriefly, shapeOf } from '../values.ts';
import { profileWrites } from './disk.ts';
import { describeRepeats, isData, itemsOf, repeatsIn, type Repeats } from './repeats.ts';
import { tabulate, totalOf, type Row, type Scope } from './table.ts';
import { say } from './words.ts';

type Item = Sent | Replied | Wrote;

/** The calls of one method from one line. */
interface Calls extends Row {
  readonly calls: readonly [Sent, ...Sent[]];
  readonly earlier: Repeats;
}

/** What stands out, and a call that shows it. */
type Remark = readonly [Sentence, Sent];

const COUNTED = {
  calls: ['sent'],
  messages: ['sent', 'replied'],
  bytes: ['sent', 'replied'],
  writes: ['wrote'],
};

/** A smaller fraction of the total can't be the reason for it. */
const MIN_SHARE = 0.05;

/** A row with this fraction of the bytes, or a reply to this fraction of a row's calls, is worth a note. */
const LARGE_SHARE = 0.2;

/** A larger message may take longer to arrive than its call's timeout allows, in bytes. */
const LARGE_BYTES = 2000;

/**
 * Finds what an {@link Amount} counted. A measurement ends at the last reading of the counters, and starts at the
 * reading that gives the measured total. If there is none, as with an average, it starts at the previous reading.
 */
function countedItems(run: FailedRun<unknown>, unit: keyof typeof COUNTED, measured?: number): Item[] {
  const counts = (fact: Fact<unknown>): fact is Item => COUNTED[unit].includes(fact.kind);
  const readings = factsOf(run, 'measured').filter(({ what }) => what === 'counters');
  const end = readings.at(-1);
  if (measured === undefined || end === undefined) return run.facts.filter(counts);
  const last = readings.filter(({ atMs }) => atMs === end.atMs);
  const scope = last.every((one) => one.scope === end.scope) ? end.scope : undefined;
  const earlier = run.facts.slice(0, run.facts.lastIndexOf(end)).reverse();
  const back = (node: string, isStart: (sum: number) => boolean): Item[] | undefined => {
    const items: Item[] = [];
    let sum = 0;
    for (const fact of earlier) {
      if (fact.kind === 'measured' && fact.what === 'counters' && fact.atMs < end.atMs && isStart(sum)) break;
      if (!counts(fact) || (node !== '' && fact.node !== node)) continue;
      if (scope !== undefined && (fact.kind === 'replied' ? fact.call : fact).scope !== scope) continue;
      sum += unit === 'bytes' ? fact.bytes : 1;
      items.push(fact);
    }
    return isStart(sum) ? items.reverse() : undefined;
  };
  const only = last.every(({ node }) => node === end.node) ? end.node : '';
  for (const node of new Set([only, ...last.map((one) => one.node)])) {
    const exact = back(node, (sum) => sum === measured);
    if (exact !== undefined) return exact;
  }
  return back(only, () => true) ?? [];
}

/**
 * Profiles the calls or writes that a bound has counted.
 *
 * @param layers the scopes of the layers below the student's code.
 */
export function profileCount(run: FailedRun<unknown>, layers: readonly string[]): Finding[] {
  const { unit = 'disk', measured, limit } = leadOf<Amount>(run, 'amount') ?? {};
  const items = unit === 'disk' ? [] : countedItems(run, unit, measured);
  const [fromMs, toMs] = [items[0]?.atMs, items.at(-1)?.atMs ?? 0];
  if (fromMs === undefined) return [];
  const scope = { unit, fromMs, toMs, measured, limit };
  const isSampled = items.some((item) => item.kind === 'sent' && (item.weight ?? 1) > 1);
  const isPartial = factsOf(run, 'gap').some(({ atMs }) => atMs >= fromMs);
  // Two times without a node limit the timeline to the measured period.
  const period = {
    evidence: [isPartial && !isSampled && say('partial', {})],
    events: [{ atMs: fromMs }, { atMs: toMs }],
  };
  const writes = items.filter((item) => item.kind === 'wrote');
  if (unit === 'writes') return [profileWrites(run, scope, writes), period];
  const rows = rowsOf(run, items, unit, layers);
  // A lost call has to be repeated. If there are too many of those, the reason is their pace.
  const suspects = rows.filter(({ calls }) => unit === 'bytes' || calls.some(({ reply }) => reply));
  const remark = unsettled(run, suspects) ?? (rows[0] && (unit === 'bytes' ? size : rate)(rows[0]));
  return [findingOf(run, scope, rows, remark), period];
}

/** After a missed deadline, profiles the traffic if large calls reached their receiver, but timed out. */
export function profileStall(run: FailedRun<unknown>, layers: readonly string[]): Finding[] {
  const fromMs = run.violation.lead?.['sinceMs'];
  if (run.violation.kind !== 'liveness' || typeof fromMs !== 'number') return [];
  const sent = factsOf(run, 'sent').filter(({ atMs }) => atMs >= fromMs);
  const [late] = largestFirst(
    sent.filter((call) => sizeOf(call) > LARGE_BYTES && endOf(run, call) === 'timed out'),
    methodOf,
  );
  if (late === undefined || late.length < 2) return [];
  const call = late.reduce((most, one) => (sizeOf(one) > sizeOf(most) ? one : most));
  const values = { ...contentOf(call), count: countOf(late), timeout: formatMs(call.deadlineMs - call.atMs) };
  const rows = rowsOf(run, [...sent, ...sent.flatMap(({ reply }) => reply ?? [])], 'bytes', layers);
  return [findingOf(run, { unit: 'bytes', fromMs }, rows, [say('too late', values), call])];
}

function findingOf(run: FailedRun<unknown>, scope: Scope, rows: Calls[], remark?: Remark): Finding {
  const [what, at] = remark ?? [];
  const example = at && {
    at,
    line: at.lines?.[0],
    sentence: say('example', { call: describeKind(run, [at]) }),
  };
  return { evidence: [tabulate(run, scope, rows, what), example] };
}

function rowsOf(run: FailedRun<unknown>, items: Item[], unit: string, layers: readonly string[]): Calls[] {
  const callOf = (item: Sent | Replied): Sent => (item.kind === 'sent' ? item : item.call);
  const messages = items.filter((item) => item.kind !== 'wrote');
  const totalBytes = sumOf(messages, ({ bytes }) => bytes);
  const isForTest = testCalls(run);
  const rows = groupBy(messages, (one) => `${methodOf(callOf(one))} ${callOf(one).lines?.[0]?.id}`).map(
    (same) => {
      const first = callOf(same[0]);
      const calls: Calls['calls'] = [first, ...[...new Set(same.map(callOf))].slice(1)];
      // A lower layer's heartbeats always repeat.
      const earlier = repeatsIn(layers.includes(first.scope.split('/')[0] ?? '') ? [] : calls);
      const ends = calls.map((call) => endOf(run, call));
      const notes = (['for the test', 'lost', 'timed out', 'in flight'] as const).map((id) => {
        const count = countOf(
          calls.filter((call, i) => (id === 'for the test' ? isForTest(call) : ends[i] === id)),
        );
        return count > 0 && say(id, { count });
      });
      const costs = same.map((one) => ({
        atMs: one.atMs,
        amount: (unit === 'bytes' ? one.bytes : 1) * (callOf(one).weight ?? 1),
        event: one.kind === 'sent' ? one.event : undefined,
      }));
      const isLarge = unit === 'bytes' && sumOf(same, ({ bytes }) => bytes) >= LARGE_SHARE * totalBytes;
      const where =
        isLarge && totalBytes > sumOf(same, ({ bytes }) => bytes) && contentOf(typicalOf(calls)).where;
      const row = {
        what: methodOf(first),
        line: first.lines?.[0],
        count: countOf(calls),
        repeats: countOf(earlier.keys()),
      };
      return {
        ...row,
        costs,
        notes: [where, ...(unit === 'bytes' ? [] : answersTo(calls)), ...notes],
        calls,
        earlier,
      };
    },
  );
  return rows.sort((a, b) => totalOf(b) - totalOf(a));
}

/** If many calls got one kind of reply and many another, the first may be refusals. */
function answersTo(calls: readonly Sent[]): Sentence[] {
  const kinds = largestFirst(
    calls.flatMap(({ reply }) => reply ?? []),
    ({ value }) => shapeOf(value),
  );
  const common = kinds.filter(({ length }) => length >= LARGE_SHARE * calls.length).slice(0, 2);
  return common.length < 2
    ? []
    : common.map((same) =>
        say('got', { count: countOf(same.map(({ call }) => call)), reply: quoteBriefly(same[0].value) }),
      );
}

/** The test causes a call that a node makes as soon as the test invokes it, or while it handles such a call. */
function testCalls(run: FailedRun<unknown>): (call: Sent) => boolean {
  const boots = new Set(factsOf(run, 'boot').map(({ node, atMs }) => `${node} ${atMs}`));
  const invoked = new Set(run.waits?.map(({ kind, cause, call }) => kind === 'call' && cause === 0 && call));
  const isDirect = (call: Sent): boolean =>
    invoked.has(call) && call.during === undefined && !boots.has(`${call.node} ${call.atMs}`);
  return (call) => isDirect(call) || (call.during?.kind === 'received' && isDirect(call.during.call));
}

function endOf(run: FailedRun<unknown>, call: Sent): 'answered' | 'in flight' | 'timed out' | 'lost' {
  const fate = fateOf(call);
  if (fate === 'answered') return fate;
  if (call.deadlineMs > run.endMs && (fate === 'no reply' || call.atMs > run.endMs - IN_FLIGHT_MS))
    return 'in flight';
  return fate.endsWith('missing') || outageOf(run, call) !== undefined ? 'lost' : 'timed out';
}

/** The largest row is often an innocent heartbeat or comparison. Data that is sent again and again says more. */
function unsettled(run: FailedRun<unknown>, rows: readonly Calls[]): Remark | undefined {
  const least = MIN_SHARE * sumOf(rows, totalOf);
  for (const { calls, earlier } of rows.filter((row) => totalOf(row) >= least)) {
    const example = typicalOf([calls[0], ...earlier.keys()]);
    if (3 * earlier.size >= calls.length && earlier.size >= 3 && isData(run, example.value))
      return [describeRepeats(calls, earlier, example), example];
  }
  return undefined;
}

function size({ calls }: Calls): Remark {
  const largest = calls.reduce((most, one) => (sizeOf(one) > sizeOf(most) ? one : most));
  const values = { ...contentOf(largest), from: largest.node, to: largest.to };
  if (3 * sizeOf(largest) >= sumOf(calls, sizeOf)) return [say('one call', values), largest];
  const thirds = [0, 1, 2].map((i) => calls.slice((i * calls.length) / 3, ((i + 1) * calls.length) / 3));
  const [a = 0, b = 0, c = 0] = thirds.map((some) => sumOf(some, sizeOf) / some.length);
  if (b > 1.3 * a && c > 1.3 * b) return [say('grew', { ...values, first: sizeOf(calls[0]) }), largest];
  return [say('typical', contentOf(typicalOf(calls))), typicalOf(calls)];
}

/** Describes the pace on the busiest link, and what sets it. */
function rate({ calls: all, earlier }: Calls): Remark {
  const [calls = all] = largestFirst(all, ({ node, to }) => `${node} ${to}`);
  const call = calls[calls.length >> 1] ?? calls[0];
  const isUsual = (test: (one: Sent, before: Sent | undefined) => boolean): boolean =>
    2 * countOf(calls.filter((one, i) => test(one, calls[i - 1]))) > countOf(calls);
  const gaps = calls.slice(1).map(({ atMs }, i) => (atMs - (calls[i]?.atMs ?? 0)) / (calls[i]?.weight ?? 1));
  const reasons = [
    say('rate/gap', { gap: formatMs(gaps.sort((a, b) => a - b)[gaps.length >> 1] ?? 0) }),
    isUsual(({ during }) => during?.kind === 'returned') && say('rate/reply', {}),
    isUsual(({ value }) => itemsOf(value).items.length === 1) && say('rate/one item', itemsOf(call.value)),
    isUsual((one) => earlier.has(one)) &&
      say('rate/same', { count: countOf(calls.filter((one) => earlier.has(one))) }),
  ];
  const time = formatMs((calls.at(-1)?.atMs ?? 0) - calls[0].atMs);
  const values = { from: call.node, to: call.to, method: methodOf(call), count: countOf(calls), time };
  return [
    say('rate', { ...values, why: calls.length > 2 ? reasons.filter((one) => one !== false) : '' }),
    call,
  ];
}

function sizeOf({ bytes, reply }: Sent): number {
  return bytes + (reply?.bytes ?? 0);
}

/** Half of the bytes are in calls that are larger than this one. */
function typicalOf(calls: Calls['calls']): Sent {
  let rest = sumOf(calls, sizeOf) / 2;
  return (
    calls.toSorted((a, b) => sizeOf(a) - sizeOf(b)).find((one) => (rest -= sizeOf(one)) <= 0) ?? calls[0]
  );
}

function contentOf(call: Sent): { method: string; bytes: number; part: Sentence | ''; where: Sentence } {
  const isReply = (call.reply?.bytes ?? 0) > call.bytes;
  const part = largestPart(isReply ? call.reply?.value : call.value);
  const where = say(isReply ? 'in replies' : 'in requests', {
    part,
    bytes: Math.max(call.bytes, call.reply?.bytes ?? 0),
  });
  return { method: methodOf(call), bytes: sizeOf(call), part, where };
}
