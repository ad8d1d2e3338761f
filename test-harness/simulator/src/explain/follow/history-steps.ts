/* Collects the steps of a history from the record: operations on a file, writes to a disk, and a value's arrivals. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type {
  Fact,
  ObservationFact,
  Origin,
  ReceivedFact,
  ReturnedFact,
  DeviceCallFact,
  DiskWriteFact,
} from '../../trace/record.ts';
import { methodOf } from '../calls.ts';
import { describeKeyChange, movesOf } from '../copies.ts';
import { factsOf, type Facts } from '../facts.ts';
import { contains, fieldsOf } from '../values.ts';
import { describeBatch, describeUse } from './step.ts';
import { say } from './words.ts';

/** If a history is too long, the steps with the lowest rank stay. */
export const RANK = { damage: 0, change: 1, read: 2, message: 3 };

/** Something that happened to a file or a value. */
export interface Step {
  readonly fact: Fact<unknown> & Origin;
  readonly what: Sentence;
  readonly rank: number;
  /** Steps of one node, line and request share a row if this is equal. */
  readonly kind: string;
}

/** A lab whose files aren't a device reports each operation on one as an observation with these fields. */
interface FileUse {
  readonly path: string;
  /** The file's new name. */
  readonly to?: string | undefined;
  readonly isRead?: boolean;
  /** What the node did, without a subject: `creates mr-0-1`. */
  readonly text: Sentence;
}

/** Returns the operations on a file in order, including those under the names that it had before. */
export function fileSteps({ facts }: Facts, path: string): Step[] {
  const names = new Set([path]);
  const steps: Step[] = [];
  for (const fact of facts.toReversed()) {
    if (fact.kind !== 'used' && fact.kind !== 'seen') continue;
    const paths = fact.kind === 'used' ? pathsInCall(fact) : pathsInObservation(fact);
    if (!paths.some((name) => names.has(name))) continue;
    const step = fact.kind === 'used' ? stepOfCall(fact) : stepOfObservation(fact);
    steps.push(step);
    // A change of two paths is a rename, so the file's history goes on under the other name.
    if (step.rank === RANK.change) for (const name of paths) names.add(name);
  }
  return steps.reverse();
}

function pathsInCall({ args }: DeviceCallFact): string[] {
  const values = fieldsOf(args).map(([, value]) => value);
  return values.filter((value) => typeof value === 'string');
}

function stepOfCall(fact: DeviceCallFact): Step {
  const kind = [fact.name, pathsInCall(fact), fact.error].join();
  return { fact, what: describeUse(fact), rank: rankOfCall(fact), kind };
}

function rankOfCall({ error, result }: DeviceCallFact): number {
  if (error !== undefined) return RANK.damage;
  // Only reads have a result.
  return result === undefined ? RANK.change : RANK.read;
}

function fileUseIn({ seen }: ObservationFact<unknown>): Partial<FileUse> {
  return seen || {};
}

function pathsInObservation(fact: ObservationFact<unknown>): string[] {
  const { path, to, text } = fileUseIn(fact);
  if (text === undefined) return [];
  return [path ?? [], to ?? []].flat();
}

function stepOfObservation(fact: ObservationFact<unknown>): Step {
  const { text, isRead } = fileUseIn(fact);
  const what = say('noted', { node: fact.node, what: text ?? '' });
  return { fact, what, rank: isRead === true ? RANK.read : RANK.change, kind: String(what) };
}

/** Returns the writes of a key, or the writes that stored, dropped or failed to store a value. */
export function diskSteps(run: Facts, text: string, name: string | Sentence): Step[] {
  const batches = factsOf(run, 'wrote').filter((write) => isShownWhole(write, text));
  const steps: Step[] = batches.map((fact) => {
    const rank = fact.lostMs === undefined ? RANK.change : RANK.damage;
    return { fact, what: describeBatch(fact), rank, kind: String(fact.event) };
  });

  const moves = movesOf(run, text).filter(({ write }) => !batches.includes(write));
  const firstDrop = moves.find(({ isDrop }) => isDrop);
  for (const move of moves) {
    let rank = move.isDrop ? RANK.change : RANK.read;
    // Later drops tend to copy the first one.
    if (move === firstDrop) rank = RANK.damage;
    steps.push({ fact: move.write, what: describeKeyChange(move, name), rank, kind: String(move.event) });
  }
  return steps;
}

/** True for a write of the key `text`, and for a write with that text that a crash discarded. Neither is a move. */
function isShownWhole({ entries, lostMs }: DiskWriteFact, text: string): boolean {
  if (lostMs !== undefined) return contains(entries, text);
  return entries.some(([key]) => key === text);
}

/** Returns the log entries that have a value, and the message that first brought it to each node. */
export function arrivals({ facts }: Facts, text: string, value: string | Sentence): Step[] {
  const appliedIndexes = new Set<number>();
  const reachedNodes = new Set<NodeId>();
  const steps: Step[] = [];
  for (const fact of facts) {
    if (fact.kind === 'applied') {
      const { node, index, command } = fact;
      if (appliedIndexes.has(index) || !contains(command, text)) continue;
      appliedIndexes.add(index);
      const what = say('applied', { node, value, index });
      steps.push({ fact, what, rank: RANK.change, kind: String(index) });
    } else if (fact.kind === 'received' || fact.kind === 'returned') {
      if (reachedNodes.has(fact.node) || !delivers(fact, text)) continue;
      reachedNodes.add(fact.node);
      steps.push({ fact, what: describeArrival(fact, value), rank: RANK.message, kind: fact.kind });
    }
  }
  return steps;
}

function delivers(arrival: ReceivedFact | ReturnedFact, text: string): boolean {
  if (arrival.kind === 'received') return contains(arrival.call.value, text);
  // The code never sees a reply that comes after its call has ended.
  return arrival.isInTime && contains(arrival.reply.value, text);
}

function describeArrival(arrival: ReceivedFact | ReturnedFact, value: string | Sentence): Sentence {
  const { node, call } = arrival;
  const method = methodOf(call);
  if (arrival.kind === 'received') return say('got request', { node, value, from: call.node, method });
  return say('got reply', { node, value, from: arrival.reply.node, method });
}
