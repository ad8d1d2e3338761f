/* A Go server's applyCh is out of our sight, so we follow a shard through the RPCs. */
import {
  describeCall,
  explainAnomaly,
  factsOf,
  fieldsOf,
  findAnomaly,
  groupBy,
  hasString,
  keysOf,
  leadOf,
  namedOperations,
  noteAt,
  outcomesOf,
  quote,
  StoreRun,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Operation, Sent, UnbegunFinder } from '@lockstep/test-harness/explain';
import { withoutSnapshots } from '../../run/unbegun.ts';
import { GO } from '../../run/words.ts';
import type { Awaited } from './cluster.ts';
import { CONFIGURATIONS, groupOf, serversOf, shardOfKey } from './names.ts';
import type { ShardRun } from './run.ts';
import { GO_SHARDS, say } from './words.ts';

const MOST_CALLS = 4;

/** The report lists the waits of this last part of the run, in ms. */
const RECENT_MS = 5000;

/** Explains a wrong result, a wrong configuration, or a call that doesn't return. */
export function* explainShards(failed: FailedRun, run: ShardRun): Iterable<Finding> {
  const { kind, node } = failed.violation;
  if (kind !== 'safety' && kind !== 'liveness') return;
  const gids = new Set([...run.started].flatMap((server) => groupOf(server) ?? []));
  const groups = [...gids].map(serversOf);
  const store = new StoreRun(failed, groups);
  if (GO_SHARDS.isAbout(failed.violation, 'configurations')) return yield explainConfiguration(store, run);
  const anomaly = findAnomaly(store);
  const lead = leadOf<Awaited>(failed, 'awaited');
  const operation =
    anomaly?.operation ??
    (lead === undefined
      ? namedOperations(store).at(-1)
      : store.operations.find(({ called }) => called.node === lead.node && called.atMs >= lead.atMs));
  if (anomaly !== undefined) yield* explainAnomaly(store, anomaly);
  if (kind === 'liveness' && node !== undefined) {
    const own = operation === undefined ? [] : store.callsOf(operation);
    const calls = own.length > 0 ? own : store.calls.filter((call) => call.node === node);
    const sinceMs = Math.max(0, failed.endMs - RECENT_MS);
    const recent = calls.filter(({ atMs }, i) => atMs > sinceMs || i === calls.length - 1);
    yield { evidence: outcomesOf(failed, store.toLeaders(recent)) };
    // If the clerk keeps being turned away, idle goroutines would only hide the shard's story.
    if (recent.some(({ reply }) => hasString(reply?.value, 'ErrWrongGroup')))
      yield { stall: { kind: 'stall', sinceMs, groups } };
    if (operation === undefined) yield explainConfiguration(store, run);
  }
  if (operation !== undefined) yield* explainShard(store, run, operation);
}

/** Recognizes groups that take no snapshots yet, or up to 2024 that don't hand over shards. */
export function findUnbegun(run: ShardRun, nodes: readonly string[]): ReturnType<UnbegunFinder> {
  /** How many configurations the test knew when a clerk first got an answer. */
  let known: number | undefined;
  return {
    observe: ({ kind }) => void (known ??= kind === 'returned' ? run.configs.size : undefined),
    find(ended) {
      const groups = groupBy(
        nodes.filter((node) => (groupOf(node) ?? 0) > 0),
        groupOf,
      );
      const owners = [...run.configs.values()]
        .slice(Math.max(0, (known ?? Infinity) - 1))
        .map(({ Shards }) => Shards);
      const hasMoved = owners.some((shards, i) =>
        shards.some((gid, shard) => gid > 0 && ![0, gid].includes(owners[i - 1]?.[shard] ?? 0)),
      );
      const isDue = !run.edition.hasVersions && hasMoved;
      if (!isDue || ended.crosses(groups)) return withoutSnapshots(run, ended, 'B/snapshots');
      return { sentence: GO.say('no handover', {}), test: 'B/join-leave' };
    },
  };
}

function* explainShard(store: StoreRun, run: ShardRun, { input, returned }: Operation): Iterable<Finding> {
  const [key = ''] = keysOf(input);
  const shard = shardOfKey(key, run.edition);
  const owners = [...run.configs.values()]
    .map(({ Num, Shards }) => ({ number: Num, gid: Shards[shard] ?? 0 }))
    .filter(({ gid }, i, all) => gid !== all[i - 1]?.gid);
  const inner = store.calls.filter(
    ({ node, atMs }) => !/^c\d/.test(node) && atMs <= (returned?.atMs ?? Infinity),
  );
  const moves = inner.filter(({ to }) => (groupOf(to) ?? 0) > 0);
  const asked = store.calls.filter(({ value, to }) => hasString(value, key) && (groupOf(to) ?? 0) > 0);
  if (moves.length === 0 && new Set(asked.map(({ to }) => groupOf(to))).size > 1)
    yield { evidence: [say('never moved', {})] };
  const about = moves.filter(
    (call) =>
      reachedLeader(call) && (mentions(call.value, shard) || hasString([call.value, call.reply?.value], key)),
  );
  const distinct = lastOfEach(about, ({ node, to, method, value, reply }) =>
    [groupOf(node) ?? node, groupOf(to), method, quote([value, reply?.value], 1000)].join(),
  );
  yield* explainLateCall(about);
  const latest = owners.slice(-3).map((one) => say('owner', one));
  const history = say('owners', { key: quote(key), shard, owners: latest });
  yield listed(distinct.slice(-MOST_CALLS));
  const sinceMs = about.at(-1)?.atMs ?? 0;
  const boots = factsOf(store.run, 'boot').filter(
    ({ node, atMs }) =>
      groupOf(node) === owners.at(-1)?.gid && atMs > sinceMs && atMs < (returned?.atMs ?? Infinity),
  );
  const servers = [...new Set(boots.map(({ node }) => node))];
  yield { evidence: [history, ...boots.slice(-1).map((boot) => noteAt(boot, say('rebooted', { servers })))] };
  // A move whose configuration never became the current one was interrupted, or had lost a race.
  const lastMove = Math.max(0, ...about.slice(-MOST_CALLS).map(numberOf));
  if (run.edition.hasVersions && lastMove > (owners.at(-1)?.number ?? 0))
    yield explainConfiguration(store, run, returned?.atMs);
  if (returned !== undefined || run.edition.hasVersions) return;
  const ofGroups = inner.filter((call) => groupOf(call.node) !== undefined && reachedLeader(call));
  yield listed(lastOfEach(ofGroups, ({ node }) => String(groupOf(node))).slice(-3));
}

/** Finds the last step of a move that a group accepted from one controller, although another was already past it. */
function explainLateCall(about: readonly Sent[]): Finding[] {
  const steps = about.filter(
    ({ node, reply }) => groupOf(node) === undefined && hasString(reply?.value, 'OK'),
  );
  for (const [i, call] of [...steps.entries()].reverse()) {
    const gid = groupOf(call.to) ?? 0;
    const number = numberOf(call);
    const ahead = steps
      .slice(0, i)
      .filter(({ node, to }) => node !== call.node && groupOf(to) === gid)
      .findLast((one) => numberOf(one) > number || (numberOf(one) === number && /Install/.test(call.method)));
    if (ahead === undefined || call.received === undefined) continue;
    const late = say('came late', { gid, method: call.method, number: numberOf(ahead) });
    return [listed([call]), { evidence: [noteAt(call.received, late)] }];
  }
  return [];
}

function numberOf({ value }: Sent): number {
  return Number(fieldsOf(value).find(([name]) => name === 'Num')?.[1] ?? 0);
}

/** Lists the controllers' latest writes to the kvsrv, or else the copies of the latest change and the last answer. */
function explainConfiguration({ calls }: StoreRun, run: ShardRun, untilMs = Infinity): Finding {
  const isWrite = ({ to, method, reply, atMs }: Sent): boolean =>
    groupOf(to) === CONFIGURATIONS && method === 'Put' && reply !== undefined && atMs < untilMs;
  if (run.edition.hasVersions) return listed(calls.filter(isWrite).slice(-MOST_CALLS));
  const changes = calls.filter((call) => /Join|Leave|Move/.test(call.method) && reachedLeader(call));
  const copies = changes.filter(({ value }) => quote(value, 1000) === quote(changes.at(-1)?.value, 1000));
  const queries = calls.filter((call) => call.method === 'Query' && call.reply && reachedLeader(call));
  return listed([...copies.slice(-2), ...lastOfEach(queries, ({ to }) => to).slice(-2)]);
}

function reachedLeader({ received, reply }: Sent): boolean {
  const isRefusal = ([name, value]: readonly [string, unknown]): boolean =>
    /wrong.?leader|not.?leader/i.test(typeof value === 'string' ? value : value === true ? name : '');
  return received !== undefined && !fieldsOf(reply?.value).some(isRefusal);
}

/** Reports whether a field with a name such as `Shard` or `ShardIds` has this number. */
function mentions(args: unknown, shard: number): boolean {
  return fieldsOf(args).some(([name, value]) => /shard|^sid/i.test(name) && [value].flat().includes(shard));
}

/** Keeps the last call of each kind, in order. */
function lastOfEach(calls: readonly Sent[], kindOf: (call: Sent) => string): Sent[] {
  return [...new Map(calls.map((call) => [kindOf(call), call])).values()].sort((a, b) => a.atMs - b.atMs);
}

function listed(calls: readonly Sent[]): Finding {
  return { evidence: calls.map((at) => ({ at, sentence: describeCall(at) })) };
}
