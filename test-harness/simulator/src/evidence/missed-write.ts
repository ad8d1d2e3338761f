import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead, Occurrence } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { detailOf } from '../trace/detail.ts';
import { describeApplied, ENTRY_CHARACTERS } from './applied-entries.ts';
import type { CallHistory, Exchange } from './call-history.ts';
import type { Finding, Write } from './disk-history.ts';
import { kindOfKey, NAMED_PARTS } from './footprint.ts';
import { describeLeadership } from './leadership.ts';
import type { Records } from './records.ts';
import { callsAbout, callsBetweenServers, replicasOf, replyAt } from './service-calls.ts';
import { describeTimed, kindsOf } from './stall.ts';
import { say } from './words.ts';

/** Explains which server answered a read that missed a value, and where the value was. */
export function explainUnseen(records: Records, text: string, read: Occurrence): Finding | undefined {
  const { calls, disks } = records;
  const call = replyAt(calls, read);
  if (call?.reply === undefined) return disks.explainLost(text, text, read.atMs);
  const {
    to: node,
    scope,
    arrivalsMs: [arrivedMs = 0],
    reply: { sentMs },
  } = call;
  const copy = disks.copyOn(node, sentMs, text);
  const values = { node, at: formatMs(sentMs), value: text };
  const answered =
    copy === undefined
      ? say('read without it', values)
      : say('read with it', { ...values, key: copy.key, since: formatMs(copy.write.atMs) });
  const leadership =
    describeLeadership(records, { node, scope, arrivedMs, sentMs }) ??
    // A server that has a role but no peers is a group of one, and needs no confirmation.
    (records.roles.some((role) => role.node === node)
      ? []
      : describeUnconfirmedReply(calls, node, arrivedMs, sentMs));
  const writtenMs = calls.exchanges.find(({ request }) => request.includes(text))?.sentMs ?? Infinity;
  const between = callsBetweenServers(calls, scope, writtenMs, sentMs);
  const related = callsAbout(between, [text]);
  // If servers pass a value on before its write is acknowledged, they are running a transaction, not a transfer.
  const acknowledgedMs = acknowledgementOf(calls, scope, text)?.reply?.sentMs ?? -1;
  const wasForwarded = related.some((one) => one.sentMs <= acknowledgedMs);
  // The value may be in a part of a long request that we can't search.
  const listed = describeKinds(
    related.length > 0 ? related : between.filter(({ reply }) => reply !== undefined),
  );
  const whereabouts =
    copy === undefined
      ? (explainOwnDrop(records, node, text, sentMs, wasForwarded) ??
        explainOtherGroup(records, call, text, wasForwarded) ??
        disks.explainLost(text, text, sentMs))
      : undefined;
  const boot = records.boots.findLast(
    (one) => one.node === node && one.atMs > (copy?.write.atMs ?? Infinity) && one.atMs <= sentMs,
  );
  const parts = [
    answered,
    ...(boot === undefined ? [] : [say('restarted with it', { node, at: formatMs(boot.atMs) })]),
    ...leadership,
    ...(whereabouts === undefined ? [] : [whereabouts.sentence]),
    ...(listed.length === 0
      ? []
      : [say(related.length > 0 ? 'calls about it' : 'between write and read', { parts: listed })]),
    ...describeAcknowledger(records, call, text, wasForwarded ? related : []),
  ];
  return {
    sentence: say('sentences', { parts }),
    events: [{ node, atMs: sentMs }, ...(whereabouts?.events ?? [])],
  };
}

/** Lists the calls between servers about a write that took effect only in part. */
export function explainPartial(
  { calls }: Records,
  { texts, call }: Lead & { readonly kind: 'partial' },
): Finding | undefined {
  const scope = calls.exchanges.find(({ from }) => from === call.node)?.scope ?? '';
  const parts = describeKinds(callsAbout(callsBetweenServers(calls, scope, call.atMs), texts));
  return parts.length === 0 ? undefined : { sentence: say('calls about it', { parts }), events: [] };
}

/** Describes the first call of each kind, and says for how long such calls went on. */
function describeKinds(exchanges: readonly Exchange[]): Sentence[] {
  return kindsOf(exchanges)
    .slice(-NAMED_PARTS)
    .flatMap(([first, ...repeats]) => {
      if (first === undefined) return [];
      const what = describeTimed(first);
      const last = repeats.at(-1);
      return last === undefined
        ? what
        : say('and similar calls', { what, count: repeats.length + 1, at: formatMs(last.sentMs) });
    });
}

/**
 * Describes how the server that answered had lost its own copy. Drops on other servers matter less, because a group
 * is right to delete the data that it has handed over.
 */
function explainOwnDrop(
  records: Records,
  node: NodeId,
  value: string,
  readMs: number,
  wasForwarded: boolean,
): Finding | undefined {
  const { disks, boots } = records;
  const moves = disks.movesOf(value).filter(({ write }) => write.node === node && write.atMs < readMs);
  const [got, drop] = moves.slice(-2);
  if (got === undefined || drop?.isDrop !== true) return undefined;
  const { key, write } = drop;
  const isDeleted = write.entries.some(([name, content]) => name === key && content === undefined);
  const factsOf = (move: typeof drop): Record<'at' | 'trigger' | 'key', string | Sentence> => ({
    at: formatMs(move.write.atMs),
    trigger: move.write.trigger,
    key: move.key,
  });
  const dropped = say(isDeleted ? 'deleted' : 'replaced', factsOf(drop));
  const parts = [say('had it before', { node, value, stored: say('wrote', factsOf(got)), dropped })];
  // A write that deletes keys of one kind and sets a key of another kind is a compaction.
  const compacted = write.entries.filter(([, content]) => content === undefined).map(([name]) => name);
  const kinds = new Set(compacted.map(kindOfKey));
  const snapshot = write.entries.find(([name]) => !kinds.has(kindOfKey(name)));
  if (snapshot !== undefined && compacted.length > 0 && !wasForwarded) {
    if (isDeleted) parts.push(say('compacted without it', { key: snapshot[0] }));
    else parts.push(...describeCompacted(records, write, compacted));
  }
  const hasRestarted = boots.some(
    (one) => one.node === node && one.atMs > got.write.atMs && one.atMs <= write.atMs,
  );
  const wasInstalled = got.key === key && got.write.entries.some(([, content]) => content === undefined);
  if (!isDeleted && (hasRestarted || wasInstalled)) parts.push(say('restored state', { node, key }));
  return {
    sentence: say('sentences', { parts }),
    events: [got.write, write].map(({ atMs }) => ({ node, atMs })),
  };
}

/** Quotes the entries that a compaction deleted, if there are only a few. */
function describeCompacted({ disks }: Records, { node, atMs }: Write, keys: readonly string[]): Sentence[] {
  if (keys.length > 2 * NAMED_PARTS) return [];
  const parts = keys.map((key) =>
    say('key set to', { key, content: detailOf(disks.contentOf(node, key, atMs), ENTRY_CHARACTERS) }),
  );
  return [say('compacted into it', { parts })];
}

/** Detects a value that one group acknowledged, and that never reached the group that answered the read. */
function explainOtherGroup(
  records: Records,
  read: Exchange,
  value: string,
  wasForwarded: boolean,
): Finding | undefined {
  const { calls, disks } = records;
  const write = acknowledgementOf(calls, read.scope, value);
  const group = replicasOf(calls, read.to, read.scope);
  if (write?.reply === undefined || group.length < 2 || group.includes(write.to)) return undefined;
  const readMs = read.reply?.sentMs ?? 0;
  const moves = disks.movesOf(value);
  const hasStored = (node: NodeId): boolean =>
    moves.some(({ write: one }) => one.node === node && one.atMs < readMs);
  // If the writer's disk doesn't show the value either, the disks can't be searched.
  if (group.some(hasStored) || !hasStored(write.to)) return undefined;
  const { to: other, reply } = write;
  const parts = [say('in another group', { value, other, at: formatMs(reply.sentMs), node: read.to, group })];
  if (!wasForwarded) parts.push(say('two owners', { other, node: read.to }));
  return {
    sentence: say('sentences', { parts }),
    events: [{ node: other, atMs: reply.sentMs }],
  };
}

/** Says what has happened to the server that acknowledged a write, if that may be why the read missed it. */
function describeAcknowledger(
  records: Records,
  read: Exchange,
  value: string,
  transaction: readonly Exchange[],
): Sentence[] {
  const { calls, disks, crashes } = records;
  const write = acknowledgementOf(calls, read.scope, value);
  if (write?.reply === undefined || read.reply === undefined) return [];
  const [writeMs, readMs] = [write.reply.sentMs, read.reply.sentMs];
  const values = { other: write.to, at: formatMs(writeMs) };
  const group = replicasOf(calls, write.to, read.scope);
  if (transaction.length > 0) {
    const crashMs = crashes.find(({ node, atMs }) => node === write.to && atMs >= writeMs)?.atMs ?? Infinity;
    // The crash matters only if the group was asked about the transaction afterward.
    const wasAsked = transaction.some(
      ({ to, sentMs, reply }) => group.includes(to) && sentMs > crashMs && reply !== undefined,
    );
    return wasAsked ? [say('acknowledged, then crashed', { ...values, crashed: formatMs(crashMs) })] : [];
  }
  const stores = disks.movesOf(value).filter(({ write: one }) => one.atMs <= writeMs);
  const nodes = group.filter((node) => stores.some(({ write: one }) => one.node === node));
  if (nodes.length > 0 && 2 * nodes.length <= group.length)
    return [say('never committed', { ...values, nodes, value })];
  const isUnapplied =
    group.includes(read.to) && write.to !== read.to && disks.copyOn(read.to, readMs, value) !== undefined;
  if (!isUnapplied) return [];
  const applied = describeApplied(records, value, write.to, { node: read.to, atMs: readMs });
  return [say('acknowledged by a replica', values), ...applied];
}

/** Returns the last call in which a client got a reply to its write of a value. */
function acknowledgementOf({ exchanges }: CallHistory, scope: string, value: string): Exchange | undefined {
  const carriers = exchanges.filter((one) => one.scope === scope && one.request.includes(value));
  return carriers.findLast(({ from, returnedMs }) => from === carriers[0]?.from && returnedMs !== undefined);
}

/**
 * Detects a server that answered a request without contacting any other server, and reports its last contact with
 * one.
 */
function describeUnconfirmedReply(
  { exchanges }: CallHistory,
  node: NodeId,
  arrivedMs: number,
  sentMs: number,
): Sentence[] {
  const own = exchanges.filter(({ from }) => from === node);
  const lastMs = own.reduce(
    (latest, { returnedMs = -1 }) => (returnedMs <= sentMs ? Math.max(latest, returnedMs) : latest),
    -1,
  );
  // A single server has no peers to call.
  if (own.length === 0 || lastMs >= arrivedMs) return [];
  if (lastMs < 0) return [say('read alone', {})];
  return [say('read alone since', { at: formatMs(lastMs), age: formatMs(sentMs - lastMs) })];
}
