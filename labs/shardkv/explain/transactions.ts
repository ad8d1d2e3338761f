/* Follows one transaction through the groups' logs and calls. */
import {
  describeAnswer,
  describeSnapshot,
  findPart,
  fingerprint,
  groupBy,
  hasString,
  keysOf,
  leaderAt,
  nameOf,
  paragraph,
  quote,
  restoresOf,
  valueOf,
  versionMade,
} from '@lockstep/test-harness/explain';
import type { Applied, Finding, Operation } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import { say } from './words.ts';
import type { ShardRun } from './configurations.ts';
import { describeRequests, describeShardLog, shardSteps } from './shard-log.ts';

/** Says what the owner of `key` learned about a transaction before `witness` missed its write to that key. */
export function* explainTransaction(
  store: ShardRun,
  transaction: Operation,
  key: string,
  witness: Operation,
): Iterable<Finding> {
  const [fromMs, untilMs] = [transaction.called.atMs, witness.returned?.atMs ?? store.run.endMs];
  const value = valueOf(transaction, key);
  const between = store.calls.filter(
    ({ to, atMs }) => atMs >= fromMs && atMs <= untilMs && store.groupWith(to) !== undefined,
  );
  const carriers = between.filter((call) => hasString(call.value, key) && hasString(call.value, value));
  const first = carriers.find(({ node }) => store.groupWith(node) !== undefined) ?? carriers[0];
  // Later messages name the transaction only by an id, which its first message must have too.
  const id = findPart(first?.value, (_, name) => /^(?:id|tid|tx\w*|transaction\w*)$/i.test(name));
  const print = fingerprint(id?.value);
  const answer = store.answerAt(witness.returned);
  const group = store.groupWith(witness.input.op === 'transact' ? first?.to : answer?.node);
  if (group === undefined) return;
  const hasId = (data: unknown): boolean =>
    id !== undefined && findPart(data, (part) => fingerprint(part) === print) !== undefined;
  const rival = valueOf(witness, key);
  const only = ({ atMs, command }: Applied): boolean =>
    atMs >= fromMs &&
    (id === undefined ||
      hasId(command) ||
      (hasString(command, key) && (atMs < witness.called.atMs || rival === '' || hasString(command, rival))));
  const read = witness.input.op === 'transact' || answer === undefined ? [] : describeAnswer(store, answer);
  yield* paragraph([...read, ...describeShardLog(store, group, { key, untilMs, only })]);
  yield shardSteps(store, group, { key, untilMs, only });
  const coordinator = store.groupWith(first?.node);
  const calls = between
    .filter(
      ({ node, to }) => group.servers.includes(to) || (group.servers.includes(node) && group !== coordinator),
    )
    .filter((call) => store.groupWith(call.node) !== undefined && hasId(call.value));
  const parts = groupBy(calls, (call) => `${call.method} ${fingerprint(call.value)}`)
    .slice(-3)
    .map((same) => say('from a time', { at: formatMs(same[0].atMs), call: describeRequests(same) }));
  yield* paragraph([parts.length > 0 && say('transaction calls', { id: group.id, parts })]);
  for (const one of new Set([group, coordinator ?? group])) {
    const node = leaderAt(store.run, one.servers, untilMs)?.node ?? '';
    const snapshot = restoresOf(store, { node, atMs: untilMs }).findLast(({ atMs }) => atMs > fromMs);
    if (snapshot === undefined) continue;
    const entry = store.logOf(node).find(({ atMs, command }) => atMs >= fromMs && hasString(command, value));
    // Only the key's owner has to keep the value, and only in a snapshot that replaces its entry.
    const mustHave = one === group && (entry?.index ?? Infinity) <= snapshot.seen.index;
    yield* paragraph(describeSnapshot(store, snapshot, transaction, key).slice(0, mustHave ? 2 : 1), [
      snapshot,
    ]);
  }
}

/** Finds a transaction and another write that both succeeded in replacing the same version of a key. */
export function explainConflict(store: ShardRun): Finding[] {
  const makers = new Map<string, Operation>();
  for (const second of store.operations.filter(({ output }) => output !== undefined))
    for (const key of keysOf(second.input).filter((one) => valueOf(second, one) !== '')) {
      const version = versionMade(second, key);
      if (version === undefined) continue;
      const first = makers.get(`${version} ${key}`);
      makers.set(`${version} ${key}`, second);
      if (first === undefined) continue;
      const [transaction, other] = first.input.op === 'transact' ? [first, second] : [second, first];
      if (transaction.input.op !== 'transact') continue;
      const both = say('conflict', {
        key: quote(key),
        version: version - 1,
        first: nameOf(first),
        second: nameOf(second),
      });
      return [
        ...paragraph([both], [first.returned, second.returned]),
        ...explainTransaction(store, transaction, key, other),
      ];
    }
  return [];
}

/** Names the last operation that finished on a key, if it was a transaction. */
export function describeLastTransaction({ operations }: ShardRun, key: string): Sentence[] {
  const [last] = operations
    .filter(({ input, returned }) => returned !== undefined && keysOf(input).includes(key))
    .sort((a, b) => (b.returned?.atMs ?? 0) - (a.returned?.atMs ?? 0));
  if (typeof last?.output !== 'object' || !('hasCommitted' in last.output)) return [];
  const values = { key: quote(key), operation: nameOf(last), at: formatMs(last.returned?.atMs ?? 0) };
  return [say(last.output.hasCommitted ? 'last committed' : 'last aborted', values)];
}
