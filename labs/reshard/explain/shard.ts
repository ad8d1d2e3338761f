/*
 * Follows the shard of a failed operation from owner to owner. For example, a controller that was cut off may install
 * the shard long after its successor has finished that move. If the group accepts it, newer values are lost.
 */
import { factsOf, hasString, keysOf, noteAt, quote } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Operation, SentFact, StoreRun } from '@lockstep/test-harness/explain';
import { groupOf } from '../src/names.ts';
import { arrivalsOf, describeShardArrivals } from './arrivals.ts';
import { isClerk, isInShardGroup, mentionsShard, reachedLeader } from './calls.ts';
import type { Design } from './design.ts';
import { say } from './words.ts';

/** How many of a shard's owners a report names. */
const MAX_GROUPS = 3;

/** Two moves of a shard take six requests. The last move matters most. */
const MAX_ARRIVALS = 6;
const MAIN_ARRIVALS = 3;

/** A group that got the shard, and the number of the configuration in which it did. */
type Owner = { readonly number: number; readonly gid: number };

/** Shows the owners of an operation's shard, and the calls that moved it before the operation returned. */
export function* explainShard(
  store: StoreRun,
  design: Design,
  { input, returned }: Operation,
): Iterable<Finding> {
  const [key = ''] = keysOf(input);
  const shard = design.shardOf(key);
  const untilMs = returned?.atMs ?? Infinity;
  const internalCalls = store.calls.filter(({ node, atMs }) => !isClerk(node) && atMs <= untilMs);
  const callsToGroups = internalCalls.filter(({ to }) => isInShardGroup(to));
  if (callsToGroups.length === 0 && wentToSeveralGroups(store, key))
    yield { evidence: [say('never moved', {})] };

  const requests = callsToGroups.filter((call) => isAboutShard(call, shard, key));
  const moves = requests.filter(reachedLeader);
  const arrivals = describeShardArrivals(arrivalsOf(store, requests, untilMs), MAX_ARRIVALS);
  yield { evidence: arrivals.slice(0, MAIN_ARRIVALS) };

  const owners = ownersOf(design, shard);
  const owner = owners.at(-1);
  const latestOwners = owners.slice(-MAX_GROUPS).map((values) => say('owner', values));
  const history = say('owners', { key: quote(key), shard, owners: latestOwners });
  const movedMs = moves.at(-1)?.atMs ?? 0;
  yield { evidence: [history, ...describeRestarts(store, owner?.gid, movedMs, untilMs)] };

  const story = { shard, calls: internalCalls, moves, ownedSince: owner?.number ?? 0, untilMs };
  yield* design.explainUnfinished(store, story);
  yield { evidence: arrivals.slice(MAIN_ARRIVALS) };
}

function wentToSeveralGroups(store: StoreRun, key: string): boolean {
  const requests = store.calls.filter(({ value, to }) => hasString(value, key) && isInShardGroup(to));
  const gids = new Set(requests.map(({ to }) => groupOf(to)));
  return gids.size > 1;
}

function isAboutShard({ value, reply }: SentFact, shard: number, key: string): boolean {
  return mentionsShard(value, shard) || hasString([value, reply?.value], key);
}

function ownersOf({ configs }: Design, shard: number): Owner[] {
  const owners: Owner[] = [];
  for (const { number, shards } of configs) {
    const gid = shards[shard] ?? 0;
    if (gid !== owners.at(-1)?.gid) owners.push({ number, gid });
  }
  return owners;
}

/** A group that restarted after it got the shard may have left the shard out of its snapshot. */
function describeRestarts(
  store: StoreRun,
  gid: number | undefined,
  sinceMs: number,
  untilMs: number,
): Evidence[] {
  const groupBoots = factsOf(store.run, 'boot').filter(({ node }) => groupOf(node) === gid);
  const boots = groupBoots.filter(({ atMs }) => atMs > sinceMs && atMs < untilMs);
  const last = boots.at(-1);
  if (last === undefined) return [];
  const servers = [...new Set(boots.map(({ node }) => node))];
  return [noteAt(last, say('rebooted', { servers }))];
}
