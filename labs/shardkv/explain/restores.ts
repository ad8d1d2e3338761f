/* Follows a wrong value back to a server whose state came from a snapshot. */
import { describeRestore, explainDivergence, noteAt, restoresOf } from '@lockstep/test-harness/explain';
import type { Anomaly, Finding, Stamp } from '@lockstep/test-harness/explain';
import type { ShardRun } from './configurations.ts';
import { isAboutShard } from './shard-log.ts';

/** Shows the snapshots that replaced the state of the server with a stale result, or of its shard's senders. */
export function explainRestores(store: ShardRun, { key, operation, missed }: Anomaly): Finding[] {
  const answer = store.answerAt(operation.returned);
  const reader = store.groupWith(answer?.node);
  if (answer === undefined || reader === undefined || missed === undefined) return [];
  const messages = [...store.calls, ...store.replies.map((reply) => ({ ...reply, to: reply.call.node }))];
  const transfers = messages.filter(
    ({ node, to, atMs, value }) =>
      atMs > missed.called.atMs &&
      atMs <= answer.atMs &&
      reader.servers.includes(to) &&
      (store.groupWith(node) ?? reader) !== reader &&
      isAboutShard(value, key),
  );
  const sources = new Map([...transfers, answer].map((one) => [one.node, one]));
  const restores = [...sources.values()].flatMap(
    (source) => restoresOf(store, source).findLast((one) => wasRunning(store, one)) ?? [],
  );
  const evidence = restores.slice(-2).map((at) => noteAt(at, describeRestore(store, at)));
  const nodes = restores.map(({ node }) => node);
  return restores.length === 0 ? [] : [{ evidence }, ...explainDivergence(store, answer.atMs, nodes)];
}

function wasRunning(store: ShardRun, at: Stamp): boolean {
  return store.sinceBoot(at).some(({ kind }) => kind === 'received');
}
