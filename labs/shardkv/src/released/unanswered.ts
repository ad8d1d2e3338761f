/* Earlier releases exported these helpers. Reports now describe a pending operation from the record of the run. */
import { shardOf, type NodeId } from '@lockstep/api';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import { sentences, type Sentence } from '@lockstep/sentences';
import type { Needs } from '@lockstep/test-harness/services';
import { keysOf } from '@lockstep/test-harness/explain';

export { keysOf };

/** These keep their released ids, which have translations. */
const { say } = sentences('shardkv', {
  unanswered: '{why}. One of the pending operations is {operation} on {shards, }{before}',
  shard: 'shard {shard}',
  'last answer': '. The last answer for the same keys went to {client} at {at} ms: {answer}',
  'lock holder': [
    '. A key may still be locked by a transaction from {client}, which ended at {at} ms without writing that ',
    'key: {answer}. A transaction must also release its locks if it aborts or only reads.',
  ],
});

/** How many of an operation's keys a sentence lists. */
const MAX_KEYS = 4;

/** An operation that has returned. */
export interface Answer {
  readonly node: NodeId;
  readonly atMs: number;
  readonly text: string | Sentence;
  /** What the operation did to the key. `locked` means that a transaction aborted, or only read the key. */
  readonly effect?: 'wrote' | 'locked';
  /** True for a transaction that committed and had no writes. */
  readonly isReadOnly?: true;
}

/** Returns the {@link Answer.effect} of an operation on one of its keys. */
export function effectOn(
  key: string,
  input: TransactionsInput,
  output: TransactionsOutput,
): Pick<Answer, 'effect' | 'isReadOnly'> {
  if (input.op !== 'transact') return input.op === 'put' || input.op === 'append' ? { effect: 'wrote' } : {};
  const hasCommitted = typeof output === 'object' && 'hasCommitted' in output && output.hasCommitted;
  if (hasCommitted && input.writes.length === 0) return { effect: 'locked', isReadOnly: true };
  return { effect: hasCommitted && input.writes.some((write) => write.key === key) ? 'wrote' : 'locked' };
}

/**
 * Adds the latest pending operation to `why`, with the last answer for its keys, and the transaction that may have left
 * one of them locked.
 *
 * @deprecated Pass `why` itself to the cluster's wait. The lab's `explainers` then describe the pending operations.
 */
export function unanswered(
  why: Sentence,
  open: readonly TransactionsInput[],
  answersFor: (key: string) => readonly Answer[] = () => [],
): Sentence {
  const pending = open.at(-1);
  if (pending === undefined) return why;
  const keys = keysOf(pending);
  const byKey = keys.map((key) => answersFor(key));
  // A later write proves that the key's lock is free.
  const lastEffects = byKey.flatMap((answers) =>
    latest(answers.filter(({ effect }) => effect !== undefined)),
  );
  const holders = latest(lastEffects.filter(({ effect }) => effect === 'locked'));
  const others = latest(byKey.flat()).filter(({ atMs }) => atMs !== holders[0]?.atMs);
  return say('unanswered', {
    why,
    operation: `${pending.op}(${keys.slice(0, MAX_KEYS).join(' ')}${keys.length > MAX_KEYS ? ' …' : ''})`,
    shards: [...new Set(keys.map(shardOf))].toSorted((a, b) => a - b).map((shard) => say('shard', { shard })),
    before: [...describe('last answer', others), ...describe('lock holder', holders)],
  });
}

function latest(answers: readonly Answer[]): Answer[] {
  return answers.toSorted((a, b) => b.atMs - a.atMs).slice(0, 1);
}

function describe(id: 'last answer' | 'lock holder', answers: readonly Answer[]): Sentence[] {
  return answers.map(({ node, atMs, text }) => say(id, { client: node, at: atMs.toFixed(1), answer: text }));
}

/** Returns the first key of the latest unanswered operation. */
export function needsOf(
  open: readonly TransactionsInput[],
  _answersFor: (key: string) => readonly Answer[],
): Needs {
  return { key: open.slice(-1).flatMap(keysOf)[0] };
}
