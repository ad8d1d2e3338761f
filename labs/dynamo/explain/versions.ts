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
  IN_FLIGHT_MS,
  kindsOfCalls,
  leadOf,
  methodOf,
  movesOf,
  quote,
  restartAfter,
  restartOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, Move, Stamp, Wrote } from '@lockstep/test-harness/explain';
import { formatMs, type Sentence } from '@lockstep/test-harness/suite';
import type { Entry, Lost, Stale } from './leads.ts';
import { say } from './words.ts';
import { reusedDot, versionsIn } from './writer.ts';

/** Enough to show an entry's clock and its first versions. */
const ENTRY_CHARACTERS = 240;

/** Says who stored a missing version, who dropped it, and whether it reached the server that misses it. */
export function* lostVersion(run: FailedRun): Iterable<Finding> {
  const lead = leadOf<Lost>(run, 'lost');
  if (lead === undefined) return;
  const { text: value, missingOn: node = run.violation.node ?? '' } = lead;
  const moves = movesOf(run, value);
  const [first] = moves;
  const reused = reusedDot(run, lead);
  if (reused !== undefined) yield reused;
  else yield* earlyConfirmation(run, lead, moves);
  if (first === undefined) return;
  const nodes = holdersAt(moves);
  // A stand-in rightly deletes its copy after a handoff, so an overwrite says more.
  const drops = moves.filter(({ isDrop }) => isDrop);
  const drop = drops.find((move) => contentOf(move.write, move.key) !== undefined) ?? drops.at(-1);
  if (drop !== undefined && (nodes.length === 0 || contentOf(drop.write, drop.key) !== undefined)) {
    const earlier = writesTo(run, first).findLast(
      (write) =>
        write.atMs < first.atMs && (write.lostMs !== undefined || contentOf(write, first.key) === undefined),
    );
    // While other servers have the version, a server that doesn't miss it may have been right to drop it.
    const isCause = nodes.length === 0 || drop.node === node;
    // A handoff rightly ends with a deletion, so the fault lies with the server that ignored the version.
    const [ignorer] = contentOf(drop.write, drop.key) === undefined ? ignorersOf(run, value, drop.atMs) : [];
    if (ignorer !== undefined) yield describeDelivery(run, ignorer, value, first, nodes);
    yield {
      summary: isCause ? say('lost/dropped', { node: drop.node, value }) : undefined,
      evidence: [
        earlier && describeChange(earlier, first.key),
        !reused && describeChange(first.write, first.key),
        { at: drop.write, sentence: describeMove(drop, value) },
      ],
    };
  }
  const restarts = nodes.flatMap(
    (one) => restartAfter(run, moves.findLast((move) => move.node === one) ?? first) ?? [],
  );
  const matters = restarts.some((boot) => boot.node === node) || deliveriesOf(run, value, node).length === 0;
  yield { evidence: matters ? restarts.map(describeBoot) : [] };
  const isUnstored = nodes.length > 0 && moves.every((move) => move.node !== node);
  yield isUnstored
    ? describeDelivery(run, node, value, first, nodes)
    : { evidence: [describeHolders(moves, value)] };
}

/** Reports a write that was confirmed before enough servers had it on disk. */
function earlyConfirmation(
  run: FailedRun,
  { text: value, confirmed }: Lost,
  moves: readonly Move[],
): Finding[] {
  if (confirmed === undefined) return [];
  const { atMs, quorum } = confirmed;
  const writes = writesWith(run, value);
  const lost = writes.find(({ lostMs }) => lostMs !== undefined);
  // The server that confirmed the write has the lines that matter, and the later reader doesn't.
  const decision = factsOf(run, 'seen').find((one) => one.atMs === atMs && one.seen.kind === 'written');
  const evidence = [
    { at: { atMs }, sentence: say('confirmed', { value }) },
    lost && { at: lost, sentence: describeWrite(lost) },
  ];
  if (writes.length === 0)
    return showsValues(run) ? [{ summary: say('lost/unwritten', { value }), decision, evidence }] : [];
  // The record has omitted some writes.
  if (moves.length === 0 && writes.some(({ lostMs }) => lostMs === undefined)) return [];
  const durable = moves.filter(({ write }) => (write.durableMs ?? Infinity) <= atMs);
  const { size: count } = new Set(durable.map(({ node }) => node));
  // If enough servers got the version but ignored it, waiting longer wouldn't have helped.
  if (count + ignorersOf(run, value, atMs).length >= quorum) return [];
  return [{ summary: say('lost/confirmed early', { value, count, quorum }), decision, evidence }];
}

/** True if the record is complete, and the code stores values without an encoding of its own. */
function showsValues(run: FailedRun): boolean {
  const entries = factsOf(run, 'wrote').flatMap((write) => write.entries);
  // A symbol stands for content that the record has omitted.
  if (factsOf(run, 'gap').length > 0 || entries.some(([, content]) => typeof content === 'symbol'))
    return false;
  return entries.some((entry) => versionsIn(entry).length > 0);
}

/** Returns the servers that had got a request with the value by then, and never tried to store it. */
function ignorersOf(run: FailedRun, value: string, untilMs: number): NodeId[] {
  const writers = new Set(writesWith(run, value).map(({ node }) => node));
  return run.servers.filter(
    (node) =>
      !writers.has(node) &&
      deliveriesOf(run, value, node).some(({ kind, atMs }) => kind === 'received' && atMs <= untilMs),
  );
}

function writesWith(run: FailedRun, value: string): Wrote[] {
  return factsOf(run, 'wrote').filter(({ entries }) => contains(entries, value));
}

function describeDelivery(
  run: FailedRun,
  node: NodeId,
  value: string,
  first: Move,
  nodes: readonly NodeId[],
): Finding {
  const at = deliveriesOf(run, value, node).at(-1);
  if (at !== undefined) {
    const { call, kind } = at;
    const values = { node, value, method: methodOf(call), from: kind === 'received' ? call.node : call.to };
    const entries = [node, ...nodes.slice(0, 1)].map((one) => describeEntry(run, one, first.key));
    const isDiscarded = writesWith(run, value).some(
      (write) => write.node === node && (write.lostMs ?? 0) > at.atMs,
    );
    return {
      summary: isDiscarded ? say('lost/crashed', { node, value }) : say(`lost/${kind}`, values),
      evidence: [{ at, sentence: say('got', values) }, ...entries],
    };
  }
  // Replication isn't to blame for a version that may still be on its way.
  if (factsOf(run, 'gap').length > 0 || first.atMs > run.endMs - IN_FLIGHT_MS)
    return {
      evidence: [describeChange(first.write, first.key), describeHolders(movesOf(run, value), value)],
    };
  const calls = factsOf(run, 'sent').filter(
    (call) => call.to === node && nodes.includes(call.node) && call.atMs >= first.atMs,
  );
  const { atMs: lastMs } = calls.at(-1) ?? first;
  return {
    summary: say('lost/never sent', { value, nodes, node }),
    evidence: [
      describeChange(first.write, first.key),
      ...kindsOfCalls(calls).slice(0, 2).map(describeCalls),
      lastMs < run.endMs - IN_FLIGHT_MS && say('no calls since', { nodes, node, at: formatMs(lastMs) }),
    ],
  };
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
  const subject = back ?? moves.findLast(({ node }) => node === replaced?.node) ?? moves.at(-1);
  if (subject === undefined) return [];
  const { node, key } = subject;
  const before = writesTo(run, subject)
    .filter(({ atMs }) => atMs < (back?.atMs ?? Infinity))
    .slice(-2);
  const last = before.at(-1);
  const isDeleted = last !== undefined && contentOf(last, key) === undefined;
  const nodes = isDeleted ? holdersAt(moves, last.atMs) : [];
  const restart = last && restartOf(run, node, last.atMs, back?.atMs);
  const keeper = kept.find((one) => one !== node);
  const evidence = [
    replaced?.node !== undefined && {
      at: { node: replaced.node, atMs: replaced.atMs },
      sentence: say('was replaced', { value, node: replaced.node }),
    },
    ...before
      .slice(isDeleted ? 0 : -1)
      .map((at) =>
        at === last && nodes.length > 0
          ? { at, sentence: say('erased early', { node, key: quote(key), value, nodes }) }
          : describeChange(at, key),
      ),
    restart && describeBoot(restart),
  ];
  const others = kept.length > 0 && say('never dropped', { value, nodes: kept });
  // A replica may keep an old version until it gets the new one, so that is no headline.
  if (back === undefined)
    return [{ evidence: [...evidence, others, keeper !== undefined && describeEntry(run, keeper, key)] }];
  const again = { at: back.write, sentence: describeMove(back, value) };
  const isTombstone =
    before.length > 1 && before.every((write) => versionsIn([contentOf(write, key)]).length === 0);
  const summary =
    isTombstone && nodes.length > 0
      ? say('erased early', { node, key: quote(key), value, nodes })
      : say('stale/back', { node, value });
  return [{ summary, evidence: [...evidence, again, others] }];
}

/** Shows the disk entry whose metadata is too large. */
export function largeEntry(run: FailedRun): Finding[] {
  const [lead, { node = '' }] = [leadOf<Entry>(run, 'entry'), run.violation];
  const found = lead && [...(run.disks.get(node) ?? [])].find((entry) => contains(entry, lead.text));
  return found === undefined ? [] : [{ evidence: [describeEntry(run, node, found[0])] }];
}

function describeEntry({ disks }: FailedRun, node: NodeId, key: string): Sentence | false {
  const content = disks.get(node)?.get(key);
  return (
    content !== undefined &&
    say('entry', { node, key: quote(key), content: detailOf(content, ENTRY_CHARACTERS) })
  );
}

function describeBoot(at: Stamp): Evidence {
  return { at, sentence: say('booted', { node: at.node }) };
}

function describeChange(at: Wrote, key: string): Evidence {
  if (at.lostMs !== undefined) return { at, sentence: describeWrite(at) };
  const content = contentOf(at, key);
  const values = { node: at.node, key: quote(key), content: detailOf(content, ENTRY_CHARACTERS) };
  return { at, sentence: say(content === undefined ? 'erased' : 'wrote', values) };
}

function writesTo(run: FailedRun, { node, key }: Move): Wrote[] {
  return factsOf(run, 'wrote').filter(
    (write) => write.node === node && write.entries.some(([name]) => name === key),
  );
}

function contentOf({ entries }: Wrote, key: string): unknown {
  return entries.find(([name]) => name === key)?.[1];
}
