import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead, Replicated } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { cut } from '../trace/bounded.ts';
import { detailOf } from '../trace/detail.ts';
import { describeMove, findingOf, holdersAfter, type Finding, type Move } from './disk-history.ts';
import { listNodes } from './list-nodes.ts';
import type { Records } from './records.ts';
import { neverReached } from './requests.ts';
import { describeLateReplies } from './slow-calls.ts';
import { isUp } from './stall.ts';
import { say } from './words.ts';

/* Explains a missing value in a store whose replicas exchange and merge the data of each key. */

type Lost = Extract<Lead, { readonly kind: 'lost' | 'stale' }> & { readonly key: string };

/** How long a write may plausibly take, in ms. */
const WRITE_MS = 100;

/** How much of a key's data a sentence quotes. */
const QUOTED_DATA = 240;

/** Matches the unique values that tests write. */
const VALUE = /<[^<>\s]+>/g;

/** Explains why a node didn't return a value for a key. */
export function explainLostReplica(
  records: Records,
  lead: Lost,
  node: NodeId,
  nowMs: number,
): Finding | undefined {
  const { text } = lead;
  const finding = records.disks.explainLost(text, text);
  const moves = records.disks.movesOf(text);
  if (finding === undefined || moves.length === 0) return finding;
  const early = describeEarlyConfirmation(moves, lead);
  if (early !== undefined) return early;
  const holders = holdersAfter(moves);
  if (holders.length === 0) return explainDropped(records, lead, moves, finding);
  if (holders.includes(node)) return extended(finding, describeOwnCopy(records, text, node, moves));
  const ignored = records.calls.exchanges.findLast(
    ({ from, returnedMs, reply }) =>
      from === node && returnedMs === nowMs && reply?.text.includes(JSON.stringify(text)) === true,
  );
  if (ignored !== undefined) {
    const { to: from, method } = ignored;
    return extended(finding, [say('reply ignored', { node, from, method, value: text })]);
  }
  const merge = describeMerge(records, node, lead.key, JSON.stringify(text));
  if (merge !== undefined)
    return extended(
      finding,
      [merge.sentence, ...records.disks.describeDifference(node, text, false)],
      merge.events,
    );
  // If the calls time out too soon, that explains why the value never arrived.
  if (describeLateReplies(records, nowMs) !== undefined) return finding;
  return extended(finding, describeDelivery(records, text, node, moves));
}

/** Quotes the disk entry that holds a value, along with the metadata that the node stores next to it. */
export function explainEntry({ disks }: Records, text: string, node: NodeId): Finding | undefined {
  const key = disks.copyOn(node, Infinity, text)?.key;
  if (key === undefined) return undefined;
  return findingOf(
    [say('entry', { node, key, content: detailOf(disks.contentOf(node, key), QUOTED_DATA) })],
    [],
  );
}

function extended(finding: Finding, parts: readonly Sentence[], events: Finding['events'] = []): Finding {
  return {
    sentence: say('sentences', { parts: [finding.sentence, ...parts] }),
    events: [...finding.events, ...events],
  };
}

/** Detects a write that was confirmed before a quorum had even started to store it. */
function describeEarlyConfirmation(
  moves: readonly Move[],
  { text: value, confirmed }: Lost,
): Finding | undefined {
  if (confirmed === undefined) return undefined;
  const { atMs, quorum } = confirmed;
  const earlier = moves.filter(({ write, isDrop }) => !isDrop && write.atMs <= atMs);
  const nodes = holdersAfter(earlier);
  if (nodes.length === 0 || nodes.length >= quorum) return undefined;
  return findingOf([say('confirmed early', { value, at: formatMs(atMs), nodes, quorum })], earlier);
}

/** Explains a value that every server has dropped. */
function explainDropped(
  records: Records,
  { text: value, key }: Lost,
  moves: readonly Move[],
  finding: Finding,
): Finding {
  const drops = moves.filter(({ isDrop }) => isDrop);
  const [first] = drops;
  if (first === undefined) return finding;
  if (first.write.trigger !== '' && first.write.trigger.id === 'evidence/on an operation')
    return extended(finding, describeOldContext(records, value, first, moves));
  // A stand-in that hands a key off drops the value too, but keeps no other value in its place.
  const overwrite = drops.find((drop) => valuesIn(contentAfter(drop)).length > 0);
  if (overwrite === undefined) return extended(finding, describeAbsent(records, moves));
  const { node, atMs } = overwrite.write;
  const got = messagesAbout(records, key).findLast(
    ({ to, arrivedMs, data }) => to === node && arrivedMs === atMs && data !== '',
  );
  const parts = [
    say('overwritten', { node, value, write: describeMove(overwrite, got === undefined) }),
    ...(got === undefined ? [] : [say('in that message', { key, data: cut(got.data, QUOTED_DATA) })]),
  ];
  return findingOf(parts, [overwrite]);
}

function contentAfter({ write, key }: Move): string {
  return detailOf(write.entries.findLast(([name]) => name === key)?.[1]);
}

function valuesIn(text: string): string[] {
  return text.match(VALUE) ?? [];
}

/** Detects a client whose context was from before the key's disk entry was deleted and created again. */
function describeOldContext(
  { disks }: Records,
  value: string,
  drop: Move,
  moves: readonly Move[],
): Sentence[] {
  const [origin] = moves;
  if (origin === undefined) return [];
  const { node, atMs } = origin.write;
  const before = disks.writesTo(node, origin.key).filter((write) => write.atMs < atMs);
  const deletion = before.at(-1);
  if (deletion === undefined || deletion.content !== undefined) return [];
  const other = valuesIn(String(drop.write.trigger)).find((one) =>
    disks.movesOf(one).some(({ write }) => write.node === node && write.atMs <= deletion.atMs),
  );
  return other === undefined
    ? []
    : [say('old context', { other, node, value, key: origin.key, at: formatMs(deletion.atMs) })];
}

/** Names the servers that were down when the last copy of a value was deleted, and had never stored it. */
function describeAbsent({ boots, crashes }: Records, moves: readonly Move[]): Sentence[] {
  const atMs = moves.at(-1)?.write.atMs ?? 0;
  const until = (events: Records['boots']): Records['boots'] => events.filter((one) => one.atMs <= atMs);
  const holders = listNodes(moves.map(({ write }) => write.node));
  const nodes = listNodes(crashes.map(({ node }) => node)).filter(
    (node) => !holders.includes(node) && !isUp(node, until(boots), until(crashes)),
  );
  return nodes.length === 0 ? [] : [say('down when dropped', { holders, nodes })];
}

/** Describes a node that didn't return a value although its own disk has it. */
function describeOwnCopy(records: Records, text: string, node: NodeId, moves: readonly Move[]): Sentence[] {
  const { calls, disks } = records;
  const key = disks.copyOn(node, Infinity, text)?.key ?? '';
  const restarted = describeRestarts(records, moves);
  const holders = holdersAfter(moves);
  const others = listNodes(calls.exchanges.map(({ to }) => to)).filter((one) => !holders.includes(one));
  const isUnsent = others.every((one) => neverReached(calls, text, one));
  const isOnlyThere = others.length > 0 && moves.every(({ isDrop }) => !isDrop);
  return [
    say('has it', { node, key }),
    ...(isOnlyThere ? [say(isUnsent ? 'never sent on' : 'never stored elsewhere', { holders, others })] : []),
    ...restarted,
  ];
}

/** Names the servers that have restarted since they stored a value. */
function describeRestarts({ boots }: Records, moves: readonly Move[]): Sentence[] {
  const nodes = holdersAfter(moves).filter((node) => {
    const storedMs = moves.findLast(({ write }) => write.node === node)?.write.atMs ?? Infinity;
    return boots.some((boot) => boot.node === node && boot.atMs > storedMs);
  });
  return nodes.length === 0 ? [] : [say('holders restarted', { nodes })];
}

/** Says whether a value ever reached a node, and when the servers that have it last called that node. */
function describeDelivery(records: Records, text: string, node: NodeId, moves: readonly Move[]): Sentence[] {
  const { calls, disks, boots, crashes } = records;
  const difference = disks.describeDifference(node, text, false);
  const got = messagesOf(records).findLast(
    ({ to, arrivedMs, text: message }) => to === node && arrivedMs < Infinity && message.includes(text),
  );
  if (got !== undefined) {
    const { from, method, arrivedMs } = got;
    return [say('got it', { node, from, method, at: formatMs(arrivedMs) }), ...difference];
  }
  const holders = holdersAfter(moves);
  const never = neverReached(calls, text, node) ? [say('never got it', { node })] : [];
  const storedMs = moves[0]?.write.atMs ?? 0;
  const bootMs = boots.findLast((boot) => boot.node === node)?.atMs ?? 0;
  const crashMs = crashes.findLast((crash) => crash.node === node)?.atMs ?? bootMs;
  const outage =
    bootMs > storedMs && bootMs - crashMs > WRITE_MS
      ? [say('was down', { node, from: formatMs(crashMs), to: formatMs(bootMs) })]
      : [];
  const sinceMs = Math.max(storedMs, bootMs);
  const sent = calls.exchanges.filter(
    ({ from, to, sentMs, arrivalsMs }) =>
      holders.includes(from) && to === node && sentMs >= sinceMs && arrivalsMs.length > 0,
  );
  const since = { holders, node, at: formatMs(sinceMs) };
  const methods = [...new Set(sent.map(({ method }) => method))];
  const contact =
    sent.length === 0
      ? say('no calls from holders', since)
      : say('calls from holders', { ...since, methods });
  return [
    ...never,
    ...outage,
    contact,
    say('keep retrying', {}),
    ...describeRestarts(records, moves),
    ...(sent.length === 0 ? [] : difference),
  ];
}

/** A request or a reply. */
interface Message {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly method: string;
  readonly sentMs: number;
  /** `Infinity` if it never arrived. */
  readonly arrivedMs: number;
  readonly text: string;
}

function messagesOf({ calls: { exchanges } }: Records): Message[] {
  return exchanges.flatMap(
    ({ from, to, method, request, sentMs, arrivalsMs, reply, returnedMs = Infinity }) => [
      { from, to, method, sentMs, arrivedMs: arrivalsMs[0] ?? Infinity, text: request },
      ...(reply === undefined
        ? []
        : [{ from: to, to: from, method, sentMs: reply.sentMs, arrivedMs: returnedMs, text: reply.text }]),
    ],
  );
}

function messagesAbout(records: Records, key: string): (Message & { readonly data: string })[] {
  return messagesOf(records).map((message) => ({ ...message, data: dataOf(message.text, key) }));
}

/**
 * Quotes the data that a node received for a key together with the value, and the data that it later sent for that
 * key. Both must be from the same boot. The difference shows what its merge kept.
 */
function describeMerge(records: Records, node: NodeId, key: string, quoted: string): Finding | undefined {
  const messages = messagesAbout(records, key);
  const arrivals = messages
    .filter(({ to, arrivedMs, data }) => to === node && arrivedMs < Infinity && data.includes(quoted))
    .sort((a, b) => a.arrivedMs - b.arrivedMs);
  const sent = messages
    .filter(({ from, data }) => from === node && data !== '')
    .sort((a, b) => a.sentMs - b.sentMs)
    .at(-1);
  if (sent === undefined) return undefined;
  const sinceMs = records.crashes.findLast((one) => one.node === node && one.atMs <= sent.sentMs)?.atMs ?? -1;
  const got = arrivals.find(({ arrivedMs }) => arrivedMs > sinceMs && arrivedMs <= sent.sentMs);
  if (got === undefined) return undefined;
  const [received, answer] = [cut(got.data, QUOTED_DATA), cut(sent.data, QUOTED_DATA)];
  const parts = [
    say('got for a key', { node, key, from: got.from, at: formatMs(got.arrivedMs), data: received }),
    say('sent for a key', { key, to: sent.to, at: formatMs(sent.sentMs), data: answer }),
  ];
  // Blame the merge only if the node had time to do it, and the message isn't truncated.
  if (sent.data.includes(quoted)) parts.push(say('only in memory', { node }));
  else if (sent.sentMs - got.arrivedMs >= WRITE_MS && !sent.data.includes('…'))
    parts.push(say('not merged', { node }));
  const events = [got.arrivedMs, sent.sentMs].map((atMs) => ({ node, atMs }));
  return { sentence: say('sentences', { parts }), events };
}

/** Returns the object or array that comes after a key in a message, plus the remaining fields of that record. */
function dataOf(message: string, key: string): string {
  const name = [`${JSON.stringify(key)}, `, `{${key}: `, ` ${key}: `].find((one) => message.includes(one));
  if (name === undefined) return '';
  const rest = message.slice(message.indexOf(name) + name.length);
  let depth = 0;
  for (const { 0: token, index } of rest.matchAll(/"(?:[^"\\]|\\.)*"|[[\]{}]/g)) {
    if (token === '[' || token === '{') depth++;
    if (token !== ']' && token !== '}') continue;
    // A list of keys or digests has no nested data.
    if (--depth < 0) return /[[{]/.test(rest.slice(0, index)) ? rest.slice(0, index) : '';
    if (depth === 0 && name.endsWith(': ')) return rest.slice(0, index + 1);
  }
  return /[[{]/.test(rest) ? rest : '';
}

/** Names the value with the most surplus copies, and the disks that hold it. */
export function explainSurplus({ disks }: Records, { values, copies }: Replicated): Finding | undefined {
  const [most] = values
    .map(({ key, text }) => ({ key, value: text, moves: disks.movesOf(text) }))
    .map((one) => ({ ...one, nodes: holdersAfter(one.moves) }))
    .sort((a, b) => b.nodes.length - a.nodes.length);
  if (most === undefined || most.nodes.length <= copies) return undefined;
  const { key, value, nodes, moves } = most;
  const sentence = say('many copies', { key, value, nodes, count: nodes.length, copies });
  return { sentence, events: moves.map(({ write: { node, atMs } }) => ({ node, atMs })) };
}
