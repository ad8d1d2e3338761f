/*
 * Follows a wrong value back to a server whose state came from a snapshot.
 *
 * For example, a follower installs a snapshot, but keeps its old copy of a shard. Later it becomes the leader, and
 * hands that copy to another group.
 */
import { describeRestore, explainDivergence, noteAt, restoresOf } from '@lockstep/test-harness/explain';
import type { Anomaly, Finding, Stamp } from '@lockstep/test-harness/explain';
import type { ShardRun } from './configurations.ts';
import { isAboutShard } from './shard-log.ts';

/** Shows the snapshots that replaced the state of the server with a stale result, or of its shard's senders. */
export function explainRestores(store: ShardRun, { key, operation, missed }: Anomaly): Finding[] {
  const answer = store.answerAt(operation.returned);
  const reader = store.groupWith(answer?.node);
  if (answer === undefined || reader === undefined || missed === undefined) return [];

  // The last message of each server that the stale value may have passed through.
  const sources = new Map<string, Stamp>();
  const replies = store.replies.map((reply) => ({ ...reply, to: reply.call.node }));
  for (const message of [...store.calls, ...replies]) {
    const { node, to, atMs, value } = message;
    if (atMs <= missed.called.atMs || atMs > answer.atMs) continue;
    const sender = store.groupWith(node);
    const isFromOtherGroup = sender !== undefined && sender !== reader;
    if (isFromOtherGroup && reader.servers.includes(to) && isAboutShard(value, key))
      sources.set(node, message);
  }
  sources.set(answer.node, answer);

  const restores = [...sources.values()].flatMap(
    (source) => restoresOf(store, source).findLast((restore) => wasRunning(store, restore)) ?? [],
  );
  if (restores.length === 0) return [];
  const evidence = restores.slice(-2).map((restore) => noteAt(restore, describeRestore(store, restore)));
  const nodes = restores.map(({ node }) => node);
  return [{ evidence }, ...explainDivergence(store, answer.atMs, nodes)];
}

/** A server that restores a snapshot while it boots has no old state that could survive. */
function wasRunning(store: ShardRun, restore: Stamp): boolean {
  return store.sinceBoot(restore).some(({ kind }) => kind === 'received');
}
