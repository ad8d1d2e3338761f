/* Explains MIT's design up to 2024. A replicated service keeps the configurations, and groups move the shards. */
import type { Config } from '@lockstep/lab-reshard/config';
import { contentsOf, lastOfEach, listCalls, reachedLeader } from '@lockstep/lab-reshard/explain/calls';
import type { Design } from '@lockstep/lab-reshard/explain/design';
import { groupOf } from '@lockstep/lab-reshard/names';
import type { Finding, SentFact } from '@lockstep/test-harness/explain';
import { shardByLetter } from '../names.ts';

/** How many groups' last calls a report lists. */
const MAX_GROUPS = 3;

/** Returns what the explanations need to know about that design. */
export function movedByGroups(configs: readonly Config[]): Design {
  return {
    configs,
    shardOf: shardByLetter,
    explainConfiguration: ({ calls }) => listCalls([...copiesOfLastChange(calls), ...lastQueries(calls)]),
    explainUnfinished: (_, { calls, untilMs }) => (untilMs === Infinity ? [lastCallOfEachGroup(calls)] : []),
  };
}

/** Two copies of a change show that it may have been applied twice. */
function copiesOfLastChange(calls: readonly SentFact[]): SentFact[] {
  const changes = calls.filter((call) => /Join|Leave|Move/.test(call.method) && reachedLeader(call));
  const lastChange = contentsOf(changes.at(-1)?.value);
  return changes.filter(({ value }) => contentsOf(value) === lastChange).slice(-2);
}

/** The answers of two servers show whether they have computed different configurations. */
function lastQueries(calls: readonly SentFact[]): SentFact[] {
  const queries = calls.filter(({ method, reply }) => method === 'Query' && reply !== undefined);
  return lastOfEach(queries.filter(reachedLeader), ({ to }) => to).slice(-2);
}

/** If a group is stuck, its last call shows what it's waiting for. */
function lastCallOfEachGroup(calls: readonly SentFact[]): Finding {
  const fromGroups = calls.filter((call) => groupOf(call.node) !== undefined && reachedLeader(call));
  const lastCalls = lastOfEach(fromGroups, ({ node }) => String(groupOf(node)));
  return listCalls(lastCalls.slice(-MAX_GROUPS));
}
