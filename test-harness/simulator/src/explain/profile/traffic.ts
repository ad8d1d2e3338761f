/*
 * Explains a missed limit on calls, messages, bytes or writes. For example, a leader sends its whole log with every
 * heartbeat. The profile shows that one line sent most of the bytes, and that few of the entries were new.
 */
import type { FailedRun, Finding } from '../../suite/explainer.ts';
import type { Amount } from '../../suite/verdict.ts';
import { formatMs } from '../../text/index.ts';
import { countOf, describeKind, methodOf } from '../calls.ts';
import { factsOf, leadOf } from '../facts.ts';
import { largestFirst } from '../shares.ts';
import { outcomeOf, rowsOf, type CallRow } from './call-rows.ts';
import { bytesOf, contentOf, largestOf } from './call-sizes.ts';
import { countedFacts, type CountedFact } from './counted.ts';
import { remarkOn, type Remark } from './remarks.ts';
import { tabulate, type Scope } from './table.ts';
import { say } from './words.ts';
import { profileWrites } from './writes.ts';

/** A larger message may take longer to arrive than its call's timeout allows, in bytes. */
const LARGE_BYTES = 2000;

/**
 * Profiles the calls or writes that a bound has counted.
 *
 * @param layers the scopes of the layers below the student's code.
 */
export function profileCount(run: FailedRun<unknown>, layers: readonly string[]): Finding[] {
  const { unit, measured, limit } = leadOf<Amount>(run, 'amount') ?? {};
  if (unit === undefined || unit === 'disk') return [];
  const counted = countedFacts(run, unit, measured);
  const [first] = counted;
  if (first === undefined) return [];
  const last = counted.at(-1) ?? first;
  const scope = { unit, fromMs: first.atMs, toMs: last.atMs, measured, limit };
  const period = describePeriod(run, counted, first.atMs, last.atMs);

  if (unit === 'writes') {
    const writes = counted.filter((fact) => fact.kind === 'wrote');
    return [profileWrites(run, scope, writes), period];
  }
  const messages = counted.filter((fact) => fact.kind !== 'wrote');
  const rows = rowsOf(run, messages, unit, layers);
  return [findingOf(run, scope, rows, remarkOn(run, rows, unit)), period];
}

/** Limits the timeline to the measured period, and warns if the record lacks messages of that period. */
function describePeriod(
  run: FailedRun<unknown>,
  counted: readonly CountedFact[],
  fromMs: number,
  toMs: number,
): Finding {
  const hasGap = factsOf(run, 'gap').some(({ atMs }) => atMs >= fromMs);
  // The weights of a sample make up for the messages that it leaves out.
  const isSampled = counted.some((fact) => fact.kind === 'sent' && (fact.weight ?? 1) > 1);
  const warning = hasGap && !isSampled && say('partial', {});
  // The timeline reads two times without a node as a period.
  return { evidence: [warning], events: [{ atMs: fromMs }, { atMs: toMs }] };
}

/** After a missed deadline, profiles the traffic if large calls reached their receiver, but timed out. */
export function profileStall(run: FailedRun<unknown>, layers: readonly string[]): Finding[] {
  const fromMs = run.violation.lead?.['sinceMs'];
  if (run.violation.kind !== 'liveness' || typeof fromMs !== 'number') return [];
  const calls = factsOf(run, 'sent').filter(({ atMs }) => atMs >= fromMs);
  const largeCalls = calls.filter((call) => bytesOf(call) > LARGE_BYTES);
  const timedOut = largeCalls.filter((call) => outcomeOf(run, call) === 'timed out');
  const [ofOneMethod] = largestFirst(timedOut, methodOf);
  // A single timeout may be bad luck.
  if (ofOneMethod === undefined || ofOneMethod.length < 2) return [];

  const example = largestOf(ofOneMethod);
  const timeout = formatMs(example.deadlineMs - example.atMs);
  const sentence = say('too late', { ...contentOf(example), count: countOf(ofOneMethod), timeout });
  const replies = calls.flatMap(({ reply }) => reply ?? []);
  const rows = rowsOf(run, [...calls, ...replies], 'bytes', layers);
  return [findingOf(run, { unit: 'bytes', fromMs }, rows, { sentence, example })];
}

/** Puts a remark above the table, and its example below. */
function findingOf(
  run: FailedRun<unknown>,
  scope: Scope,
  rows: readonly CallRow[],
  remark?: Remark,
): Finding {
  const table = tabulate(run, scope, rows, remark?.sentence);
  if (remark === undefined) return { evidence: [table] };
  const { example } = remark;
  const sentence = say('example', { call: describeKind(run, [example]) });
  return { evidence: [table, { at: example, line: example.lines?.[0], sentence }] };
}
