import { shardOf } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import type { TransactionsInput, TransactionsOutput } from '@lockstep/linearizability';
import type { Sentence } from '@lockstep/sentences';
import type { Needs } from '@lockstep/test-harness/services';
import { say } from './words.ts';

/** How many of an operation's keys a message names. */
const MAX_KEYS = 8;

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

/** Returns the keys that an operation reads or writes. */
export function keysOf(input: TransactionsInput): string[] {
  return input.op === 'transact'
    ? [...new Set([...input.reads, ...input.writes.map(({ key }) => key)])]
    : [input.key];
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

/** Returns the latest transaction that locked a key without writing it. A later write proves that the lock is free. */
function unreleased(answers: readonly Answer[]): Answer[] {
  const [latest] = answers.filter(({ effect }) => effect !== undefined).sort((a, b) => b.atMs - a.atMs);
  return latest?.effect === 'locked' ? [latest] : [];
}

/**
 * Adds an unanswered operation and its shards to `why`. We pick the latest unanswered operation, because a script's
 * first requests are often expected to block. The sentence also names the last answered operation on those keys, and
 * the last transaction that locked but didn't write them. Either one may have left a lock behind.
 *
 * @param answersFor returns the last answers for a key, one for each client and each kind of effect.
 */
export function unanswered(
  why: Sentence,
  open: readonly TransactionsInput[],
  answersFor: (key: string) => readonly Answer[] = () => [],
): Sentence {
  const last = open.at(-1);
  if (last === undefined) return why;
  const keys = keysOf(last);
  const shards = [...new Set(keys.map(shardOf))].toSorted((a, b) => a - b);
  const [answer] = keys.flatMap(answersFor).sort((a, b) => b.atMs - a.atMs);
  const [holder] = keys.flatMap((key) => unreleased(answersFor(key))).sort((a, b) => b.atMs - a.atMs);
  // Each call of `answersFor` creates new objects.
  const isHolder = answer?.node === holder?.node && answer?.atMs === holder?.atMs;
  const describe = (
    id: 'last answer' | 'lock holder' | 'reading lock holder',
    { node, atMs, text }: Answer,
  ): Sentence => say(id, { client: node, at: atMs.toFixed(1), answer: text });
  return say('unanswered', {
    why,
    operation: `${last.op}(${keys.slice(0, MAX_KEYS).join(' ')}${keys.length > MAX_KEYS ? ' …' : ''})`,
    shards: shards.length > 1 ? [say('shards', { shards })] : shards.map((shard) => say('shard', { shard })),
    before: [
      ...(answer === undefined || isHolder ? [] : [describe('last answer', answer)]),
      ...(holder === undefined
        ? []
        : [
            describe(holder.isReadOnly ? 'reading lock holder' : 'lock holder', holder),
            say('missed decision', {}),
          ]),
    ],
  });
}

/** Returns the unanswered operation's first key, and a token stored under its keys that a report can trace. */
export function needsOf(
  open: readonly TransactionsInput[],
  answersFor: (key: string) => readonly Answer[],
): Needs {
  const keys = open.slice(-1).flatMap(keysOf);
  const answers = keys.flatMap(answersFor);
  const text = answers
    .map((one) => /<\w+>/.exec(String(one.text))?.[0])
    .findLast((token) => token !== undefined);
  // `unanswered` already gives advice if a lock may have been left behind.
  if (keys.some((key) => unreleased(answersFor(key)).length > 0)) return { key: keys[0], text };
  const hasTransactions = open.some(({ op }) => op === 'transact');
  return { key: keys[0], text, ifRejected: say(hasTransactions ? 'no time to vote' : 'not arrived', {}) };
}
