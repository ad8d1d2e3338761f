/** A graded part of the lab. */
export type PartId = 'A' | 'B' | 'C' | 'D' | 'E';

/**
 * The parts whose general tests demand each design rule. No part demands a rule that the handout introduces later.
 *
 * Some rules are missing here, because a design that breaks one would fail every general test for the same reason.
 * Only these tests demand them:
 *
 * - `B/independent-operations` and `E/independent-transactions`: a clerk's operations don't wait for each other.
 * - `C/later-moves`: a stalled outgoing shard doesn't hold up later configurations.
 * - `E/no-controller`: transactions work without the controller.
 *
 * General tests still set up these situations for the judges. They require the answers only once the fault has ended.
 */
const DEMANDED_IN = {
  'deletes old data': ['C', 'D', 'E'],
  'stays quiet while a group is down': ['C', 'D', 'E'],
  'serves unmoved shards promptly': ['C', 'D', 'E'],
  'avoids isolated servers': ['D', 'E'],
  'serves without the controller': ['D'],
} satisfies Record<string, readonly PartId[]>;

/** A design rule that only some parts demand. */
export type Rule = keyof typeof DEMANDED_IN;

/** True if the general tests of this part fail a design that breaks the rule. */
export function demands(part: PartId, rule: Rule): boolean {
  return DEMANDED_IN[rule].some((one) => one === part);
}
