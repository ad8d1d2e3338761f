/*
 * Explains the failures of a sharded store in Go. Its applyCh is out of our sight, so we go by the RPCs. If a Get
 * misses a value, for example, we show who has owned the key's shard, and the calls that moved it between them.
 */
import {
  explainAnomaly,
  findAnomaly,
  hasString,
  leadOf,
  namedOperations,
  outcomesOf,
  StoreRun,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Operation, UnbegunFinder } from '@lockstep/test-harness/explain';
import { withoutSnapshots } from '../../run/unbegun.ts';
import { GO } from '../../run/words.ts';
import type { Awaited } from './cluster.ts';
import { isInShardGroup } from './explain/calls.ts';
import { explainConfiguration } from './explain/configurations.ts';
import { explainShard } from './explain/shard.ts';
import { groupOf, serversOf } from './names.ts';
import type { ShardRun } from './run.ts';
import { GO_SHARDS } from './words.ts';

/** The report lists the waits of this last part of the run, in ms. */
const RECENT_MS = 5000;

/** Explains a wrong result, a wrong configuration, or a call that doesn't return. */
export function* explainShards(failed: FailedRun, run: ShardRun): Iterable<Finding> {
  const { kind, node } = failed.violation;
  if (kind !== 'safety' && kind !== 'liveness') return;
  const gids = new Set([...run.started].flatMap((server) => groupOf(server) ?? []));
  const groups = [...gids].map(serversOf);
  const store = new StoreRun(failed, groups);
  if (GO_SHARDS.isAbout(failed.violation, 'configurations')) {
    yield explainConfiguration(store, run);
    return;
  }

  const anomaly = findAnomaly(store);
  const operation = anomaly?.operation ?? failedOperation(store);
  if (anomaly !== undefined) yield* explainAnomaly(store, anomaly);
  if (kind === 'liveness' && node !== undefined) {
    yield* explainWait(store, node, operation);
    // Without a clerk's operation, the test was waiting for the controller.
    if (operation === undefined) yield explainConfiguration(store, run);
  }
  if (operation !== undefined) yield* explainShard(store, run, operation);
}

/** Returns the operation that the test was waiting for, or else the last one that the violation names. */
function failedOperation(store: StoreRun): Operation | undefined {
  const awaited = leadOf<Awaited>(store.run, 'awaited');
  if (awaited === undefined) return namedOperations(store).at(-1);
  return store.operations.find(({ called }) => called.node === awaited.node && called.atMs >= awaited.atMs);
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
  const isTurnedAway = recent.some(({ reply }) => hasString(reply?.value, 'ErrWrongGroup'));
  if (isTurnedAway) yield { stall: { kind: 'stall', sinceMs } };
}

/** Recognizes groups that take no snapshots yet, or up to 2024 that don't hand over shards. */
export function findUnbegun(run: ShardRun, nodes: readonly string[]): ReturnType<UnbegunFinder> {
  /** How many configurations the test knew when a clerk first got an answer. Until then, no shard has any data. */
  let configsAtFirstAnswer: number | undefined;
  return {
    observe({ kind }) {
      if (kind === 'returned') configsAtFirstAnswer ??= run.configs.size;
    },
    find(ended) {
      const groups = [...Map.groupBy(nodes.filter(isInShardGroup), groupOf).values()];
      // From 2025 on, the controller moves the shards, and groups never call each other.
      const needsHandover = !run.year.hasVersions && hasShardMoved(run, configsAtFirstAnswer);
      if (needsHandover && !ended.crosses(groups))
        return { sentence: GO.say('no handover', {}), test: 'B/join-leave' };
      return withoutSnapshots(run, ended, 'B/snapshots');
    },
  };
}

/** Reports whether a shard went from one group to another after the first `count` configurations. */
function hasShardMoved(run: ShardRun, count: number | undefined): boolean {
  if (count === undefined) return false;
  const configs = [...run.configs.values()].slice(Math.max(0, count - 1));
  let previous: readonly number[] = [];
  for (const { Shards: owners } of configs) {
    for (const [shard, owner] of owners.entries()) {
      // Group 0 means that the shard has no owner.
      const previousOwner = previous[shard] ?? 0;
      if (owner > 0 && previousOwner !== 0 && previousOwner !== owner) return true;
    }
    previous = owners;
  }
  return false;
}
