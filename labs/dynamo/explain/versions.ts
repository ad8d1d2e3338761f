/* Follows one version of a key across the servers' disks and messages. */
import type { NodeId } from '@lockstep/api';
import {
  contains,
  deliveriesOf,
  describeCalls,
  describeHolders,
  describeMove,
  describeWrite,
  detailOf,
  factsOf,
  holdersAt,
  kindsOfCalls,
  leadOf,
  methodOf,
  movesOf,
  paragraph,
  quote,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { FailedRun, Finding, Move, Wrote } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import type { Entry, Lost, Stale } from './leads.ts';
import { say } from './words.ts';

/** Enough to show an entry's clock and its first versions. */
const ENTRY_CHARACTERS = 240;

/** Says who stored a missing version, who dropped it, and whether it reached the server that misses it. */
export function* lostVersion(run: FailedRun): Iterable<Finding> {
  const lead = leadOf<Lost>(run, 'lost');
  if (lead === undefined) return;
  const { text: value, confirmed, missingOn: node = run.violation.node ?? '' } = lead;
  const moves = movesOf(run, value);
  const [first] = moves;
  if (first === undefined) return;
  const durable = new Set(
    moves
      .filter(({ write }) => (write.durableMs ?? Infinity) <= (confirmed?.atMs ?? 0))
      .map((one) => one.node),
  );
  if (confirmed !== undefined && durable.size < confirmed.quorum)
    yield* paragraph([
      say('confirmed early', {
        value,
        at: formatMs(confirmed.atMs),
        count: durable.size,
        quorum: confirmed.quorum,
      }),
    ]);
  const nodes = holdersAt(moves);
  // A stand-in rightly deletes its copy after a handoff, so an overwrite says more.
  const drops = moves.filter(({ isDrop }) => isDrop);
  const drop = drops.find((move) => contentOf(move.write, move.key) !== undefined) ?? drops.at(-1);
  if (drop !== undefined && (nodes.length === 0 || contentOf(drop.write, drop.key) !== undefined)) {
    const earlier = writesTo(run, first).findLast(
      (write) =>
        write.atMs < first.atMs && (write.lostMs !== undefined || contentOf(write, first.key) === undefined),
    );
    yield* paragraph(
      [
        earlier && describeChange(earlier, first.key),
        describeChange(first.write, first.key),
        describeMove(drop, value),
      ],
      [first, drop],
    );
  }
  const restarted = nodes.filter((one) =>
    restartOf(run, one, moves.findLast((move) => move.node === one)?.atMs),
  );
  yield* paragraph([
    describeHolders(moves, value),
    restarted.length > 0 &&
      (restarted.includes(node) || deliveriesOf(run, value, node).length === 0) &&
      say('restarted since', { nodes: restarted }),
    ...(nodes.length === 0 || moves.some((move) => move.node === node)
      ? []
      : describeDelivery(run, node, value, first, nodes)),
  ]);
}

function describeDelivery(
  run: FailedRun,
  node: NodeId,
  value: string,
  first: Move,
  holders: readonly NodeId[],
): Sentence[] {
  const delivery = deliveriesOf(run, value, node).at(-1);
  if (delivery !== undefined) {
    const { call, atMs, kind } = delivery;
    const got = say(`${kind}, not stored`, {
      node,
      at: formatMs(atMs),
      method: methodOf(call),
      from: kind === 'received' ? call.node : call.to,
    });
    return [got, ...[node, ...holders.slice(0, 1)].flatMap((one) => describeEntry(run, one, first.key))];
  }
  if (factsOf(run, 'gap').length > 0) return [];
  const calls = factsOf(run, 'sent').filter(
    (call) => call.to === node && holders.includes(call.node) && call.atMs >= first.atMs,
  );
  const last = calls.at(-1);
  return [
    say('never received', { node }),
    ...kindsOfCalls(calls).slice(0, 2).map(describeCalls),
    say('no calls since', { nodes: holders, node, at: formatMs((last ?? first).atMs) }),
  ];
}

/** Says who kept a replaced version, and what a server had on disk before it stored that version again. */
export function staleVersion(run: FailedRun): Finding[] {
  const lead = leadOf<Stale>(run, 'stale');
  if (lead === undefined) return [];
  const { text: value, replaced } = lead;
  const moves = movesOf(run, value);
  const hasDropped = (node: NodeId, untilMs: number): boolean =>
    moves.some(
      (one) => one.node === node && one.isDrop && one.atMs >= (replaced?.atMs ?? 0) && one.atMs <= untilMs,
    );
  const back = moves.find(
    ({ node, atMs, isDrop }) =>
      !isDrop && (hasDropped(node, atMs) || (node === replaced?.node && atMs > replaced.atMs)),
  );
  const kept = holdersAt(moves, back?.atMs).filter(
    (node) => !hasDropped(node, Infinity) && node !== back?.node,
  );
  const opening = [
    replaced?.node !== undefined &&
      say('replaced', { value, node: replaced.node, at: formatMs(replaced.atMs) }),
    kept.length > 0 && say('never dropped', { value, nodes: kept }),
  ];
  const subject = back ?? moves.findLast(({ node }) => node === replaced?.node) ?? moves.at(-1);
  if (subject === undefined) return [];
  const before = writesTo(run, subject)
    .filter(({ atMs }) => atMs < (back?.atMs ?? Infinity))
    .slice(-2);
  const last = before.at(-1);
  const isDeleted = last !== undefined && contentOf(last, subject.key) === undefined;
  const nodes = isDeleted ? holdersAt(moves, last.atMs) : [];
  const restart = last && restartOf(run, subject.node, last.atMs, back?.atMs);
  return paragraph(
    [
      ...opening,
      ...before.slice(isDeleted ? 0 : -1).map((write) => describeChange(write, subject.key)),
      isDeleted && say(nodes.length > 0 ? 'still held' : 'not held', { nodes }),
      restart && say('restarted', { node: restart.node, at: formatMs(restart.atMs) }),
      ...(back === undefined
        ? kept
            .filter((node) => node !== subject.node)
            .slice(0, 1)
            .flatMap((node) => describeEntry(run, node, subject.key))
        : [describeMove(back, value)]),
    ],
    [last, back],
  );
}

/** Shows the disk entry whose metadata is too large. */
export function largeEntry(run: FailedRun): Finding[] {
  const [lead, { node = '' }] = [leadOf<Entry>(run, 'entry'), run.violation];
  const found = lead && [...(run.disks.get(node) ?? [])].find((entry) => contains(entry, lead.text));
  return found === undefined ? [] : paragraph(describeEntry(run, node, found[0]));
}

function describeEntry({ disks }: FailedRun, node: NodeId, key: string): Sentence[] {
  const content = disks.get(node)?.get(key);
  return content === undefined
    ? []
    : [say('entry', { node, key: quote(key), content: detailOf(content, ENTRY_CHARACTERS) })];
}

function describeChange(write: Wrote, key: string): Sentence {
  const content = contentOf(write, key);
  if (write.lostMs !== undefined) return describeWrite(write);
  const values = { node: write.node, at: formatMs(write.atMs), key: quote(key) };
  return content === undefined
    ? say('deleted', values)
    : say('set', { ...values, content: detailOf(content, ENTRY_CHARACTERS) });
}

function writesTo(run: FailedRun, { node, key }: Move): Wrote[] {
  return factsOf(run, 'wrote').filter(
    (write) => write.node === node && write.entries.some(([name]) => name === key),
  );
}

function contentOf({ entries }: Wrote, key: string): unknown {
  return entries.find(([name]) => name === key)?.[1];
}
