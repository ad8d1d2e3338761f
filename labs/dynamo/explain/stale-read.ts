/*
 * Shows the two quorums behind a read that misses a write which had just been confirmed (Dynamo §4.5).
 *
 * For example, n1 confirms a write after a reply from n2, and n4 answers a read after a reply from n3. These quorums
 * don't overlap, so one of them counted a server that isn't an owner. If they do overlap, the read ignored a reply.
 */
import type { NodeId } from '@lockstep/api';
import {
  contains,
  factsOf,
  hasString,
  leadOf,
  listNodes,
  noteAt,
  observationsOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, ReturnedFact, Stamp } from '@lockstep/test-harness/explain';
import { RECENT_MS } from '../judges/convergence.ts';
import type { DynamoObservation } from '../src/seen.ts';
import type { Lost } from './leads.ts';
import { say } from './words.ts';

/** Names the servers that confirmed a write, and those that answered the read which missed it. */
export function staleRead(run: FailedRun<DynamoObservation>): Finding[] {
  const lead = leadOf<Lost>(run, 'lost');
  if (lead?.confirmed === undefined) return [];
  const { key, text: value, confirmed, missingOn = run.violation.node } = lead;
  // Without all messages, we might leave out a server that did reply.
  if (confirmed.quorum === 1 || factsOf(run, 'gap').length > 0) return [];

  const confirmation = observationsOf(run, 'written').find(({ atMs }) => atMs === confirmed.atMs);
  const read = observationsOf(run, 'read').findLast(
    ({ node, seen }) => node === missingOn && seen.key === key,
  );
  if (confirmation === undefined || read === undefined) return [];
  // Later on, every owner should have the write, whichever quorum confirmed it.
  if (read.atMs < confirmation.atMs || read.atMs - confirmation.atMs >= RECENT_MS) return [];

  const toWrite = repliesBefore(run, confirmation).filter(({ call }) => contains(call.value, value));
  const toRead = repliesBefore(run, read).filter(
    ({ call }) => call.atMs >= confirmation.atMs && hasString(call.value, key),
  );
  return [{ evidence: [describeWrite(confirmation, value, toWrite), describeRead(read, key, toRead)] }];
}

/** Returns the replies that a server's code had got by the time of one of its steps. */
function repliesBefore(run: FailedRun, step: Stamp): ReturnedFact[] {
  return factsOf(run, 'returned').filter(
    ({ node, atMs, isInTime }) => node === step.node && isInTime && atMs <= step.atMs,
  );
}

function sendersOf(replies: readonly ReturnedFact[]): NodeId[] {
  return listNodes(replies.map(({ call }) => call.to));
}

function describeWrite(step: Stamp, value: string, replies: readonly ReturnedFact[]): Evidence {
  const values = { node: step.node, value, nodes: sendersOf(replies) };
  return noteAt(step, say(replies.length > 0 ? 'quorum/write' : 'quorum/write alone', values));
}

function describeRead(step: Stamp, key: string, replies: readonly ReturnedFact[]): Evidence {
  const values = { node: step.node, key, nodes: sendersOf(replies) };
  return noteAt(step, say(replies.length > 0 ? 'quorum/read' : 'quorum/read alone', values));
}
