import { shardOf } from '@lockstep/api';
import type { Finding, SentFact, StoreRun } from '@lockstep/test-harness/explain';
import type { Config } from '../src/config.ts';
import { CONFIGURATIONS, groupOf } from '../src/names.ts';
import { configNumberOf, contentsOf, listCalls, MAX_LISTED_CALLS } from './calls.ts';

/** A shard's story, up to the end of a failed operation. */
export interface ShardHistory {
  readonly shard: number;
  /** The calls that no clerk made, and those of them that moved the shard. */
  readonly calls: readonly SentFact[];
  readonly moves: readonly SentFact[];
  /** The configuration in which the shard's last owner got it. */
  readonly ownedSince: number;
  /** When the operation returned, or `Infinity`. */
  readonly untilMs: number;
}

/** What the explanations need to know about a design. MIT's design up to 2024 has its own, in tools/go. */
export interface Design {
  /** The configurations that queries have returned, in order. */
  readonly configs: readonly Config[];
  shardOf(key: string): number;
  /** Lists the calls that changed the configuration last. */
  explainConfiguration(store: StoreRun): Finding;
  /** Shows why a shard's last move may be unfinished. */
  explainUnfinished(store: StoreRun, history: ShardHistory): Finding[];
}

/** Returns this lab's design, in which controllers keep the configurations in a store. */
export function movedByController(configs: readonly Config[]): Design {
  return {
    configs,
    shardOf,
    explainConfiguration: (store) => lastWrites(store, Infinity),
    explainUnfinished(store, { moves, ownedSince, untilMs }) {
      // A move whose configuration never became the current one was interrupted, or had lost a race.
      const newestMove = Math.max(0, ...moves.slice(-MAX_LISTED_CALLS).map(configNumberOf));
      return newestMove > ownedSince ? [lastWrites(store, untilMs)] : [];
    },
  };
}

/** Shows how the latest configuration came about, as when two controllers both wrote the next one. */
function lastWrites({ calls }: StoreRun, untilMs: number): Finding {
  const answered = calls.filter(({ reply, atMs }) => reply !== undefined && atMs < untilMs);
  const toStore = answered.filter(({ to }) => groupOf(to) === CONFIGURATIONS);
  // The store may be a student's, with one method for all operations.
  const writes = toStore.filter(({ method, value }) => /put/i.test(method + contentsOf(value)));
  return listCalls(writes.slice(-MAX_LISTED_CALLS));
}
