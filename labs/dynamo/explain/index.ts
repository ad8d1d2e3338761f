/* This lab's explainers. Each starts from a lead that a judge attached to the violation (see `leads.ts`). */
import {
  contains,
  describeMove,
  factsOf,
  hasString,
  leadOf,
  listNodes,
  movesOf,
  outcomesOf,
  quote,
} from '@lockstep/test-harness/explain';
import type { Amount, Explainer, FailedRun, Finding } from '@lockstep/test-harness/explain';
import type { DynamoObservation } from '../src/seen.ts';
import { describeEntry } from './disks.ts';
import type { Entry, Request, TooFewCopies } from './leads.ts';
import { lostVersion } from './lost-version.ts';
import { staleRead } from './stale-read.ts';
import { staleVersion } from './stale-version.ts';
import { say } from './words.ts';

/** Shows the disk entry whose metadata is too large. */
function largeEntry(run: FailedRun): Finding[] {
  const lead = leadOf<Entry>(run, 'entry');
  if (lead === undefined) return [];
  const { node = '' } = run.violation;
  for (const [key, content] of run.disks.get(node) ?? []) {
    if (contains([key, content], lead.text)) return [{ evidence: [describeEntry(run, node, key)] }];
  }
  return [];
}

/** Lists the calls that a server made for a client's request, and the servers that it didn't ask. */
function requestCalls(run: FailedRun): Finding[] {
  const lead = leadOf<Request>(run, 'request');
  const { node } = run.violation;
  if (lead === undefined || node === undefined) return [];
  const calls = factsOf(run, 'sent').filter(
    (call) => call.node === node && call.atMs >= lead.sinceMs && hasString(call.value, lead.key),
  );
  if (calls.length === 0) return [];

  // An early answer ends the run at once. Without an end, the list includes the calls that were still in flight.
  const outcomes = outcomesOf({ ...run, endMs: Infinity }, calls);
  const asked = new Set(calls.map(({ to }) => to));
  const unasked = run.servers.filter((server) => server !== node && !asked.has(server));
  const evidence = [...outcomes, unasked.length > 0 && say('not asked', { node, nodes: unasked })];

  const reply = calls.find((call) => call.returned)?.returned;
  const end = { atMs: run.endMs };
  return [{ evidence, events: reply === undefined ? [end] : [reply, end] }];
}

/** Gives an example of a value that is on too many disks, or on too few. */
function wrongCopies(run: FailedRun): Finding[] {
  const tooFew = leadOf<TooFewCopies>(run, 'scarce');
  const lead = tooFew ?? leadOf<Amount>(run, 'amount')?.replicated;
  if (lead === undefined) return [];
  const { values, copies } = lead;

  for (const { key, text } of values) {
    const disks = [...run.disks].filter(([, disk]) => contains([...disk], text));
    const nodes = listNodes(disks.map(([node]) => node));
    // A value that we can't find on any disk may just be encoded.
    if (nodes.length === 0) continue;
    const isWrong = tooFew === undefined ? nodes.length > copies : nodes.length < copies;
    if (!isWrong) continue;

    const example = say('copies', { value: text, key: quote(key), copies, nodes });
    const drop = tooFew && movesOf(run, text).findLast(({ isDrop }) => isDrop);
    return [{ evidence: [example, drop && { at: drop.write, sentence: describeMove(drop, text) }] }];
  }
  return [];
}

/** This lab's explainers. */
export const explainers: readonly Explainer<DynamoObservation>[] = [
  lostVersion,
  staleRead,
  staleVersion,
  largeEntry,
  requestCalls,
  wrongCopies,
];
