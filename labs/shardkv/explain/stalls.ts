/*
 * Explains an operation that never returned: who owns its shard, and what the groups are waiting for.
 *
 * For example, a key's shard goes to group 2 in configuration 5. But group 2 is still in configuration 3, where it
 * waits for a shard that nobody sends.
 */
import { shardOf } from '@lockstep/api';
import {
  describeCall,
  describeRestore,
  explainPending,
  factsOf,
  keysOf,
  leaderAt,
  noteAt,
  outcomesOf,
  pendingOperations,
  quote,
  recentMs,
  restoresOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Operation, SentFact } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import { configurationIn, ownerName, type Assignment, type ShardRun } from './configurations.ts';
import { describeShardLog, isAboutShard, namesShard } from './shard-log.ts';
import { stuckMove } from './stuck-move.ts';
import { describeLastTransaction } from './transactions.ts';

type Rows = NonNullable<Finding['evidence']>;

/** What the groups' state says about a stalled operation. */
interface GroupState {
  readonly summary?: Sentence;
  readonly rows: Rows;
  /** The shard whose handover holds up the groups. */
  readonly stuckShard?: number;
}

/** Explains one of the operations that the test was waiting for. */
export function* explainStall(store: ShardRun): Iterable<Finding> {
  const operation = stalledOperation(store);
  if (operation === undefined) return;
  const keys = keysOf(operation.input);
  const sinceMs = recentMs(store);
  const recentCalls = store.calls.filter(
    ({ node, atMs }) => atMs >= sinceMs && store.groupWith(node) !== undefined,
  );
  // Of a transaction's keys, the one that the groups still talk about is most likely the one that is stuck.
  const isMentioned = (key: string): boolean => recentCalls.some(({ value }) => isAboutShard(value, key));
  const key = keys.find(isMentioned) ?? keys[0] ?? '';

  const requests = explainPending(store, operation, keys.length === 1 ? serversOf(store, key) : []);
  const moves = store.ownersOf(shardOf(key)).slice(-3);
  if (moves.length === 0 || store.callsOf(operation).length === 0) {
    yield requests;
    return;
  }
  const owners = describeOwners(key, moves);
  const outdated = explainOutdated(store, operation, key);
  if (outdated !== undefined) {
    yield* [outdated, requests, { evidence: [owners] }];
    return;
  }
  const groups = explainGroups(store, operation, key, moves);
  yield { summary: groups.summary ?? requests.summary, evidence: requests.evidence ?? [] };
  const { stuckShard = shardOf(key) } = groups;
  const isKeysShard = stuckShard === shardOf(key);
  const isAboutIt = (data: unknown): boolean =>
    isKeysShard ? isAboutShard(data, key) : namesShard(data, stuckShard);
  const calls = describeGroupCalls(store, recentCalls, stuckShard, isAboutIt);
  yield { evidence: [...groups.rows, ...calls, isKeysShard && owners] };
}

/** Prefers an operation whose groups all have a leader. A test may block others on purpose, by stopping a group. */
function stalledOperation(store: ShardRun): Operation | undefined {
  const hasLeader = (key: string): boolean => leaderAt(store.run, serversOf(store, key)) !== undefined;
  const pending = pendingOperations(store);
  return pending.findLast(({ input }) => keysOf(input).every(hasLeader)) ?? pending.at(-1);
}

/** Returns the servers that own a key in the latest configuration. */
function serversOf(store: ShardRun, key: string): Group['servers'] {
  const id = store.configurations.at(-1)?.shards[shardOf(key)];
  return store.groupNumbered(id)?.servers ?? [];
}

function describeOwners(key: string, moves: readonly Assignment[]): Sentence {
  const parts = moves.map(({ number, id }) => say('owner since', { number, owner: ownerName(id) }));
  return say('owners of a key', { key: quote(key), shard: shardOf(key), parts });
}

/** Says so if the last configuration that reached the client doesn't name the shard's current owner. */
function explainOutdated(store: ShardRun, operation: Operation, key: string): Finding | undefined {
  const { node } = operation.called;
  const queries = store.calls.filter((call) => call.node === node && store.controllers.includes(call.to));
  const answers = queries.map(({ returned }) => configurationIn(returned?.reply.value));
  const known = answers.findLast((configuration) => configuration !== undefined);
  const latest = store.configurations.at(-1);
  if (known === undefined || latest === undefined) return undefined;

  const shard = shardOf(key);
  if (known.shards[shard] === latest.shards[shard]) return undefined;
  return {
    summary: say('old configuration', { node, shard, number: known.number, latest: latest.number }),
    evidence: queries.slice(-1).map((query) => ({ at: query, sentence: describeCall(query) })),
  };
}

/** Looks at the two groups of the shard's last move. Both must have reached that move's configuration. */
function explainGroups(
  store: ShardRun,
  operation: Operation,
  key: string,
  moves: readonly Assignment[],
): GroupState {
  const owners = [...new Set(moves.slice(-2).flatMap(({ id }) => store.groupNumbered(id) ?? []))];
  const needed = moves.at(-1)?.number ?? 0;
  // If we find no configuration in a log, the group may just store them in a form that we can't read.
  const behind = owners.find((group) => store.reachedBy(group) > 0 && store.reachedBy(group) < needed);
  if (behind !== undefined) {
    const rows = describeSlowestGroups(store, owners, needed);
    const stuck = stuckMove(store, behind);
    const group = stuck?.group ?? behind;
    const values = { key: quote(key), id: group.id, number: store.reachedBy(group), needed };
    if (stuck === undefined) return { summary: say('group behind', values), rows };
    const { shard, from, to } = stuck.move;
    const summary = say('group behind a move', { ...values, shard, from: from.id, to: to.id });
    return { summary, rows, stuckShard: shard };
  }

  // If the shard never moved, an earlier transaction may have left the key locked. Later entries are only retries.
  const transaction = describeLastTransaction(store, key);
  const mayBeLocked = transaction !== undefined && moves.length === 1;
  const untilMs = mayBeLocked ? operation.called.atMs : store.run.endMs;
  const logs = owners.flatMap((group) => [
    ...describeShardLog(store, group, { key, untilMs }).slice(-2),
    ...describeLeader(store, group),
  ]);
  return { rows: [transaction, ...logs] };
}

/** Groups wait for each other's shards, so the slowest groups hold up the rest, whichever shards they own. */
function describeSlowestGroups(store: ShardRun, owners: readonly Group[], needed: number): Rows {
  const slowest = store.shardGroups
    .filter((group) => store.reachedBy(group) < needed)
    .sort((a, b) => store.reachedBy(a) - store.reachedBy(b))
    .slice(0, 2);
  // A group may be behind because the other owner lost the shard in a restart.
  const otherOwners = owners.filter((group) => !slowest.includes(group));
  return [
    ...slowest.flatMap((group) => [describeProgress(store, group), ...describeLeader(store, group)]),
    ...otherOwners.flatMap((group) => describeLeader(store, group)),
  ];
}

function describeProgress(store: ShardRun, group: Group): Evidence | undefined {
  const latest = store.latestOf(group);
  if (latest === undefined) return undefined;
  return noteAt(
    latest.entry,
    say('last configuration', { id: group.id, number: latest.configuration.number }),
  );
}

/** Shows a change of leader, and where the leader's state came from if that wasn't the log. */
function describeLeader(store: ShardRun, group: Group): Rows {
  const leader = leaderAt(store.run, group.servers);
  if (leader === undefined) return [];
  const { node, term } = leader;
  const restored = restoresOf(store, { node, atMs: store.run.endMs }).at(-1);
  // A leader that was elected after the last configuration has to finish its predecessor's handovers.
  const latest = store.latestOf(group);
  const isNew = latest !== undefined && leader.atMs > latest.entry.atMs;
  return [
    isNew && noteAt(leader, say('new leader', { node, id: group.id, term })),
    restored && noteAt(restored, describeRestore(store, restored)),
  ];
}

/** Lists the calls that groups keep making to each other, or to a controller that doesn't answer. */
function describeGroupCalls(
  store: ShardRun,
  recentCalls: readonly SentFact[],
  shard: number,
  isAboutIt: (data: unknown) => boolean,
): Rows {
  // Groups poll the controller all the time. That is only worth showing if it never answers.
  const isToGroup = ({ to }: SentFact): boolean => store.groupWith(to) !== undefined;
  const controllerAnswers = recentCalls.some((call) => !isToGroup(call) && call.returned?.isInTime === true);
  const relevant = controllerAnswers ? recentCalls.filter(isToGroup) : recentCalls;
  const outcomes = outcomesOf(store.run, store.toLeaders(relevant));
  if (outcomes.length > 0) return outcomes.slice(0, 2);

  const betweenGroups = store.calls.filter((call) => store.isBetweenGroups(call));
  const silence = describeSilence(store, betweenGroups.at(-1));
  const last = betweenGroups.findLast(({ value }) => isAboutIt(value));
  if (last !== undefined) return [{ at: last, sentence: describeCall(last) }, silence];
  // A shard that never moved needs no calls.
  const hasMoved = store.ownersOf(shard).length > 1;
  return hasMoved ? [silence] : [];
}

/** Says when a group last called another. The record of a long run may have dropped later calls. */
function describeSilence({ run }: ShardRun, last: SentFact | undefined): Sentence | undefined {
  const hasGap = factsOf(run, 'gap').length > 0;
  if (last === undefined) return hasGap ? undefined : say('no handover', {});
  const at = formatMs(last.atMs);
  return say(hasGap ? 'no recorded calls between groups' : 'no calls between groups', { at });
}
