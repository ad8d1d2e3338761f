/*
 * Finds the messages or writes that a test has counted. A test reads the counters, runs a workload, reads them again,
 * and reports only the difference. We search back from the last reading for the reading that gives that difference.
 */
import type { FailedRun } from '../../suite/explainer.ts';
import type { Fact, RepliedFact, SentFact, DiskWriteFact } from '../../trace/record.ts';
import { factsOf } from '../facts.ts';

/** A fact that a counter counts. */
export type CountedFact = SentFact | RepliedFact | DiskWriteFact;

/** The kinds of facts that count towards each unit. */
const COUNTED_KINDS = {
  calls: ['sent'],
  messages: ['sent', 'replied'],
  bytes: ['sent', 'replied'],
  writes: ['wrote'],
};

type Unit = keyof typeof COUNTED_KINDS;

/** The counter that a test may have read. */
interface Counter {
  readonly unit: Unit;
  /** An empty string stands for all nodes. */
  readonly node: string;
  /** `undefined` stands for all scopes. */
  readonly scope: string | undefined;
}

/**
 * Returns the facts behind a measured total, in order. If no reading gives that total, as with an average, the
 * measurement starts at the previous reading.
 */
export function countedFacts(run: FailedRun<unknown>, unit: Unit, measured?: number): CountedFact[] {
  const readings = factsOf(run, 'measured').filter(isReading);
  const end = readings.at(-1);
  if (measured === undefined || end === undefined) return run.facts.filter((fact) => countsAs(unit, fact));

  // A test may read several counters at once. Its figure may be their sum, or the count of any one node.
  const lastReadings = readings.filter(({ atMs }) => atMs === end.atMs);
  const scope = lastReadings.every((reading) => reading.scope === end.scope) ? end.scope : undefined;
  const commonNode = lastReadings.every((reading) => reading.node === end.node) ? end.node : '';
  const nodes = new Set([commonNode, ...lastReadings.map(({ node }) => node)]);

  const latestFirst = run.facts.slice(0, run.facts.lastIndexOf(end)).reverse();
  for (const node of nodes) {
    const exact = countBack(latestFirst, end.atMs, { unit, node, scope }, measured);
    if (exact !== undefined) return exact;
  }
  return countBack(latestFirst, end.atMs, { unit, node: commonNode, scope }) ?? [];
}

/**
 * Collects a counter's facts back to a reading before `endMs`, or to the start of the run. With a `total`, it goes
 * back until the facts add up to that, and returns `undefined` if they never do.
 */
function countBack(
  latestFirst: readonly Fact<unknown>[],
  endMs: number,
  counter: Counter,
  total?: number,
): CountedFact[] | undefined {
  const counted: CountedFact[] = [];
  let sum = 0;
  const isComplete = (): boolean => total === undefined || sum === total;
  for (const fact of latestFirst) {
    if (isReading(fact) && fact.atMs < endMs && isComplete()) break;
    if (!countsAs(counter.unit, fact) || !belongsTo(counter, fact)) continue;
    sum += counter.unit === 'bytes' ? fact.bytes : 1;
    counted.push(fact);
  }
  return isComplete() ? counted.reverse() : undefined;
}

function isReading(fact: Fact<unknown>): boolean {
  return fact.kind === 'measured' && fact.what === 'counters';
}

function countsAs(unit: Unit, fact: Fact<unknown>): fact is CountedFact {
  return COUNTED_KINDS[unit].includes(fact.kind);
}

function belongsTo({ node, scope }: Counter, fact: CountedFact): boolean {
  if (node !== '' && fact.node !== node) return false;
  const factScope = fact.kind === 'replied' ? fact.call.scope : fact.scope;
  return scope === undefined || factScope === scope;
}
