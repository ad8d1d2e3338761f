/* A Go server's applyCh is out of our sight, so we follow a shard through the RPCs. */
import {
  explainAnomaly,
  factsOf,
  fieldsOf,
  findAnomaly,
  hasString,
  keysOf,
  paragraph,
  quote,
  StoreRun,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Operation, Sent } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import type { Config } from './config.ts';
import { CONFIGURATIONS, groupOf, serversOf, shardOfKey } from './names.ts';
import type { ShardRun } from './run.ts';
import { say } from './words.ts';

const MOST_CALLS = 4;

/** The report lists the waits of this last part of the run, in ms. */
const RECENT_MS = 5000;

/** Explains a wrong result, a wrong configuration, or a call that doesn't return. */
export function* explainShards(failed: FailedRun, run: ShardRun): Iterable<Finding> {
  const { kind, property, node, message } = failed.violation;
  if (kind !== 'safety' && kind !== 'liveness') return;
  const gids = new Set([...run.started].flatMap((server) => groupOf(server) ?? []));
  const groups = [...gids].map(serversOf);
  const store = new StoreRun(failed, groups);
  if (property === 'configurations') return yield* explainConfiguration(store, run);
  const anomaly = findAnomaly(store);
  const named = store.operations.filter(({ input }) => message.includes(quote(keysOf(input)[0])));
  const operation =
    anomaly?.operation ?? named.find(({ returned }) => returned === undefined) ?? named.at(-1);
  if (anomaly !== undefined) yield* explainAnomaly(store, anomaly);
  if (kind === 'liveness' && node !== undefined) {
    const own = operation === undefined ? [] : store.callsOf(operation);
    const calls = own.length > 0 ? own : store.calls.filter((call) => call.node === node);
    // The very last call is often still under way.
    const ended = calls.filter(({ atMs, reply }) => reply !== undefined || atMs < failed.endMs - 200);
    const latest = lastOfEach(ended, ({ to }) => to).slice(-4);
    const decisive = latest.filter((call) => reachedLeader(call) && groupOf(call.to) !== CONFIGURATIONS);
    yield* listed(say('latest calls', { node }), decisive.length > 0 ? decisive : latest);
    yield* withoutIdleLoops(failed, decisive, groups);
    if (operation === undefined) yield* explainConfiguration(store, run);
  }
  if (operation !== undefined) yield* explainShard(store, run, operation);
}

/** If the clerk keeps being turned away, idle goroutines would only hide the shard's story. */
function withoutIdleLoops(
  { endMs }: FailedRun,
  calls: readonly Sent[],
  groups: readonly (readonly string[])[],
): Finding[] {
  const sinceMs = Math.max(0, endMs - RECENT_MS);
  const isRefused = calls.some(
    ({ atMs, reply }) => atMs > sinceMs && hasString(reply?.value, 'ErrWrongGroup'),
  );
  return isRefused ? [{ stall: { kind: 'stall', sinceMs, groups } }] : [];
}

function* explainShard(store: StoreRun, run: ShardRun, { input, returned }: Operation): Iterable<Finding> {
  const [key = ''] = keysOf(input);
  const shard = shardOfKey(key, run.edition);
  const owners = [...run.configs.values()]
    .map(({ Num, Shards }) => ({ number: Num, gid: Shards[shard] ?? 0 }))
    .filter(({ gid }, i, all) => gid !== all[i - 1]?.gid);
  const inner = store.calls.filter(
    ({ node, atMs }) => !isClerk(node) && atMs <= (returned?.atMs ?? Infinity),
  );
  const moves = inner.filter(({ to }) => (groupOf(to) ?? 0) > 0);
  const asked = store.calls.filter(({ value, to }) => hasString(value, key) && (groupOf(to) ?? 0) > 0);
  if (moves.length === 0 && new Set(asked.map(({ to }) => groupOf(to))).size > 1)
    yield* paragraph([say('never moved', {})]);
  const about = moves.filter(
    (call) =>
      reachedLeader(call) && (mentions(call.value, shard) || hasString([call.value, call.reply?.value], key)),
  );
  const distinct = lastOfEach(about, (call) => linkOf(call) + quote([call.value, call.reply?.value], 1000));
  yield* explainLateCall(about);
  yield* paragraph([
    say('owners', { key: quote(key), shard, owners: owners.slice(-4).map((one) => say('owner', one)) }),
  ]);
  yield* listed(say('calls about the shard', { shard }), distinct.slice(-MOST_CALLS));
  yield* explainRestart(store, owners.at(-1)?.gid, about.at(-1)?.atMs ?? 0, returned?.atMs ?? Infinity);
  // A move whose configuration never became the current one was interrupted, or had lost a race.
  const lastMove = Math.max(0, ...about.slice(-MOST_CALLS).map(numberOf));
  if (run.edition.hasVersions && lastMove > (owners.at(-1)?.number ?? 0))
    yield* explainConfiguration(store, run, returned?.atMs);
  if (returned !== undefined || run.edition.hasVersions) return;
  const ofGroups = inner.filter((call) => groupOf(call.node) !== undefined && reachedLeader(call));
  yield* listed(
    say('calls of groups', {}),
    lastOfEach(ofGroups, ({ node }) => String(groupOf(node))),
  );
}

/** Finds the last step of a move that a group accepted from one controller, although another was already past it. */
function explainLateCall(about: readonly Sent[]): Finding[] {
  const steps = about.filter(
    ({ node, reply }) => groupOf(node) === undefined && hasString(reply?.value, 'OK'),
  );
  for (const [i, call] of [...steps.entries()].reverse()) {
    const [gid = 0, number] = [groupOf(call.to), numberOf(call)];
    const ahead = steps
      .slice(0, i)
      .filter(({ node, to }) => node !== call.node && groupOf(to) === gid)
      .findLast((one) => numberOf(one) > number || (numberOf(one) === number && /Install/.test(call.method)));
    if (ahead !== undefined)
      return paragraph(
        [describeRpc(call), say('late call', { gid, number: numberOf(ahead) })],
        [call.received],
      );
  }
  return [];
}

function numberOf({ value }: Sent): number {
  return Number(fieldsOf(value).find(([name]) => name === 'Num')?.[1] ?? 0);
}

/** Says so if the shard's owner has lost its memory since the shard last moved. */
function explainRestart(
  { run }: StoreRun,
  gid: number | undefined,
  fromMs: number,
  untilMs: number,
): Finding[] {
  const boots = factsOf(run, 'boot').filter(
    ({ node, atMs }) => groupOf(node) === gid && atMs > fromMs && atMs < untilMs,
  );
  const [last, servers] = [boots.at(-1), [...new Set(boots.map(({ node }) => node))]];
  if (last === undefined) return [];
  const id = run.settings['hasSnapshots'] === true ? 'restarted with snapshots' : 'restarted';
  return paragraph([say(id, { servers, at: formatMs(last.atMs) })], [last]);
}

function explainConfiguration(
  { calls, run: { violation } }: StoreRun,
  run: ShardRun,
  untilMs = Infinity,
): Finding[] {
  if (run.edition.hasVersions) {
    const puts = calls.filter(
      ({ to, method, reply, atMs }) =>
        groupOf(to) === CONFIGURATIONS && method === 'Put' && reply && atMs < untilMs,
    );
    return listed(say('stored configurations', {}), puts.slice(-4));
  }
  const { found, earlier } = violation.phrase?.values ?? {};
  if (typeof found !== 'string' || typeof earlier !== 'string') return explainRetry(calls);
  return paragraph([
    say(found.split('Groups')[0] === earlier.split('Groups')[0] ? 'shared map' : 'map order', {}),
  ]);
}

/** Says so if the latest change may have been applied twice. */
function explainRetry(calls: readonly Sent[]): Finding[] {
  const changes = calls.filter((call) => /Join|Leave|Move/.test(call.method) && reachedLeader(call));
  const copies = changes.filter(({ value }) => quote(value, 1000) === quote(changes.at(-1)?.value, 1000));
  return copies.length > 1 ? listed(say('change retried', {}), copies.slice(-2)) : [];
}

function isClerk(node: string): boolean {
  return /^c\d/.test(node);
}

function linkOf({ node, to, method }: Sent): string {
  return `${groupOf(node) ?? node} ${groupOf(to)} ${method}`;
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

function listed(heading: Sentence, calls: readonly Sent[]): Finding[] {
  if (calls.length === 0) return [];
  return paragraph(
    [heading, ...calls.map(describeRpc)],
    calls.map((call) => call.received ?? call),
  );
}

/** A configuration in the kvsrv is a long text, whose number and owners would be cut out. */
function withoutGroups(args: unknown): unknown {
  try {
    const { Num, Shards } = JSON.parse((args as { Value: string }).Value) as Config;
    return { ...(args as object), Value: `Num ${Num}: ${Shards.join(' ')}` };
  } catch {
    return args;
  }
}

function describeRpc({ atMs, node, method, value, to, received, reply, returned }: Sent): Sentence {
  const values = { at: formatMs(atMs), node, method, args: quote(withoutGroups(value), 140), to };
  if (reply === undefined) return say(received === undefined ? 'undelivered' : 'unanswered', values);
  return say(returned === undefined ? 'reply lost' : 'answered', { ...values, reply: quote(reply.value) });
}
