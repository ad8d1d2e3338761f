/* Follows a key's shard between a write and the result that gets that write wrong. */
import { shardOf } from '@lockstep/api';
import {
  contains,
  describeSession,
  findText,
  hasString,
  nameOf,
  noteAt,
  quote,
  valueOf,
  versionMade,
} from '@lockstep/test-harness/explain';
import type { Anomaly, Finding, Operation, Replied, Stamp } from '@lockstep/test-harness/explain';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import { ownerName, type ShardRun } from './configurations.ts';
import { describeShardLog, entriesAbout } from './shard-log.ts';

/** Explains a wrong result on a shard that has moved. */
export function* explainHandover(
  store: ShardRun,
  { key, operation, missed, repeated }: Anomaly,
): Iterable<Finding> {
  const write = missed ?? repeated;
  const answer = store.answerAt(operation.returned);
  const reader = store.groupWith(answer?.node);
  if (answer === undefined || reader === undefined || operation.input.op === 'transact') return;
  const acknowledged = store.answerAt(missed?.returned);
  const writer = store.groupWith(acknowledged?.node ?? write?.copies[0]?.node) ?? reader;
  const untilMs = answer.atMs;
  const strangers = [acknowledged, answer].flatMap((one) => explainOwner(store, key, one));
  if (strangers.length > 0)
    return yield* [...strangers.slice(0, 1), explainDeparture(store, key, writer, missed)];
  const isBetween = ({ atMs }: Stamp): boolean => atMs > (write?.called.atMs ?? untilMs) && atMs <= untilMs;
  const hasMoved = entriesAbout(store, reader, key).some(isBetween);
  const isReconfigured = store.loggedBy(reader).some(({ entry }) => isBetween(entry));
  if (writer === reader && !hasMoved && !isReconfigured) return;
  if (write !== undefined && writer !== reader)
    yield* explainTransfer(store, key, write, answer, write === repeated);
  if (repeated !== undefined && (writer !== reader || !hasMoved)) return;
  const value = (missed && valueOf(missed, key)) ?? '';
  const atMs = missed?.copies[0]?.atMs ?? Infinity;
  const excerpt = { key, untilMs, missed: value === '' ? undefined : { value, atMs } };
  for (const group of new Set([writer, reader])) yield { evidence: describeShardLog(store, group, excerpt) };
}

/** Says so if a server answered for a shard that its log assigns to another group. */
export function explainOwner(store: ShardRun, key: string, answer: Replied | undefined): Finding[] {
  const group = store.groupWith(answer?.node);
  if (answer === undefined || group === undefined) return [];
  const { node, atMs, received, call } = answer;
  // A duplicate may get its remembered result, so it's the request's first entry that counts.
  const write = store.writeIn(call);
  const own = store
    .logOf(node)
    .find(
      (entry) =>
        write?.copies.includes(entry) ??
        (entry.atMs > received.atMs && entry.atMs <= atMs && hasString(entry.command, key)),
    );
  const logged = store.loggedBy(group).filter(({ entry }) => entry.atMs <= atMs);
  const position = logged.findLastIndex(({ entry }) =>
    own === undefined ? entry.atMs < received.atMs : entry.index < own.index,
  );
  const [last, shard] = [logged[position], shardOf(key)];
  if (
    last === undefined ||
    logged.slice(position).some(({ configuration }) => configuration.shards[shard] === group.id)
  )
    return [];
  const { number, shards } = last.configuration;
  if (logged.slice(0, position).some(({ configuration }) => configuration.number > number)) return [];
  const values = { node, id: group.id, key: quote(key), number, shard, owner: ownerName(shards[shard]) };
  const what = say('assigns shard', values);
  const evidence = [
    received.atMs < last.entry.atMs && noteAt(received, say('request arrived', values)),
    noteAt(last.entry, say('logged', { ...values, index: last.entry.index, what })),
  ];
  return [{ summary: say('served a moved shard', values), evidence }];
}

/** Says whether the shard reached the group that answered or repeated the write, and what it had of the write. */
function explainTransfer(
  store: ShardRun,
  key: string,
  write: Operation,
  answer: Replied,
  isRepeated: boolean,
): Finding[] {
  // The shard may have moved on since the write was repeated.
  const again = write.copies.findLast(({ atMs }) => isRepeated && atMs <= answer.atMs);
  const isElsewhere = again && store.groupWith(again.node) !== store.groupWith(write.copies[0]?.node);
  const group = store.groupWith((isElsewhere ? again : answer).node) as Group;
  const value = valueOf(write, key);
  const has = (data: unknown): boolean => (value === '' ? hasString(data, key) : contains(data, value));
  const values = { id: group.id, shard: shardOf(key), write: nameOf(write) };
  const carrier = entriesAbout(store, group, key).find(
    ({ command, atMs }) => atMs <= answer.atMs && has(command),
  );
  if (carrier !== undefined) {
    const session = isRepeated ? describeSession(store, write, carrier.command) : [];
    const arrival = say('shard arrived', { ...values, index: carrier.index });
    const summary = session[0]?.id === 'store/no session' ? say('session left behind', values) : undefined;
    return [{ summary, evidence: [arrival, ...session].map((sentence) => noteAt(carrier, sentence)) }];
  }
  return isRepeated ? [] : [{ summary: say('value left behind', values) }];
}

/** If a group applied a write after its log had reassigned the shard, shows the shard's arrival without that write. */
function explainDeparture(
  store: ShardRun,
  key: string,
  writer: Group,
  write: Operation | undefined,
): Finding {
  const [copy] = write?.copies ?? [];
  if (write === undefined || copy === undefined) return {};
  const shard = shardOf(key);
  const logged = store.loggedBy(writer).filter(({ entry }) => entry.atMs <= copy.atMs);
  const owned = logged.findLastIndex(({ configuration }) => configuration.shards[shard] === writer.id);
  const moved = logged[owned + 1];
  const owner = store.shardGroups.find(({ id }) => id === moved?.configuration.shards[shard]);
  if (owned < 0 || moved === undefined || owner === undefined) return {};
  // The owner may still be finishing an earlier move. A key that already existed travels with its shard.
  const isNew = versionMade(write, key) === 1;
  for (const entry of entriesAbout(store, owner, key)) {
    const at = isNew || findText(entry.command, key) ? store.proposalOf(entry) : undefined;
    if (at === undefined || at.atMs < moved.entry.atMs) continue;
    if (contains(entry.command, valueOf(write, key))) break;
    return { evidence: [noteAt(at, say('arrived without', { node: at.node, shard, write: nameOf(write) }))] };
  }
  return {};
}
