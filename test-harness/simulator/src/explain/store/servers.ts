/* What a server knew and did when it answered. */
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../../text/index.ts';
import type { Applied, Replied, Stamp } from '../../trace/record.ts';
import { differences, hasString, outline, showPath } from './data.ts';
import { seenIn, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** A snapshot that a server took or restored. The data is missing if it's very large. */
export interface Snapshot extends Stamp {
  readonly seen: { readonly index: number; readonly data: unknown };
}

/** Quotes a reply, and says whether its server was the leader and had waited for the log. */
export function describeAnswer(store: StoreRun, answer: Replied): Sentence[] {
  const { node, atMs, call, value } = answer;
  const quoted = say('answered', {
    node,
    at: formatMs(atMs),
    request: outline(call.value),
    reply: outline(value),
  });
  return [quoted, ...describeRole(store, answer), ...describeWait(store, answer)];
}

function describeRole(store: StoreRun, answer: Replied): Sentence[] {
  const { node, atMs } = answer;
  const own = seenIn(store.sinceBoot(answer), 'status').at(-1)?.seen;
  if (own === undefined) return [];
  // A leader that steps down may still answer the requests that it had accepted.
  if (seenIn(store.sinceBoot(answer), 'started').some((one) => one.atMs === answer.received.atMs)) return [];
  if (!own.isLeader) return [say('not the leader', { node })];
  const leader = store.leaderOf(store.groupOf(node), atMs);
  if (leader === undefined || leader.node === node) return [];
  return [
    say('deposed', {
      node,
      term: own.term,
      other: leader.node,
      later: leader.seen.term,
      at: formatMs(leader.atMs),
    }),
  ];
}

function describeWait(store: StoreRun, answer: Replied): Sentence[] {
  const { node, received } = answer;
  const facts = store.sinceBoot(answer);
  const during = facts.slice(facts.indexOf(received) + 1);
  const next = during.findIndex(({ kind, atMs }) => kind === 'received' || atMs > received.atMs);
  const [started] = seenIn(next < 0 ? during : during.slice(0, next), 'started');
  if (started === undefined) {
    if (seenIn(during, 'lease').length > 0) return describeLease(store, answer);
    // A duplicate of a logged write may get its remembered result at once.
    const isRetry = store.operations.some(
      ({ input, copies: [first] }) =>
        first !== undefined &&
        first.atMs < received.atMs &&
        'value' in input &&
        hasString(answer.call.value, input.value),
    );
    const isAtOnce = received.atMs === answer.atMs && seenIn(during, 'read index').length === 0;
    return isAtOnce && !isRetry && store.groupOf(node).length > 1 ? [say('from memory', {})] : [];
  }
  const { index, term } = started.seen;
  const applied = lastApplied(store, answer);
  if (applied < index) return [say('before its entry', { node, index, applied })];
  const rival = store
    .groupOf(node)
    .flatMap((one) => seenIn(store.factsOf(one), 'started'))
    .some(({ seen }) => seen.index === index && seen.term > term);
  const entry = store.logOf(node).find((one) => one.index === index);
  return rival && entry !== undefined
    ? [say('another entry', { index, term, command: outline(entry.command) })]
    : [];
}

function describeLease(store: StoreRun, answer: Replied): Sentence[] {
  const { node, atMs } = answer;
  const latest = new Map(
    store.sinceBoot(answer).flatMap((one) => (one.kind === 'returned' ? [[one.call.to, one] as const] : [])),
  );
  const last = [...latest.values()].sort((a, b) => b.call.atMs - a.call.atMs)[
    Math.floor(store.groupOf(node).length / 2) - 1
  ];
  if (last === undefined || store.leaderOf(store.groupOf(node), atMs)?.node === node) return [];
  return [say('lease', { sent: formatMs(atMs - last.call.atMs), returned: formatMs(atMs - last.atMs) })];
}

/** Returns the last index that a server had been given at some point. */
export function lastApplied(store: StoreRun, at: Stamp): number {
  return store.sinceBoot(at).findLast((one): one is Applied => one.kind === 'applied')?.index ?? 0;
}

/** Returns the snapshots that a server had restored by some time, in any boot. */
export function restoresOf(store: StoreRun, { node, atMs }: Pick<Stamp, 'node' | 'atMs'>): Snapshot[] {
  return seenIn(store.factsOf(node), 'snapshot restored').filter((one) => one.atMs <= atMs);
}

/** Says when a server was given a snapshot, and outlines its contents. */
export function describeRestore(store: StoreRun, snapshot: Snapshot): Sentence {
  const { node, atMs, seen } = snapshot;
  const isAtBoot = store.sinceBoot(snapshot).every(({ kind }) => kind !== 'received');
  const values = {
    node,
    at: formatMs(atMs),
    index: seen.index,
    data: seen.data === undefined ? '…' : outline(seen.data, 220),
  };
  return say(
    store.isAlone ? 'restarted from save' : isAtBoot ? 'restarted from a snapshot' : 'got a snapshot',
    values,
  );
}

/** Finds the first index at which two replicas took different snapshots. After a wrong result, that is no news. */
export function describeDivergence(store: StoreRun, untilMs = Infinity): Sentence[] {
  const known = new Map<string, Snapshot>();
  for (const second of seenIn(store.run.facts, 'snapshot taken')) {
    if (second.atMs > untilMs) break;
    const { index } = second.seen;
    const id = `${store.groupOf(second.node).join()} ${index}`;
    const first = known.get(id) ?? second;
    known.set(id, first);
    const found = first === second ? [] : differences(first.seen.data, second.seen.data);
    if (found.length === 0) continue;
    const nameOf = ({ node, atMs }: Snapshot): string =>
      first.node === second.node ? `${node} (${formatMs(atMs)})` : node;
    const sides = [first, second].map((snapshot) => {
      const facts = store.sinceBoot(snapshot);
      const restored = seenIn(facts, 'snapshot restored').at(-1)?.seen.index;
      const hasLed = seenIn(facts, 'status').some(({ seen }) => seen.isLeader);
      const past = [
        say(hasLed ? 'has led' : 'has not led', {}),
        ...(restored === undefined ? [] : [say('has restored', { index: restored })]),
      ];
      return say('side', { node: nameOf(snapshot), past });
    });
    const parts = found.slice(0, 3).map(({ path, one, other }) =>
      say('difference', {
        path: showPath(path),
        one: outline(one, 90),
        other: outline(other, 90),
        first: nameOf(first),
        second: nameOf(second),
      }),
    );
    return [say('diverged', { index, at: formatMs(second.atMs), parts, sides })];
  }
  return [];
}
