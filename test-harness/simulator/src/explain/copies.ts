/*
 * Follows the copies of one value across messages and disks. If an acknowledged write is gone, this finds the write
 * that overwrote its last copy.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import { cut } from '../trace/bounded.ts';
import {
  OMITTED,
  type ReceivedFact,
  type ReturnedFact,
  type Stamp,
  type DiskWriteFact,
} from '../trace/record.ts';
import { factsOf, listNodes, type Facts } from './facts.ts';
import { asSentence, describeBatch, stepOf } from './follow/step.ts';
import { FOLLOW } from './follow/words.ts';
import { MAX_KEY } from './shares.ts';
import { fingerprint } from './store/data.ts';
import { contains, quoteBriefly } from './values.ts';
import { say } from './words.ts';

/** A write that put the first copy of a value on a disk, or dropped the last one. */
export interface Move extends Stamp {
  readonly write: DiskWriteFact;
  readonly isDrop: boolean;
  readonly key: string;
}

/**
 * Follows a value across the disks. Writes count from their submission, unless a crash discarded them. An empty result
 * proves nothing: the code may use an encoding of its own, or the record may have omitted some writes.
 *
 * @param text occurs in every copy of the value, and nowhere else.
 */
export function movesOf(run: Facts, text: string): Move[] {
  const keysByNode = new Map<NodeId, Set<string>>();
  const moves: Move[] = [];
  for (const write of factsOf(run, 'wrote')) {
    const { node, atMs, event, entries, lostMs } = write;
    if (lostMs !== undefined) continue;
    const keys = keysByNode.getOrInsertComputed(node, () => new Set());
    const [keyBefore] = keys;
    for (const [key, value] of entries) {
      // An omitted value may or may not have the text, so any answer could be wrong.
      if (value === OMITTED) return [];
      if (value !== undefined && contains([key, value], text)) keys.add(key);
      else keys.delete(key);
    }
    const [keyAfter] = keys;
    if (keyBefore === undefined && keyAfter !== undefined)
      moves.push({ node, atMs, event, write, isDrop: false, key: keyAfter });
    if (keyBefore !== undefined && keyAfter === undefined)
      moves.push({ node, atMs, event, write, isDrop: true, key: keyBefore });
  }
  return moves;
}

/** Returns the nodes that have the value after the moves up to `atMs`. */
export function holdersAt(moves: readonly Move[], atMs = Infinity): NodeId[] {
  const holders = new Set<NodeId>();
  for (const { node, isDrop } of moves.filter((move) => move.atMs <= atMs)) {
    if (isDrop) holders.delete(node);
    else holders.add(node);
  }
  return listNodes([...holders]);
}

/** Returns the requests and replies that brought a value to a node's code, in order. */
export function deliveriesOf({ facts }: Facts, text: string, node: NodeId): (ReceivedFact | ReturnedFact)[] {
  // A storm repeats a few large messages, which share their copies.
  const hasText = new Map<unknown, boolean>();
  const carries = ({ value }: { readonly value: unknown }): boolean =>
    hasText.getOrInsertComputed(value, () => contains(value, text));
  return facts.filter((fact): fact is ReceivedFact | ReturnedFact => {
    if (fact.node !== node) return false;
    if (fact.kind === 'received') return carries(fact.call);
    return fact.kind === 'returned' && fact.isInTime && carries(fact.reply);
  });
}

/** Describes a move as a clause. `value` is the value's name. */
export function describeKeyChange({ node, write, key, isDrop }: Move, value: string | Sentence): Sentence {
  const [, content] = write.entries.find(([name]) => name === key) ?? [];
  const values = { node, value, key: cut(key, MAX_KEY), content: quoteBriefly(content) };
  if (!isDrop) return FOLLOW.say('stored', values);
  return FOLLOW.say(content === undefined ? 'deleted' : 'overwrote', values);
}

/** Describes a move, with the request that the node was working on. */
export function describeMove(move: Move, value: string | Sentence): Sentence {
  return stepOf({ facts: [] }, move.write, describeKeyChange(move, value)).sentence;
}

/** Says which disks have a value in the end. */
export function describeHolders(moves: readonly Move[], value: string): Sentence {
  const nodes = holdersAt(moves);
  return say(nodes.length === 0 ? 'on no disk' : 'on disks', { value, nodes });
}

/** True if a crash discarded a write whose values were durable already. That loss explains nothing. */
export function isHarmlessLoss(run: Facts, { node, entries, lostMs }: DiskWriteFact): boolean {
  if (lostMs === undefined) return false;
  const durable = factsOf(run, 'wrote')
    .filter((write) => write.node === node && (write.durableMs ?? Infinity) <= lostMs)
    .toSorted((a, b) => (a.durableMs ?? 0) - (b.durableMs ?? 0));
  const disk = new Map(durable.flatMap((write) => write.entries));
  return entries.every(
    ([key, value]) => value !== OMITTED && fingerprint(value) === fingerprint(disk.get(key)),
  );
}

/** Describes a write by its keys, and says whether a crash discarded it. */
export function describeWrite(write: DiskWriteFact): Sentence {
  return asSentence(describeBatch(write));
}
