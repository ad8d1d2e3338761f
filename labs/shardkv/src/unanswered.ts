import { shardOf } from '@lockstep/api';
import type { NodeId } from '@lockstep/api';
import type { Sentence, TransactionsInput } from '@lockstep/linearizability';
import { say } from './words.ts';

/** An operation that has returned. */
export interface Answer {
  readonly node: NodeId;
  readonly atMs: number;
  readonly text: string | Sentence;
}

/** Returns the keys that an operation reads or writes. */
export function keysOf(input: TransactionsInput): string[] {
  return input.op === 'transact'
    ? [...new Set([...input.reads, ...input.writes.map(({ key }) => key)])]
    : [input.key];
}

/**
 * Extends `why` with an operation that got no answer, and its shards. It names the latest one, because a script first
 * sends the requests that it expects to block. It also names the last answer for the same keys, because that operation
 * may have left a lock behind.
 *
 * @param answersFor returns each client's last answer for a key.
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
  return say('unanswered', {
    why,
    operation: `${last.op}(${keys.join(' ')})`,
    shards: shards.map((shard) => say('shard', { shard })),
    before:
      answer === undefined
        ? ''
        : say('last answer', { client: answer.node, at: answer.atMs.toFixed(1), answer: answer.text }),
  });
}

/** Returns a token that is stored under the keys of the operation that {@link unanswered} names. */
export function neededValue(
  open: readonly TransactionsInput[],
  answersFor: (key: string) => readonly Answer[],
): string | undefined {
  const answers = open.slice(-1).flatMap(keysOf).flatMap(answersFor);
  return answers.map(({ text }) => /<\w+>/.exec(String(text))?.[0]).findLast((token) => token !== undefined);
}
