/*
 * Explains the failures of a sharded store. A log in Go is out of our sight, so we go by the RPCs. If a get misses a
 * value, for example, we show who has owned the key's shard, and the calls that moved it between them.
 */
import { explainAnomaly, findAnomaly, leadOf, namedOperations } from '@lockstep/test-harness/explain';
import { keysOf, namedIn, outcomesOf, StoreRun } from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Operation } from '@lockstep/test-harness/explain';
import type { AwaitedCall } from '../src/cluster.ts';
import { groupOf, serversOf } from '../src/names.ts';
import type { ReshardObservation } from '../src/seen.ts';
import { isAbout } from '../src/words.ts';
import { arrivalsOf, describeArrival } from './arrivals.ts';
import { isClerk, MAX_LISTED_CALLS, replyMatches } from './calls.ts';
import { recordedControllers } from './controllers.ts';
import type { Design } from './design.ts';
import { explainShard } from './shard.ts';
import { explainUnknownOutcome } from './store-calls.ts';

/** The report lists the waits of this last part of the run, in ms. */
const RECENT_MS = 5000;

/** Explains a failure in TypeScript, where the record has the results of all queries. */
export function* explainReshard(failed: FailedRun<ReshardObservation>): Iterable<Finding> {
  const nodes = new Set(failed.facts.map(({ node }) => node));
  yield* explainShards(failed, [...nodes], recordedControllers(failed));
  yield* explainUnknownOutcome(failed);
  yield* explainKeptData(failed);
}

/** If a group has kept a shard that moved away, shows the last requests that it got from anyone but a clerk. */
function explainKeptData(failed: FailedRun): Finding[] {
  const gid = namedIn(failed.violation, 'gid');
  if (!isAbout(failed.violation, 'snapshot size') || typeof gid !== 'number') return [];
  const store = new StoreRun(failed, [serversOf(gid)]);
  const requests = store.calls.filter(({ node, to }) => !isClerk(node) && groupOf(to) === gid);
  const arrivals = arrivalsOf(store, requests).slice(-MAX_LISTED_CALLS);
  return [{ evidence: arrivals.toReversed().map((arrival) => describeArrival(arrival)) }];
}

/** Explains a wrong result, a wrong configuration, or a call that doesn't return. */
export function* explainShards(
  failed: FailedRun,
  nodes: readonly string[],
  design: Design,
): Iterable<Finding> {
  const { kind, node } = failed.violation;
  if (kind !== 'safety' && kind !== 'liveness') return;
  const gids = new Set(nodes.flatMap((one) => groupOf(one) ?? []));
  const groups = [...gids].map(serversOf);
  const store = new StoreRun(failed, groups);
  if (isAbout(failed.violation, 'configurations')) {
    yield design.explainConfiguration(store);
    return;
  }

  const anomaly = findAnomaly(store);
  const operation = anomaly?.operation ?? failedOperation(store);
  if (anomaly !== undefined) yield* explainAnomaly(store, anomaly);
  if (kind === 'liveness' && node !== undefined) {
    yield* explainWait(store, node, operation);
    // Without a clerk's operation, the test was waiting for the controller.
    if (operation === undefined) yield design.explainConfiguration(store);
  }
  if (operation !== undefined) yield* explainShard(store, design, operation);
}

/** Returns the operation that the test was waiting for, or else the last one that the violation names. */
function failedOperation(store: StoreRun): Operation | undefined {
  const awaited = leadOf<AwaitedCall>(store.run, 'awaited');
  if (awaited === undefined) return namedOperations(store).at(-1);
  const begun = store.operations.filter(
    ({ called }) => called.node === awaited.node && called.atMs >= awaited.atMs,
  );
  // A machine may begin operations on several keys at the same instant.
  const text = String(namedIn(store.run.violation, 'operation'));
  return (
    begun.find(({ input }) => keysOf(input).some((key) => text.includes(JSON.stringify(key)))) ?? begun[0]
  );
}

/** Shows the answers that a waiting clerk or controller kept getting. */
function* explainWait(store: StoreRun, node: string, operation: Operation | undefined): Iterable<Finding> {
  let calls = operation === undefined ? [] : store.callsOf(operation);
  if (calls.length === 0) calls = store.calls.filter((call) => call.node === node);
  const sinceMs = Math.max(0, store.run.endMs - RECENT_MS);
  // The last call counts however old it is, because the caller may still be blocked in it.
  const recent = calls.filter((call) => call.atMs > sinceMs || call === calls.at(-1));
  yield { evidence: outcomesOf(store.run, store.toLeaders(recent)) };
  // If the clerk keeps being turned away, the servers' waits may say why.
  const isTurnedAway = recent.some((call) => replyMatches(call, /wrong.?group/i));
  if (isTurnedAway) yield { stall: { kind: 'stall', sinceMs } };
}
