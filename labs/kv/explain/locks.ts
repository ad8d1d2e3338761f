/*
 * Explains a lock that is built on the store. For example, a client's putIf takes effect but throws `OutcomeUnknown`.
 * The client assumes that it failed, and then waits forever for a lock that it holds itself.
 */
import {
  hasString,
  keysOf,
  leadOf,
  nameOf,
  noteAt,
  observationsOf,
  quote,
} from '@lockstep/test-harness/explain';
import type {
  Evidence,
  FailedRun,
  Finding,
  ObservationFact,
  Operation,
  Stall,
  Stamp,
  StoreRun,
} from '@lockstep/test-harness/explain';
import type { Sentence } from '@lockstep/test-harness/suite';
import type { KvObservation, LockChanged } from '../src/seen.ts';
import { say } from './words.ts';

/** Enough steps for an acquire, a wrong release and another acquire. */
const LISTED = 7;

/** One event in the history of a lock. */
interface Step {
  readonly at: Stamp;
  readonly sentence: Sentence;
}

/** Lists the last steps of a lock that has two holders, or that no client can get. */
export function explainLock({ operations }: StoreRun, run: FailedRun<KvObservation>): Finding[] {
  const { facts, violation } = run;
  // A test may use several locks. Take the lock that a waiting client last read, or else the last one that changed.
  const allChanges = facts.filter(
    (fact): fact is ObservationFact<LockChanged> => fact.kind === 'seen' && 'lock' in fact.seen,
  );
  const poll = violation.kind === 'liveness' ? operations.findLast(isAnsweredGet) : undefined;
  const lock = poll === undefined ? allChanges.at(-1)?.seen.lock : keysOf(poll.input)[0];
  const unknownOutcomes = observationsOf({ facts }, 'doubted').filter(({ seen }) => seen.key === lock);
  if (allChanges.length === 0 && unknownOutcomes.length === 0) return [];

  const changes = allChanges.filter(({ seen }) => seen.lock === lock);
  const writes = operations.filter(
    (operation) => writesTo(lock, operation) && matters(operation, changes, poll),
  );
  // Any waiting client may get an unknown outcome. Show only those of the last few clients that held or wrote the lock.
  const lastHolders = changes.slice(-3).map(({ node }) => node);
  const lastWriters = writes.slice(-2).map(({ called }) => called.node);
  const involved = new Set([...lastHolders, ...lastWriters]);
  const events = [...changes, ...unknownOutcomes.filter(({ node }) => involved.has(node))];

  const steps: Step[] = [];
  for (const write of writes) {
    if (write.returned !== undefined) steps.push({ at: write.returned, sentence: describeWrite(write) });
  }
  for (const at of events) steps.push({ at, sentence: say(at.seen.kind, { node: at.node }) });
  if (steps.length === 0) return [];
  steps.sort((a, b) => a.at.event - b.at.event);
  const rows = steps.slice(-LISTED).map(({ at, sentence }) => noteAt(at, sentence));
  const node = poll?.called.node ?? '';
  const isAwaited = leadOf<Stall>(run, 'stall')?.waiting?.includes(node) === true;
  const summary = isAwaited ? say('stuck at a lock', { node, lock: quote(lock) }) : undefined;
  return [{ summary, evidence: [...rows, poll && describePoll(poll)] }];
}

function isAnsweredGet({ input, output }: Operation): boolean {
  return input.op === 'get' && output !== undefined;
}

/** True for a finished write of a lock's key, or of a key below it. */
function writesTo(lock: string | undefined, { input, returned }: Operation): boolean {
  if (input.op === 'get' || returned === undefined) return false;
  return keysOf(input).some((key) => key === lock || key.startsWith(`${lock}/`));
}

/**
 * Most rejected writes are those of clients that go on waiting. A rejection matters only if its client then acquired
 * or released the lock, or if the store holds the rejected value.
 */
function matters(write: Operation, changes: readonly Stamp[], poll: Operation | undefined): boolean {
  const { input, output, returned } = write;
  if (output !== false) return true;
  const changedLock = changes.some(({ node, atMs }) => node === returned?.node && atMs === returned.atMs);
  const isStored = 'value' in input && hasString(poll?.output, input.value);
  return changedLock || isStored;
}

function describeWrite(write: Operation): Sentence {
  const { output } = write;
  const operation = nameOf(write);
  if (typeof output === 'number') return say('made', { operation, version: output });
  return say(output === false ? 'was rejected' : 'had no outcome', { operation });
}

function describePoll(poll: Operation): Evidence | undefined {
  const sentence = say('last poll', { operation: nameOf(poll), read: quote(poll.output) });
  return poll.returned && noteAt(poll.returned, sentence);
}
