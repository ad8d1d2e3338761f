/* Explains an operation that never returned: who owns its shard, and what the groups are waiting for. */
import { shardOf } from '@lockstep/api';
import {
  describePending,
  describeRestore,
  groupBy,
  keysOf,
  largestFirst,
  leaderAt,
  paragraph,
  pendingOperations,
  quote,
  recentMs,
  restoresOf,
} from '@lockstep/test-harness/explain';
import type { Finding, Operation, Sent } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import { configurationIn, ownerName, type ShardRun } from './configurations.ts';
import { describeRequests, describeShardLog, isAbout, shardSteps } from './shard-log.ts';
import { describeLastTransaction } from './transactions.ts';

/** Explains one of the operations that the test was waiting for. */
export function* explainStall(store: ShardRun): Iterable<Finding> {
  const { endMs } = store.run;
  const ownerOf = (key: string): Group | undefined => store.ownersOf(shardOf(key)).at(-1)?.group;
  // A test starts the operations that are meant to block first, and those need a group that is down.
  const pending = pendingOperations(store);
  const operation =
    pending.findLast(({ input }) =>
      keysOf(input).every((key) => leaderAt(store.run, ownerOf(key)?.servers ?? [])),
    ) ?? pending.at(-1);
  if (operation === undefined) return;
  const keys = keysOf(operation.input);
  const calls = store.calls.filter(
    ({ node, to, atMs }) => atMs >= recentMs(store) && store.groupWith(node) !== undefined && node !== to,
  );
  const key = keys.find((one) => calls.some(({ value }) => isAbout(value, one))) ?? keys[0] ?? '';
  const owner = ownerOf(key);
  const last = store.callsOf(operation).at(-1);
  yield* paragraph(describePending(store, operation, keys.length === 1 ? (owner?.servers ?? []) : []), [
    last?.reply,
    { atMs: endMs },
  ]);
  const moves = store.ownersOf(shardOf(key)).slice(-3);
  if (moves.length === 0) return;
  const parts = moves.map(({ number, id }) => say('owner since', { number, owner: ownerName(id) }));
  const owners = say('owners of a key', { key: quote(key), shard: shardOf(key), parts });
  const outdated = describeOutdated(store, operation, key);
  yield* paragraph([
    owners,
    ...outdated,
    ...describeProgress(
      store,
      moves.slice(-2).map(({ id }) => id),
    ),
  ]);
  if (outdated.length > 0 || last === undefined) return;
  const reached = (group: Group): number => store.latestOf(group)?.configuration.number ?? 0;
  const groups = [...new Set(moves.slice(-2).flatMap(({ group }) => group ?? []))];
  const transaction = describeLastTransaction(store, key);
  if (groups.some((group) => reached(group) > 0 && reached(group) < (moves.at(-1)?.number ?? 0))) {
    // The shard is waiting for an earlier configuration, so its own entries say nothing.
    const slowest = store.shardGroups
      .toSorted((a, b) => reached(a) - reached(b))
      .map((group) => describeLeader(store, group));
    yield* slowest.flatMap((sentences) => paragraph(sentences)).slice(0, 2);
  } else {
    yield* paragraph(transaction);
    const untilMs = transaction.length > 0 && moves.length === 1 ? operation.called.atMs : endMs;
    for (const group of groups) {
      yield* paragraph([
        ...describeShardLog(store, group, { key, untilMs }),
        ...describeLeader(store, group),
      ]);
      yield shardSteps(store, group, { key, untilMs });
    }
  }
  yield* paragraph(describeCalls(store, calls, key));
}

/** Says so if no configuration that reached the client names the shard's current owner. */
function describeOutdated(store: ShardRun, { called: { node } }: Operation, key: string): Sentence[] {
  const asked = store.calls.filter((call) => call.node === node && store.controllers.includes(call.to));
  const known = asked.map(({ returned }) => configurationIn(returned?.reply.value)).findLast(Boolean);
  const shard = shardOf(key);
  if (known === undefined || known.shards[shard] === store.configurations.at(-1)?.shards[shard]) return [];
  return [say('outdated client', { node, number: known.number, at: formatMs(asked.at(-1)?.atMs ?? 0) })];
}

/** Other groups can hold a shard up only if one of its latest `owners` is behind. */
function describeProgress(store: ShardRun, owners: readonly unknown[]): Sentence[] {
  const latest = store.configurations.at(-1)?.number ?? 0;
  const reached = store.shardGroups.map((group) => ({ id: group.id, last: store.latestOf(group) }));
  if (reached.every(({ last }) => last === undefined)) return [];
  const parts = reached.flatMap(({ id, last }) => {
    if (last === undefined) return [say('no configuration yet', { id })];
    const { number, shards } = last.configuration;
    if (number >= latest) return [];
    const before = store.configurations.find((one) => one.number === number - 1)?.shards ?? shards;
    const changes = shards
      .map((to, shard) => ({ shard, from: before[shard], to }))
      .filter(({ from, to }) => from !== to && [from, to].includes(id));
    const moves = groupBy(changes, ({ from, to }) => `${from} ${to}`).map((same) => {
      const [{ from, to }] = same;
      return say('move', {
        shards: same.map(({ shard }) => shard),
        from: ownerName(from),
        to: ownerName(to),
      });
    });
    const values = { id, number, at: formatMs(last.entry.atMs), moves };
    return [say(moves.length === 0 ? 'stuck at' : 'stuck at a move', values)];
  });
  const isBehind = reached.some(
    ({ id, last }) => owners.includes(id) && last?.configuration.number !== latest,
  );
  if (parts.length > 0 && !isBehind) return [];
  return parts.length === 0
    ? [say('all current', { latest })]
    : [say('lagging', { latest, parts: parts.slice(0, 3) })];
}

/** Shows the leader's own view, and where its state came from if that wasn't the log. */
function describeLeader(store: ShardRun, group: Group): Sentence[] {
  const { endMs: atMs } = store.run;
  const leader = leaderAt(store.run, group.servers);
  if (leader === undefined) return [];
  const { node } = leader;
  const fields = store.inspected(node);
  const restored = restoresOf(store, { node, atMs })
    .slice(-1)
    .map((snapshot) => describeRestore(store, snapshot));
  return [
    say('group leader', { node, id: group.id, at: formatMs(leader.atMs) }),
    ...restored,
    ...(fields.length === 0 ? [] : [say('inspected', { node, fields: fields.slice(0, 5) })]),
  ];
}

/** Lists the calls that groups keep making to each other, or to a controller that doesn't answer. */
function describeCalls(store: ShardRun, calls: readonly Sent[], key: string): Sentence[] {
  const routeOf = ({ node, to, method }: Sent): string =>
    `${store.groupWith(node)?.id} ${store.groupWith(to)?.id} ${method}`;
  const isRelevant = ({ value }: Sent): boolean => isAbout(value, key);
  const parts = largestFirst(calls, routeOf)
    .filter((same) => same.every(({ to, returned }) => store.groupWith(to) ?? returned?.isInTime !== true))
    .slice(0, 3)
    .map((same) => describeRequests(same, same.findLast(isRelevant) ?? same.at(-1)));
  const at = formatMs(recentMs(store));
  if (parts.length > 0) return [say('calls between groups', { at, parts })];
  const last = store.calls.findLast(
    ({ node, to, value }) =>
      node !== to && store.groupWith(node) && store.groupWith(to) && isAbout(value, key),
  );
  if (last === undefined)
    return store.ownersOf(shardOf(key)).length > 1 ? [say('no calls between groups', { at })] : [];
  const call = describeRequests([last]);
  return [say('no calls between groups', { at }), say('last call', { at: formatMs(last.atMs), call })];
}
