/* Follows a key's shard between a write and the result that gets that write wrong. */
import { shardOf } from '@lockstep/api';
import {
  contains,
  describeSession,
  hasString,
  paragraph,
  quote,
  valueOf,
} from '@lockstep/test-harness/explain';
import type { Anomaly, Finding, Operation, Replied, Stamp } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import { ownerName, type ShardRun } from './configurations.ts';
import { describeShardLog, entriesAbout, isAbout, shardSteps } from './shard-log.ts';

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
  const groups = [...new Set([writer, reader])];
  const strangers = [acknowledged, answer].flatMap((one) => describeOwner(store, key, one));
  const isBetween = ({ atMs }: Stamp): boolean => atMs > (write?.called.atMs ?? untilMs) && atMs <= untilMs;
  const hasMoved = entriesAbout(store, reader, key).some(isBetween);
  const isReconfigured = store.loggedBy(reader).some(({ entry }) => isBetween(entry));
  if (writer === reader && strangers.length === 0 && !hasMoved && !isReconfigured) return;
  // The shard may have passed through other groups in between.
  const isInvolved = (group: Group): boolean =>
    groups.includes(group) || entriesAbout(store, group, key).some(isBetween);
  for (const group of store.shardGroups.filter(isInvolved)) yield shardSteps(store, group, { key, untilMs });
  const transfer =
    write === undefined || writer === reader
      ? []
      : describeTransfer(store, key, write, answer, write === repeated);
  yield* paragraph(strangers.length > 0 && repeated === undefined ? strangers : [...strangers, ...transfer]);
  if (strangers.length > 0 || (repeated !== undefined && (transfer.length > 0 || !hasMoved))) return;
  const excerpt = {
    key,
    untilMs,
    copies: write?.copies,
    value: (missed && valueOf(missed, key)) || undefined,
  };
  for (const group of groups) yield* paragraph(describeShardLog(store, group, excerpt));
}

/** Says so if a server answered for a shard that its log assigns to another group. */
export function describeOwner(store: ShardRun, key: string, answer: Replied | undefined): Sentence[] {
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
  const values = {
    node,
    key: quote(key),
    at: formatMs(atMs),
    number,
    index: last.entry.index,
    shard,
    owner: ownerName(shards[shard]),
  };
  return [
    say('not the owner', values),
    ...(received.atMs < last.entry.atMs ? [say('arrived before', { at: formatMs(received.atMs) })] : []),
  ];
}

function describeTransfer(
  store: ShardRun,
  key: string,
  write: Operation,
  answer: Replied,
  isRepeated: boolean,
): Sentence[] {
  const group = store.groupWith(answer.node) as Group;
  const value = valueOf(write, key);
  const has = (data: unknown): boolean => (value === '' ? hasString(data, key) : contains(data, value));
  const values = { id: group.id, shard: shardOf(key), value: quote(value || key) };
  const carrier = entriesAbout(store, group, key).find(
    ({ command, atMs }) => atMs <= answer.atMs && has(command),
  );
  if (carrier !== undefined) {
    const { index, atMs, command } = carrier;
    return [
      say('arrived', { ...values, index, at: formatMs(atMs) }),
      ...(isRepeated
        ? [say('its data', { data: quote(command, 240) }), ...describeSession(store, write, command)]
        : []),
    ];
  }
  if (isRepeated) return [];
  const messages = [...store.calls, ...store.replies]
    .flatMap((message) => {
      const [call, to] = message.kind === 'sent' ? [message, message.to] : [message.call, message.call.node];
      const isInbound = group.servers.includes(to) && (store.groupWith(message.node) ?? group) !== group;
      const hasArrived = (message.kind === 'sent' ? call.received : call.returned) !== undefined;
      return isInbound && hasArrived && message.atMs <= answer.atMs && isAbout(call.value, key)
        ? [{ message, to }]
        : [];
    })
    .sort((a, b) => a.message.atMs - b.message.atMs);
  const last = messages.findLast(({ message }) => hasString(message.value, key)) ?? messages.at(-1);
  if (last === undefined) return [say('never arrived', values)];
  const { node, atMs, value: data } = last.message;
  const note = say(has(data) ? 'with the value' : 'without the value', {});
  return [
    say('never arrived', values),
    say('last transfer', { node, to: last.to, at: formatMs(atMs), data: quote(data), note }),
  ];
}
