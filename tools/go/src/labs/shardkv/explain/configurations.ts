/* Shows how the latest configuration came about, as when two controllers both wrote the next one. */
import type { Finding, Sent, StoreRun } from '@lockstep/test-harness/explain';
import { CONFIGURATIONS, groupOf } from '../names.ts';
import type { ShardRun } from '../run.ts';
import { contentsOf, lastOfEach, listCalls, MOST_CALLS, reachedLeader } from './calls.ts';

/** Lists the calls that changed the configuration last. */
export function explainConfiguration({ calls }: StoreRun, run: ShardRun, untilMs = Infinity): Finding {
  if (run.year.hasVersions) return listCalls(lastPuts(calls, untilMs));
  return listCalls([...copiesOfLastChange(calls), ...lastQueries(calls)]);
}

/** From 2025 on, controllers store the configurations in a kvsrv. */
function lastPuts(calls: readonly Sent[], untilMs: number): Sent[] {
  const puts = calls.filter(({ to, method }) => groupOf(to) === CONFIGURATIONS && method === 'Put');
  const answered = puts.filter(({ reply, atMs }) => reply !== undefined && atMs < untilMs);
  return answered.slice(-MOST_CALLS);
}

/** Up to 2024, a replicated service keeps them. Two copies of a change show that it may have been applied twice. */
function copiesOfLastChange(calls: readonly Sent[]): Sent[] {
  const changes = calls.filter((call) => /Join|Leave|Move/.test(call.method) && reachedLeader(call));
  const lastChange = contentsOf(changes.at(-1)?.value);
  return changes.filter(({ value }) => contentsOf(value) === lastChange).slice(-2);
}

/** The answers of two servers show whether they have computed different configurations. */
function lastQueries(calls: readonly Sent[]): Sent[] {
  const queries = calls.filter(({ method, reply }) => method === 'Query' && reply !== undefined);
  return lastOfEach(queries.filter(reachedLeader), ({ to }) => to).slice(-2);
}
