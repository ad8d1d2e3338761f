/* Follows one transaction through the groups' logs and calls. */
import {
  addTo,
  describeAnswer,
  showPath,
  versionMade,
  describeOutcomes,
  describeRestore,
  findPart,
  findText,
  fingerprint,
  hasString,
  keysOf,
  nameOf,
  outline,
  paragraph,
  restoresOf,
  valueOf,
} from '@lockstep/test-harness/explain';
import type { Applied, Finding, Operation, Sent } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import { say } from './words.ts';
import type { ShardRun } from './configurations.ts';
import { describeShardLog } from './shard-log.ts';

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
  const kinds = new Map<string, Sent[]>();
  for (const call of between) {
    const isOwn =
      group.servers.includes(call.to) ||
      (group.servers.includes(call.node) && group !== store.groupWith(first?.node));
    if (isOwn && store.groupWith(call.node) !== undefined && hasId(call.value))
      addTo(kinds, `${call.method} ${fingerprint(call.value)}`, call);
  }
  const parts = [...kinds.values()].slice(-3).flatMap((same) =>
    same.slice(0, 1).map(({ node, method, value: request, atMs }) =>
      say('from a time', {
        at: formatMs(atMs),
        call: say('keeps calling', {
          node,
          method,
          request: outline(request, 110),
          outcomes: describeOutcomes(same),
        }),
      }),
    ),
  );
  yield* paragraph(parts.length === 0 ? [] : [say('transaction calls', { id: group.id, parts })]);
  yield* explainRestores(store, [group.servers, store.groupOf(first?.node ?? '')], value, fromMs, untilMs);
}

/** Shows the snapshots that the groups' leaders restored in a period. The first group had to keep `value`. */
function* explainRestores(
  store: ShardRun,
  groups: ShardRun['groups'],
  value: string,
  fromMs: number,
  untilMs: number,
): Iterable<Finding> {
  for (const servers of new Set(groups)) {
    const node = store.leaderOf(servers, untilMs)?.node ?? '';
    const snapshot = restoresOf(store, { node, atMs: untilMs }).findLast(({ atMs }) => atMs > fromMs);
    if (snapshot === undefined) continue;
    const entry = store.logOf(node).find(({ atMs, command }) => atMs >= fromMs && hasString(command, value));
    const isCovered =
      servers === groups[0] &&
      snapshot.seen.data !== undefined &&
      entry !== undefined &&
      entry.index <= snapshot.seen.index;
    const place = findText(snapshot.seen.data, value);
    const contents =
      isCovered &&
      say(place === undefined ? 'not in the snapshot' : 'in the snapshot', {
        index: entry.index,
        value: outline(value),
        path: showPath(place?.path ?? []),
      });
    yield* paragraph([describeRestore(store, snapshot), contents], [snapshot]);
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
        key: outline(key),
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
  const values = { key: outline(key), operation: nameOf(last), at: formatMs(last.returned?.atMs ?? 0) };
  return [say(last.output.hasCommitted ? 'last committed' : 'last aborted', values)];
}
