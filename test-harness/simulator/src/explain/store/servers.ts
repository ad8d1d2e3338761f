/* What a server knew and did when it answered. */
import type { Sentence } from '@lockstep/sentences';
import { formatMs } from '../../text/index.ts';
import { OMITTED, type Applied, type Replied, type Stamp } from '../../trace/record.ts';
import { describeDeposed, lastConfirmation } from '../leaders.ts';
import { quote } from '../values.ts';
import { roleAt } from '../facts.ts';
import { differences, showPath } from './data.ts';
import { seenIn, type StoreRun } from './store-run.ts';
import { say } from './words.ts';

/** A snapshot that a server took or restored. The data is missing if it's very large. */
export interface Snapshot extends Stamp {
  readonly seen: { readonly index: number; readonly data: unknown };
}

/** Quotes a reply, and says whether its server was the leader and had waited for the log. */
export function describeAnswer(store: StoreRun, answer: Replied): Sentence[] {
  const { node, atMs, call, value, received } = answer;
  const facts = store.sinceBoot(answer);
  const during = facts.slice(facts.indexOf(received) + 1);
  const next = during.findIndex((one) => one.kind === 'received' || one.atMs > received.atMs);
  const [started] = seenIn(next < 0 ? during : during.slice(0, next), 'started');
  const parts = [
    say('answered', { node, at: formatMs(atMs), request: quote(call.value), reply: quote(value) }),
  ];
  // A leader that steps down may still answer the requests that it had accepted.
  if (started !== undefined) return [...parts, ...describeWait(store, answer, started.seen)];
  const group = store.groupOf(node);
  const deposed = describeDeposed(store.run, group, answer);
  parts.push(
    ...(roleAt(store.run, node, atMs)?.isLeader === false ? [say('not the leader', { node })] : deposed),
  );
  if (seenIn(during, 'lease').length > 0) {
    const last = lastConfirmation(store.run, group, answer);
    if (last !== undefined && deposed.length > 0)
      parts.push(
        say('lease', { sent: formatMs(atMs - last.call.atMs), returned: formatMs(atMs - last.atMs) }),
      );
    return parts;
  }
  // A duplicate of a logged write may get its remembered result at once.
  const isRetry = (store.writeIn(call)?.copies[0]?.atMs ?? Infinity) < received.atMs;
  const isAtOnce = received.atMs === atMs && seenIn(during, 'read index').length === 0;
  return isAtOnce && !isRetry && group.length > 1 ? [...parts, say('from memory', {})] : parts;
}

/** Reports a reply that didn't wait for its own entry. */
function describeWait(
  store: StoreRun,
  answer: Replied,
  { index, term }: { index: number; term: number },
): Sentence[] {
  const [{ node }, applied] = [answer, lastApplied(store, answer)];
  if (applied < index) return [say('before its entry', { node, index, applied })];
  const entry = store.logOf(node).find((one) => one.index === index);
  if (entry === undefined || (store.proposalOf(entry)?.atMs ?? 0) <= answer.received.atMs) return [];
  return [say('another entry', { index, term, command: quote(entry.command) })];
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
  const id = store.isAlone
    ? 'restarted from save'
    : isAtBoot
      ? 'restarted from a snapshot'
      : 'got a snapshot';
  return say(id, { node, at: formatMs(atMs), index: seen.index, data: quote(seen.data ?? OMITTED, 220) });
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
        one: quote(one, 90),
        other: quote(other, 90),
        first: nameOf(first),
        second: nameOf(second),
      }),
    );
    return [say('diverged', { index, at: formatMs(second.atMs), parts, sides })];
  }
  return [];
}
