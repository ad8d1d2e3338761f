import { shardOf } from '@lockstep/api';
import type { Sentence, TransactionsInput } from '@lockstep/linearizability';
import { say } from './words.ts';

/**
 * Extends `why` with an operation that got no answer, and its shards. It names the latest one, because a script first
 * sends the requests that it expects to block.
 */
export function unanswered(why: Sentence, open: readonly TransactionsInput[]): Sentence {
  const last = open.at(-1);
  if (last === undefined) return why;
  const keys = last.op === 'transact' ? [...last.reads, ...last.writes.map(({ key }) => key)] : [last.key];
  const shards = [...new Set(keys.map(shardOf))].toSorted((a, b) => a - b);
  return say('unanswered', {
    why,
    operation: `${last.op}(${[...new Set(keys)].join(' ')})`,
    shards: shards.map((shard) => say('shard', { shard })),
  });
}
