import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import type { Lead } from './leads.ts';
import { formatMs } from '../text/index.ts';
import { quote, type CallHistory, type Exchange } from './call-history.ts';
import { findClientRecord } from './client-record.ts';
import type { Finding } from './disk-history.ts';
import { NAMED_PARTS } from './footprint.ts';
import type { Records } from './records.ts';
import { replicasOf } from './service-calls.ts';
import { describeExchange } from './stall.ts';
import { say } from './words.ts';

interface Arrival extends Exchange {
  readonly atMs: number;
}

/** How long a write may plausibly take, in ms. */
const WRITE_MS = 100;

/** Only the latest candidates are searched, because each search reads all disk writes. */
const MAX_CANDIDATES = 8;

/** After this many other requests, a table with a size limit may have evicted the original request. */
const MANY_REQUESTS = 100;

/** Explains which disks held a lost value, and whether it ever reached the node that is missing it. */
export function explainMissing(
  { calls, disks }: Records,
  { text, name: value = text }: Extract<Lead, { readonly kind: 'lost' | 'stale' }>,
  node: NodeId | undefined,
  nowMs: number,
): Finding | undefined {
  const finding = disks.explainLost(text, value);
  // If we found a write or a crash that lost the value, report that as the cause.
  if (finding === undefined) return undefined;
  if (finding.events.length > 0 || node === undefined) return withReplies(calls, finding);
  const quoted = JSON.stringify(text);
  const copy = disks.copyOn(node, Infinity, text);
  const request = calls.exchanges.findLast(
    (one) => one.to === node && one.arrivalsMs.length > 0 && one.request.includes(quoted),
  );
  const poll = calls.exchanges.findLast(
    (one) => one.from === node && one.returnedMs !== undefined && one.reply?.text.includes(quoted) === true,
  );
  const parts = [finding.sentence];
  if (copy !== undefined) parts.push(say('has it', { node, key: copy.key }));
  if (poll?.returnedMs !== undefined)
    parts.push(
      say('got it in a reply', { node, at: formatMs(poll.returnedMs), method: poll.method, from: poll.to }),
    );
  else if (copy === undefined && request !== undefined) {
    const {
      from,
      method,
      arrivalsMs: [atMs = 0],
    } = request;
    // A node needs some time to write what it has received.
    const id = nowMs - atMs < WRITE_MS ? 'got it just now' : 'got it in a request';
    parts.push(say(id, { node, at: formatMs(atMs), method, from }));
  } else if (copy === undefined && neverReached(calls, text, node)) parts.push(say('never got it', { node }));
  const hasGotIt = (copy ?? request ?? poll) !== undefined;
  const early = hasGotIt ? [] : describeEarlyReply({ calls, disks }, { text, value }, node, nowMs);
  const difference = copy === undefined ? disks.describeDifference(node, text) : [];
  // If the node has different data under the same key, show its last calls. They reveal how it merged the two
  // versions.
  const last = hasGotIt || difference.length === 0 ? [] : describeLastCalls(calls, node);
  const gotMs = poll?.returnedMs ?? (copy === undefined ? request?.arrivalsMs[0] : undefined);
  return {
    sentence: say('sentences', { parts: [...parts, ...early, ...difference, ...last] }),
    events: gotMs === undefined ? [] : [{ node, atMs: gotMs }],
  };
}

/** If a reply caused a node to drop a value, adds the node's most recent replies to the finding. */
function withReplies({ exchanges }: CallHistory, finding: Finding): Finding {
  const [{ node, atMs } = { atMs: 0 }] = finding.events;
  const replies = exchanges.filter(
    ({ from, returnedMs = Infinity }) => from === node && returnedMs <= atMs && returnedMs > atMs - WRITE_MS,
  );
  if (node === undefined || !replies.some(({ returnedMs }) => returnedMs === atMs)) return finding;
  const last = replies.toSorted((a, b) => (a.returnedMs ?? 0) - (b.returnedMs ?? 0)).slice(-NAMED_PARTS);
  const before = say('replies before', { node, parts: last.map(describeExchange) });
  return { ...finding, sentence: say('sentences', { parts: [finding.sentence, before] }) };
}

function describeLastCalls({ exchanges }: CallHistory, node: NodeId): Sentence[] {
  const received = exchanges.filter(({ to, arrivalsMs }) => to === node && arrivalsMs.length > 0);
  const last = received
    .filter(({ reply }) => reply !== undefined)
    .slice(-NAMED_PARTS)
    .map(describeExchange);
  const parts = [...new Map(last.map((one) => [String(one), one])).values()];
  return parts.length === 0 ? [] : [say('last calls to', { node, parts })];
}

/** Detects a node that queried a peer before the peer had written the value. */
function describeEarlyReply(
  { calls, disks }: Pick<Records, 'calls' | 'disks'>,
  { text, value }: { readonly text: string; readonly value: string },
  node: NodeId,
  nowMs: number,
): Sentence[] {
  const [last] = calls.exchanges
    .filter(({ from, returnedMs = -Infinity }) => from === node && nowMs - returnedMs < WRITE_MS)
    .sort((a, b) => (b.returnedMs ?? 0) - (a.returnedMs ?? 0));
  const storedMs = last && disks.copyOn(last.to, Infinity, text)?.write.atMs;
  if (last?.reply === undefined || storedMs === undefined || storedMs <= last.reply.sentMs) return [];
  const times = { at: formatMs(last.reply.sentMs), stored: formatMs(storedMs) };
  return [say('answered too early', { from: last.to, method: last.method, value, ...times })];
}

/** True if the text appeared in some messages, but certainly in none that reached this node. */
export function neverReached({ exchanges }: CallHistory, text: string, node: NodeId): boolean {
  const first = exchanges.findIndex(({ request }) => request.includes(text));
  const received = exchanges.slice(first).flatMap(({ from, to, request, arrivalsMs, reply, returnedMs }) => {
    if (to === node && arrivalsMs.length > 0) return [request];
    return from === node && returnedMs !== undefined ? [reply?.text ?? ''] : [];
  });
  // The text could be hidden in a truncated part of a message, or in binary data.
  return first >= 0 && !received.some((message) => message.includes(text) || /…| bytes/.test(message));
}

/** Finds a write that a server stored, but that the client reported as rejected even though it got no reply. */
export function explainRejected(
  { calls, disks }: Records,
  rejected: readonly { readonly text: string; readonly atMs: number }[],
): Finding | undefined {
  for (const { text: value, atMs: reportedMs } of rejected) {
    const arrivals = arrivalsOf(calls, value);
    if (arrivals.some(({ returnedMs }) => returnedMs === reportedMs)) continue;
    const stored = arrivals.findLast(({ to, atMs }) => disks.wroteAt(to, atMs, value));
    if (stored === undefined) continue;
    const { from: client, to: node, atMs } = stored;
    const times = { reported: formatMs(reportedMs), at: formatMs(atMs) };
    const events = [
      { node: client, atMs: reportedMs },
      { node, atMs },
    ];
    return { sentence: say('rejected in doubt', { client, value, node, ...times }), events };
  }
  return undefined;
}

/** Finds a write that was rejected at first, but stored later when a duplicate of the request arrived. */
export function explainLateCopy(
  { calls, disks }: Records,
  { texts, rejected = [] }: Lead & { readonly kind: 'repeated' },
): Finding | undefined {
  for (const { text: value, atMs: reportedMs } of rejected) {
    // Without other suspects, we don't need a disk write as proof.
    const late = arrivalsOf(calls, value).find(
      ({ to, atMs }) => atMs > reportedMs && (texts.length === 0 || disks.wroteAt(to, atMs, value)),
    );
    if (late === undefined) continue;
    const { from: client, to: node, atMs } = late;
    return {
      sentence: say('rejected, then stored', {
        value,
        node,
        reported: formatMs(reportedMs),
        at: formatMs(atMs),
      }),
      events: [
        { node: client, atMs: reportedMs },
        { node, atMs },
      ],
    };
  }
  return undefined;
}

/** Explains which server received a write twice, and what happened to that server between the two copies. */
export function explainRepeated(records: Records, texts: readonly string[]): Finding | undefined {
  const candidates = texts.slice(-MAX_CANDIDATES).map((text) => {
    const arrivals = arrivalsOf(records.calls, text);
    // A server that only redirects the client writes nothing.
    return {
      text,
      arrivals,
      stored: arrivals.filter(({ to, atMs }) => records.disks.wroteAt(to, atMs, text)),
    };
  });
  const resent = candidates.filter(({ arrivals }) => arrivals.length > 1);
  // If the servers store nothing, we can still identify the write if no other one arrived twice.
  const isOnlyResent =
    resent.length === 1 &&
    texts.length <= MAX_CANDIDATES &&
    candidates.every(({ stored }) => stored.length === 0);
  const found =
    candidates.findLast(({ stored }) => stored.length > 1) ??
    (texts.length === 1 ? candidates[0] : undefined) ??
    (isOnlyResent ? resent[0] : undefined);
  if (found === undefined) return explainLateForward(records, texts.slice(-MAX_CANDIDATES));
  const { text, arrivals, stored } = found;
  // A busy server batches its writes, so we can't always match a write with the request that caused it.
  const relevant = stored.length > 1 ? stored : arrivals;
  const [first, again] = [relevant[0], relevant.at(-1)];
  if (first === undefined || again === undefined) return undefined;
  if (first !== again) return describeRetry(records, text, first, again);
  const once = { sentence: say('arrived once', { value: text, node: first.to }), events: [] };
  return explainLateForward(records, [text]) ?? once;
}

/** Finds a request between servers that was sent during a write, and stored after the client had its answer. */
function explainLateForward({ calls, disks }: Records, texts: readonly string[]): Finding | undefined {
  const candidates = texts.flatMap((value) => {
    const write = arrivalsOf(calls, value).findLast(({ returnedMs }) => returnedMs !== undefined);
    if (write?.returnedMs === undefined) return [];
    const { from: client, scope, returnedMs } = write;
    return calls.exchanges
      .filter((one) => one.scope === scope && one.from !== client && one.sentMs < returnedMs)
      .filter(({ request }) => request.includes(value))
      .flatMap((one) => one.arrivalsMs.map((atMs) => ({ ...one, atMs, value, returnedMs })))
      .filter(({ to, atMs }) => atMs > returnedMs && disks.wroteAt(to, atMs, value));
  });
  const late = candidates.sort((a, b) => a.atMs - b.atMs).at(-1);
  if (late === undefined) return explainDuplicateForward({ calls, disks }, texts);
  const { from, to: node, method, value, atMs } = late;
  const times = { sent: formatMs(late.sentMs), at: formatMs(atMs), returned: formatMs(late.returnedMs) };
  return {
    sentence: say('forwarded late', { from, node, method, value, ...times }),
    events: [{ node, atMs }],
  };
}

/** Finds a request between servers that arrived twice, with another write to the key in between. */
function explainDuplicateForward(
  { calls, disks }: Pick<Records, 'calls' | 'disks'>,
  texts: readonly string[],
): Finding | undefined {
  const writes = texts.flatMap((value) => arrivalsOf(calls, value).map((one) => ({ ...one, value })));
  for (const { from: client, scope, value } of writes.toReversed()) {
    const forwards = calls.exchanges.filter(
      (one) => one.scope === scope && one.from !== client && one.request.includes(value),
    );
    for (const { from, to: node, method, arrivalsMs } of forwards) {
      const [firstMs = 0, atMs = 0] = [arrivalsMs[0], arrivalsMs.at(-1)];
      const other = writes.findLast((one) => one.value !== value && one.atMs > firstMs && one.atMs < atMs);
      if (other === undefined) continue;
      // If the disk is busy, the server stores the request with its next batch.
      const storedMs = disks.copyOn(node, atMs + WRITE_MS, value)?.write.atMs ?? -1;
      if (storedMs < atMs && !disks.wroteAt(node, atMs, value)) continue;
      const times = { firstAt: formatMs(firstMs), at: formatMs(atMs) };
      const parts = [
        say('delivered again', { from, node, method, value, ...times }),
        say('stored the duplicate', { node, other: other.value }),
      ];
      return {
        sentence: say('sentences', { parts }),
        events: [firstMs, atMs].map((ms) => ({ node, atMs: ms })),
      };
    }
  }
  return undefined;
}

/**
 * Returns, in order, each arrival of a request that contains this text. Only requests from the original sender count.
 */
function arrivalsOf({ exchanges }: CallHistory, text: string): Arrival[] {
  const carriers = exchanges.filter(({ request }) => request.includes(text));
  return carriers
    .filter(({ from }) => from === carriers[0]?.from)
    .flatMap((exchange) => exchange.arrivalsMs.map((atMs) => ({ ...exchange, atMs })))
    .sort((a, b) => a.atMs - b.atMs);
}

function describeRetry(
  { calls, disks, boots }: Records,
  value: string,
  first: Arrival,
  again: Arrival,
): Finding {
  const { from, to: node, method, atMs } = again;
  const times = { firstAt: formatMs(first.atMs), at: formatMs(atMs) };
  const id = first.sentMs === again.sentMs && first.to === node ? 'delivered again' : 'arrived again';
  const parts = [say(id, { method, from, value, first: first.to, node, ...times })];
  const copy = disks.copyOn(node, atMs, value);
  const boot = boots.findLast((one) => one.node === node && one.atMs > first.atMs && one.atMs <= atMs);
  if (copy !== undefined) parts.push(say('knew it', { node, key: copy.key }));
  const change = describeChange(calls, first, again);
  parts.push(...change);
  const isReplica = replicasOf(calls, node, again.scope).includes(first.to);
  if (!isReplica) parts.push(say('different groups', { first: first.to, node }));
  if (boot !== undefined) {
    // If the retry differs from the original, it may look like a new write regardless of what the server saved.
    const saved = change.length === 0 ? describeSaved({ calls, disks }, again, value, boot.atMs) : [];
    parts.push(...(saved.length > 0 ? saved : [say('restarted between', { node, at: formatMs(boot.atMs) })]));
  } else if (node === first.to)
    parts.push(
      say((first.reply?.sentMs ?? Infinity) > atMs ? 'still pending' : 'already answered', { node }),
    );
  else if (copy !== undefined && isReplica)
    parts.push(say('replicated between', { at: formatMs(copy.write.atMs), trigger: copy.write.trigger }));
  const between = calls.exchanges.filter(
    (one) =>
      one.method === method &&
      one.reply !== undefined &&
      one.sentMs > first.atMs &&
      one.sentMs < again.sentMs,
  );
  const count = new Set(between.map(({ request }) => request).filter((text) => !text.includes(value))).size;
  if (count >= MANY_REQUESTS) parts.push(say('many between', { count, method }));
  const events = [
    { node: first.to, atMs: first.atMs },
    { node, atMs },
    ...(boot === undefined ? [] : [boot]),
  ];
  return { sentence: say('sentences', { parts }), events };
}

/**
 * Quotes what a restarted server had saved about a client. It looks in the disk entry that also held the client's
 * write.
 */
function describeSaved(
  { calls, disks }: Pick<Records, 'calls' | 'disks'>,
  retry: Arrival,
  value: string,
  bootMs: number,
): Sentence[] {
  const { from, to: node, request } = retry;
  const copy = disks.copyOn(node, bootMs, value);
  if (copy === undefined) return [];
  const { key, write } = copy;
  const [found, earlier] = [bootMs, write.atMs].map((atMs) =>
    findClientRecord(calls, retry, disks.contentOf(node, key, atMs)),
  );
  // A record that contains the value is only a copy of the request, such as a log entry.
  if (found === undefined || found.record.includes(value)) return [];
  return [
    say('saved record', { ...found, node, at: formatMs(bootMs), from, key, request: quote(request) }),
    say(found.record === earlier?.record ? 'same record' : 'check the record', { key, value }),
  ];
}

/**
 * Quotes the first field in which a retry differs from the original request. It skips a number that seems to
 * acknowledge earlier results: one that has grown, but not past a number that stayed the same, and that no server
 * has assigned.
 */
function describeChange({ exchanges }: CallHistory, original: Exchange, retry: Exchange): Sentence[] {
  const fieldsOf = (text = ''): string[] => text.split(/, |[{}]/);
  const numberIn = (field = ''): number => Number(/^\w+: (\d+)$/.exec(field)?.[1]);
  const [before, after] = [fieldsOf(original.request), fieldsOf(retry.request)];
  const isAcknowledgement = (field: string, at: number): boolean =>
    numberIn(field) > numberIn(before[at]) &&
    after.some((other, i) => other === before[i] && numberIn(other) >= numberIn(field)) &&
    !exchanges.some(({ from, reply }) => from === retry.from && fieldsOf(reply?.text).includes(field));
  const at = after.findIndex((field, i) => field !== before[i] && !isAcknowledgement(field, i));
  return at < 0
    ? []
    : [say('retry differs', { before: quote(before[at] ?? ''), after: quote(after[at] ?? '') })];
}
