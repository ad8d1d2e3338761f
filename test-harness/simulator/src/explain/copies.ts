import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { FailedRun, Finding } from '../suite/explainer.ts';
import type { LostValue } from '../suite/verdict.ts';
import { formatMs } from '../text/index.ts';
import { cut, MAX_NAME } from '../trace/bounded.ts';
import { OMITTED, type Received, type Returned, type Stamp, type Wrote } from '../trace/record.ts';
import { describeMessage } from './calls.ts';
import { factsOf, leadOf, listNodes, type Facts } from './facts.ts';
import { paragraph } from './paragraph.ts';
import { contains, quote } from './values.ts';
import { say } from './words.ts';

/** A write that put the first copy of a value on a disk, or dropped the last one. */
export interface Move extends Stamp {
  readonly write: Wrote;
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
    const keys = keysByNode.get(node) ?? new Set<string>();
    keysByNode.set(node, keys);
    const [before] = keys;
    for (const [key, value] of entries) {
      if (value === OMITTED) return [];
      if (value !== undefined && contains([key, value], text)) keys.add(key);
      else keys.delete(key);
    }
    const [after] = keys;
    if ((before === undefined) !== (after === undefined))
      moves.push({ node, atMs, event, write, isDrop: after === undefined, key: after ?? before ?? '' });
  }
  return moves;
}

/** Returns the nodes that have the value after the moves up to `atMs`. */
export function holdersAt(moves: readonly Move[], atMs = Infinity): NodeId[] {
  const latest = new Map(moves.filter((move) => move.atMs <= atMs).map(({ node, isDrop }) => [node, isDrop]));
  return listNodes([...latest].flatMap(([node, isDrop]) => (isDrop ? [] : [node])));
}

/** Returns the requests and replies that brought a value to a node's code, in order. */
export function deliveriesOf({ facts }: Facts, text: string, node: NodeId): (Received | Returned)[] {
  // A storm repeats a few large messages, which share their copies.
  const known = new Map<unknown, boolean>();
  const carries = ({ value }: { readonly value: unknown }): boolean => {
    if (!known.has(value)) known.set(value, contains(value, text));
    return known.get(value) === true;
  };
  return facts.filter((fact): fact is Received | Returned => {
    if (fact.node !== node) return false;
    if (fact.kind === 'received') return carries(fact.call);
    return fact.kind === 'returned' && fact.isInTime && carries(fact.reply);
  });
}

/** Describes a move, with the message that the node was handling. `value` is the value's name. */
export function describeMove({ node, atMs, write, key, isDrop }: Move, value: string | Sentence): Sentence {
  const [, content] = write.entries.find(([name]) => name === key) ?? [];
  const values = { node, at: formatMs(atMs), value, key: cut(key, MAX_NAME), content: quote(content) };
  const what = say(isDrop ? (content === undefined ? 'deleted' : 'overwrote') : 'stored', values);
  return write.during === undefined
    ? what
    : say('sentences', { parts: [what, describeMessage(write.during)] });
}

/** Says which disks have a value in the end. */
export function describeHolders(moves: readonly Move[], value: string): Sentence {
  const nodes = holdersAt(moves);
  return say(nodes.length === 0 ? 'on no disk' : 'on disks', { value, nodes });
}

/** Describes a write by its keys, and says whether a crash discarded it. */
export function describeWrite({ node, atMs, entries, lostMs }: Wrote): Sentence {
  const [first = '', ...others] = entries.map(([key]) => cut(key, MAX_NAME));
  const what =
    entries.length > 3
      ? say('many keys', { count: entries.length, first, last: others.at(-1) ?? '' })
      : entries.map(([key, value]) => `"${cut(key, MAX_NAME)}" = ${quote(value)}`);
  const values = { node, at: formatMs(atMs), what };
  return lostMs === undefined
    ? say('wrote', values)
    : say('write lost', { ...values, lost: formatMs(lostMs) });
}

/** Follows the value of a {@link LostValue} lead: the first write that dropped it, and the disks that still have it. */
export function lostValue(run: FailedRun<unknown>): Finding[] {
  const lead = leadOf<LostValue>(run, 'lost');
  if (lead === undefined) return [];
  const { text, name: value = text } = lead;
  const moves = movesOf(run, text);
  const drop = moves.find(({ isDrop }) => isDrop);
  const lost = factsOf(run, 'wrote').findLast(
    (one) => one.lostMs !== undefined && contains(one.entries, text),
  );
  const crash = lost?.lostMs === undefined ? undefined : { node: lost.node, atMs: lost.lostMs };
  if (moves.length === 0) return paragraph([lost && describeWrite(lost)], [lost, crash]);
  return paragraph([drop && describeMove(drop, value), describeHolders(moves, value)], [drop]);
}
