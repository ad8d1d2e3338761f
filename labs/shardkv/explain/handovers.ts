/*
 * Follows a key's shard between a write and the result that gets that write wrong.
 *
 * For example, group 1 sends a shard to group 2, and then still applies a put on it. The put is acknowledged, but
 * group 2 has never seen it, and returns the old value.
 */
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
import type {
  Anomaly,
  AppliedFact,
  Finding,
  Operation,
  RepliedFact,
  Stamp,
} from '@lockstep/test-harness/explain';
import type { Group } from '../src/settings.ts';
import { say } from './words.ts';
import { ownerName, type ShardRun } from './configurations.ts';
import { describeShardLog, entriesAbout, type Excerpt } from './shard-log.ts';

/** Explains a wrong result on a shard that has moved. */
export function* explainHandover(store: ShardRun, anomaly: Anomaly): Iterable<Finding> {
  const { key, operation, missed, repeated } = anomaly;
  const answer = store.answerAt(operation.returned);
  const reader = store.groupWith(answer?.node);
  if (answer === undefined || reader === undefined || operation.input.op === 'transact') return;
  const write = missed ?? repeated;
  const acknowledgement = store.answerAt(missed?.returned);
  const writer = store.groupWith(acknowledgement?.node ?? write?.copies[0]?.node) ?? reader;

  // If either group served a shard that it didn't own, the handover itself may have been fine.
  const wrongOwner = explainOwner(store, key, acknowledgement) ?? explainOwner(store, key, answer);
  if (wrongOwner !== undefined) {
    yield wrongOwner;
    yield explainDeparture(store, key, writer, missed);
    return;
  }
  if (write === undefined) return;

  if (writer === reader) {
    // The shard may have left and come back. If nothing of the kind happened, sharding isn't to blame.
    const isBetween = ({ atMs }: Stamp): boolean => atMs > write.called.atMs && atMs <= answer.atMs;
    const hasMoved = entriesAbout(store, reader, key).some(isBetween);
    const isReconfigured = store.loggedBy(reader).some(({ entry }) => isBetween(entry));
    // A configuration alone can discard a shard's data, but can't repeat a write.
    const mayBeCause = hasMoved || (isReconfigured && repeated === undefined);
    if (!mayBeCause) return;
  } else {
    yield* explainTransfer(store, key, write, answer, write === repeated);
    if (repeated !== undefined) return;
  }
  const excerpt = { key, untilMs: answer.atMs, missed: missingValue(missed, key) };
  for (const group of new Set([writer, reader])) yield { evidence: describeShardLog(store, group, excerpt) };
}

/** Returns the value of a missed write and when it was applied. An empty value would match any entry. */
function missingValue(missed: Operation | undefined, key: string): Excerpt['missed'] {
  if (missed === undefined) return undefined;
  const value = valueOf(missed, key);
  if (value === '') return undefined;
  return { value, atMs: missed.copies[0]?.atMs ?? Infinity };
}

/** Says so if a server answered for a shard that its log assigns to another group. */
export function explainOwner(
  store: ShardRun,
  key: string,
  answer: RepliedFact | undefined,
): Finding | undefined {
  const group = store.groupWith(answer?.node);
  if (answer === undefined || group === undefined) return undefined;
  const { node, received } = answer;
  const shard = shardOf(key);

  // Find the configuration that was in force for the request: the last before its entry, or else before its arrival.
  const requestEntry = entryOfRequest(store, key, answer);
  const precedesRequest = (entry: AppliedFact): boolean =>
    requestEntry === undefined ? entry.atMs < received.atMs : entry.index < requestEntry.index;
  const logged = store.loggedBy(group).filter(({ entry }) => entry.atMs <= answer.atMs);
  const position = logged.findLastIndex(({ entry }) => precedesRequest(entry));
  const inForce = logged[position];
  if (inForce === undefined) return undefined;
  const { number, shards } = inForce.configuration;

  // The answer is legitimate if the group owned the shard at any time between the request and the answer.
  const wasOwner = logged
    .slice(position)
    .some(({ configuration }) => configuration.shards[shard] === group.id);
  // A group ignores a late duplicate of an old configuration.
  const isDuplicate = logged.slice(0, position).some(({ configuration }) => configuration.number > number);
  if (wasOwner || isDuplicate) return undefined;

  const values = { node, id: group.id, key: quote(key), number, shard, owner: ownerName(shards[shard]) };
  const what = say('assigns shard', values);
  const evidence = [
    received.atMs < inForce.entry.atMs && noteAt(received, say('request arrived', values)),
    noteAt(inForce.entry, say('logged', { ...values, index: inForce.entry.index, what })),
  ];
  return { summary: say('served a moved shard', values), evidence };
}

/** Returns the log entry that executed a request. A read may have none. */
function entryOfRequest(store: ShardRun, key: string, answer: RepliedFact): AppliedFact | undefined {
  const log = store.logOf(answer.node);
  const write = store.writeIn(answer.call);
  // A duplicate may get its remembered result, so it's the request's first entry that counts.
  if (write !== undefined) return log.find((entry) => write.copies.includes(entry));
  return log.find(
    ({ atMs, command }) => atMs > answer.received.atMs && atMs <= answer.atMs && hasString(command, key),
  );
}

/** Says whether the shard reached the group that answered or repeated the write, and what it had of the write. */
function explainTransfer(
  store: ShardRun,
  key: string,
  write: Operation,
  answer: RepliedFact,
  isRepeated: boolean,
): Finding[] {
  // The shard may have moved on since the write was repeated.
  const repeater = isRepeated ? repeaterOf(store, write, answer.atMs) : undefined;
  const group = store.groupWith(repeater ?? answer.node) as Group;
  const value = valueOf(write, key);
  const hasWrite = (data: unknown): boolean => (value === '' ? hasString(data, key) : contains(data, value));
  const arrival = entriesAbout(store, group, key).find(
    ({ command, atMs }) => atMs <= answer.atMs && hasWrite(command),
  );

  const values = { id: group.id, shard: shardOf(key), write: nameOf(write) };
  if (arrival === undefined) return isRepeated ? [] : [{ summary: say('value left behind', values) }];

  // The clerks' sessions must travel with the shard. Otherwise the new owner takes a retry for a new request.
  const session = isRepeated ? describeSession(store, write, arrival.command) : [];
  const lacksSession = session[0]?.id === 'store/no session';
  const sentences = [say('shard arrived', { ...values, index: arrival.index }), ...session];
  const summary = lacksSession ? say('session left behind', values) : undefined;
  return [{ summary, evidence: sentences.map((sentence) => noteAt(arrival, sentence)) }];
}

/** Returns the server that last applied a write by `untilMs`, unless it's in the group that applied it first. */
function repeaterOf(store: ShardRun, { copies }: Operation, untilMs: number): string | undefined {
  const last = copies.findLast(({ atMs }) => atMs <= untilMs);
  if (last === undefined) return undefined;
  const isSameGroup = store.groupWith(last.node) === store.groupWith(copies[0]?.node);
  return isSameGroup ? undefined : last.node;
}

/** If a group applied a write after its log had reassigned the shard, shows the shard's arrival without that write. */
function explainDeparture(
  store: ShardRun,
  key: string,
  writer: Group,
  write: Operation | undefined,
): Finding {
  const applied = write?.copies[0];
  if (write === undefined || applied === undefined) return {};
  const shard = shardOf(key);
  const logged = store.loggedBy(writer).filter(({ entry }) => entry.atMs <= applied.atMs);
  const lastOwned = logged.findLastIndex(({ configuration }) => configuration.shards[shard] === writer.id);
  const reassignment = logged[lastOwned + 1];
  if (lastOwned < 0 || reassignment === undefined) return {};
  const newOwner = store.groupNumbered(reassignment.configuration.shards[shard]);
  if (newOwner === undefined) return {};

  const isNewKey = versionMade(write, key) === 1;
  for (const entry of entriesAbout(store, newOwner, key)) {
    // A key that already existed travels with its shard, so an entry without the key isn't the arrival.
    if (!isNewKey && !findText(entry.command, key)) continue;
    // The new owner may still be finishing an earlier move.
    const proposal = store.proposalOf(entry);
    if (proposal === undefined || proposal.atMs < reassignment.entry.atMs) continue;

    if (contains(entry.command, valueOf(write, key))) return {};
    const sentence = say('arrived without', { node: proposal.node, shard, write: nameOf(write) });
    return { evidence: [noteAt(proposal, sentence)] };
  }
  return {};
}
