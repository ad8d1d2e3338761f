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
import type { DynamoSeen } from '../src/seen.ts';
import type { Request, Scarce } from './leads.ts';
import { largeEntry, lostVersion, staleVersion } from './versions.ts';
import { say } from './words.ts';

/** Lists the calls that a server made for a client's request. */
function requestCalls(run: FailedRun): Finding[] {
  const [lead, { node }] = [leadOf<Request>(run, 'request'), run.violation];
  if (lead === undefined || node === undefined) return [];
  const calls = factsOf(run, 'sent').filter(
    (call) => call.node === node && call.atMs >= lead.sinceMs && hasString(call.value, lead.key),
  );
  if (calls.length === 0) return [];
  const rows = outcomesOf({ ...run, endMs: Infinity }, calls);
  const nodes = run.servers.filter((other) => other !== node && calls.every(({ to }) => to !== other));
  const evidence = [...rows, nodes.length > 0 && say('not asked', { node, nodes })];
  const { returned } = calls.find((call) => call.returned) ?? {};
  return [{ evidence, events: [...(returned ? [returned] : []), { atMs: run.endMs }] }];
}

/** Gives an example of a value that is on too many disks, or on too few. */
function wrongCopies(run: FailedRun): Finding[] {
  const scarce = leadOf<Scarce>(run, 'scarce');
  const { values = [], copies = 0 } = scarce ?? leadOf<Amount>(run, 'amount')?.replicated ?? {};
  for (const { key, text } of values) {
    const nodes = listNodes(
      [...run.disks].flatMap(([node, disk]) => (contains([...disk], text) ? [node] : [])),
    );
    if (nodes.length === 0 || (scarce === undefined ? nodes.length <= copies : nodes.length >= copies))
      continue;
    const drop = scarce && movesOf(run, text).findLast(({ isDrop }) => isDrop);
    const example = say('copies', { value: text, key: quote(key), copies, nodes });
    return [{ evidence: [example, drop && { at: drop.write, sentence: describeMove(drop, text) }] }];
  }
  return [];
}

/** This lab's explainers. */
export const explainers: readonly Explainer<DynamoSeen>[] = [
  lostVersion,
  staleVersion,
  largeEntry,
  requestCalls,
  wrongCopies,
];
