/*
 * Shows what a server was doing at the instant of a violation, for failures that no other explainer knows. If n2
 * applies index 4 twice, it helps to see that n2 was handling an InstallSnapshot just then.
 */
import type { NodeId } from '@lockstep/api';
import {
  describeMessage,
  factsOf,
  messageAt,
  observationsOf,
  quote,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, Finding, DiskWriteFact } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { say } from './words.ts';

/** How many keys of an unfinished write a report names. */
const MAX_KEYS = 3;

/** Shows the message that a server was handling when it broke a safety rule. */
export function trigger(run: LogRun): Finding[] {
  const { kind, property, node = '' } = run.violation;
  if (kind !== 'safety' || property === 'contract') return [];
  const evidence = [
    describeHandling(run, node, run.endMs),
    describeSnapshot(run, node),
    describeUnfinishedWrite(run),
  ];
  // A snapshot replaces the service's whole state, so the timeline should show the last one.
  const bootMs = restartOf(run, node)?.atMs ?? 0;
  const restores = observationsOf(run, 'restored').filter((restore) => restore.node === node);
  const events = restores.filter(({ atMs }) => atMs >= bootMs).slice(-1);
  if (!evidence.some(Boolean) && events.length === 0) return [];
  return [{ evidence, events }];
}

/** Describes the message that a server was handling at this instant, and its reply. */
export function describeHandling(run: LogRun, node: NodeId, atMs: number): Evidence | undefined {
  const at = messageAt(run, node, atMs);
  if (at === undefined) return undefined;
  const handling = describeMessage(at);
  const reply = factsOf(run, 'replied').findLast(({ received }) => received === at);
  if (reply === undefined) return { at, sentence: handling };
  return { at, sentence: say('with its reply', { handling, reply: quote(reply.value) }) };
}

/** Shows the snapshot that ends just before the index of the violation, where off-by-one mistakes are common. */
function describeSnapshot(run: LogRun, node: NodeId): Evidence | undefined {
  const index = run.violation.phrase?.values['index'];
  const snapshots = [...observationsOf(run, 'compacted'), ...observationsOf(run, 'restored')];
  const at = snapshots.findLast((snapshot) => snapshot.node === node && snapshot.seen.index + 1 === index);
  if (at === undefined) return undefined;
  return { at, sentence: say(`snapshot/${at.seen.kind}`, { node, index: at.seen.index }) };
}

/** Shows the unfinished write of a server that the violation says was counted too early. */
function describeUnfinishedWrite(run: LogRun): Evidence | undefined {
  const culprits = culpritsOf(run);
  const at = factsOf(run, 'wrote').findLast((write) => culprits.includes(write.node) && isInFlight(write));
  if (at === undefined) return undefined;
  const keys = at.entries.slice(0, MAX_KEYS).map(([key]) => quote(key));
  return { at, sentence: say('still writing', { node: at.node, keys }) };
}

/** The violation's `culprit` is a clause. Returns its values, which include the servers that it names. */
function culpritsOf({ violation }: LogRun): unknown[] {
  const clause = violation.phrase?.values['culprit'];
  if (typeof clause !== 'object' || !('id' in clause)) return [];
  return Object.values(clause.values).flat();
}

function isInFlight({ durableMs, lostMs }: DiskWriteFact): boolean {
  return durableMs === undefined && lostMs === undefined;
}
