/*
 * Follows a version that a read is missing across the servers' disks and messages. We ask, in this order:
 *
 * 1. Did the writer reuse a dot, or confirm the write before a quorum had stored it?
 * 2. Did a server store the version, and drop it later?
 * 3. Did a message bring the version to the server that misses it?
 *
 * A "move" is a disk write with which a server stored the version or dropped it.
 */
import type { NodeId } from '@lockstep/api';
import {
  deliveriesOf,
  describeCalls,
  describeHolders,
  describeMove,
  describeWrite,
  factsOf,
  holdersAt,
  IN_FLIGHT_MS,
  kindsOfCalls,
  leadOf,
  methodOf,
  movesOf,
  restartAfter,
} from '@lockstep/test-harness/explain';
import type { Evidence, FailedRun, Finding, Move, Stamp } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { describeBoot, describeChange, describeEntry, isDeletion, writesTo, writesWith } from './disks.ts';
import type { Lost, ReplicationStall } from './leads.ts';
import { say } from './words.ts';
import { reusedDot, versionsIn } from './writer.ts';

/** The history of a version that was on at least one disk. */
interface History {
  readonly value: string;
  readonly moves: readonly Move[];
  readonly first: Move;
  /** The servers that have the version on disk at the end. */
  readonly holders: readonly NodeId[];
}

/** Says who stored a missing version, who dropped it, and whether it reached the server that misses it. */
export function* lostVersion(run: FailedRun): Iterable<Finding> {
  const lead = leadOf<Lost>(run, 'lost') ?? leadOf<ReplicationStall>(run, 'stall')?.lost;
  if (lead === undefined) return;
  const value = lead.text;
  const missingOn = lead.missingOn ?? run.violation.node ?? '';
  const moves = movesOf(run, value);

  const reuse = reusedDot(run, lead);
  if (reuse !== undefined) yield reuse;
  else yield* earlyConfirmation(run, lead, moves);

  const [first] = moves;
  if (first === undefined) return;
  const history = { value, moves, first, holders: holdersAt(moves) };
  yield* explainDrop(run, history, missingOn, reuse !== undefined);
  yield { evidence: describeRestarts(run, history, missingOn) };

  const wasNeverStored = moves.every(({ node }) => node !== missingOn);
  if (wasNeverStored && history.holders.length > 0) yield explainDelivery(run, history, missingOn);
  else yield { evidence: [describeHolders(moves, value)] };
}

/** Reports a write that was confirmed before enough servers had it on disk. */
function earlyConfirmation(run: FailedRun, lead: Lost, moves: readonly Move[]): Finding[] {
  const { text: value, confirmed } = lead;
  if (confirmed === undefined) return [];
  const { atMs, quorum } = confirmed;
  const writes = writesWith(run, value);
  const discarded = writes.find(({ lostMs }) => lostMs !== undefined);
  const evidence = [
    { at: { atMs }, sentence: say('confirmed', { value }) },
    discarded && { at: discarded, sentence: describeWrite(discarded) },
  ];
  // The server that confirmed the write has the lines that matter, and the later reader doesn't.
  const decision = factsOf(run, 'seen').find((fact) => fact.atMs === atMs && fact.seen.kind === 'written');

  if (writes.length === 0) {
    if (!areValuesVisible(run)) return [];
    return [{ summary: say('lost/unwritten', { value }), decision, evidence }];
  }
  // A write that survived should be among the moves. If it isn't, the record is incomplete and we can't count.
  if (moves.length === 0 && writes.some(({ lostMs }) => lostMs === undefined)) return [];

  const durable = moves.filter(({ write }) => (write.durableMs ?? Infinity) <= atMs);
  const count = new Set(durable.map(({ node }) => node)).size;
  // If enough servers got the version but ignored it, waiting longer wouldn't have helped.
  if (count + serversThatIgnored(run, value, atMs).length >= quorum) return [];
  return [{ summary: say('lost/confirmed early', { value, count, quorum }), decision, evidence }];
}

/** True if the record is complete, and the code stores values without an encoding of its own. */
function areValuesVisible(run: FailedRun): boolean {
  if (factsOf(run, 'gap').length > 0) return false;
  const entries = factsOf(run, 'wrote').flatMap((write) => write.entries);
  // A symbol stands for content that the record has omitted.
  if (entries.some(([, content]) => typeof content === 'symbol')) return false;
  return entries.some((entry) => versionsIn(entry).length > 0);
}

/** Returns the servers that had received a request with the value by `untilMs`, and never tried to store it. */
function serversThatIgnored(run: FailedRun, value: string, untilMs: number): NodeId[] {
  const writers = new Set(writesWith(run, value).map(({ node }) => node));
  const hasReceived = (node: NodeId): boolean =>
    deliveriesOf(run, value, node).some(({ kind, atMs }) => kind === 'received' && atMs <= untilMs);
  return run.servers.filter((node) => !writers.has(node) && hasReceived(node));
}

/** Shows the write with which a server dropped the version. */
function* explainDrop(
  run: FailedRun,
  history: History,
  missingOn: NodeId,
  isFirstWriteShown: boolean,
): Iterable<Finding> {
  const { value, moves, first, holders } = history;
  const isGoneEverywhere = holders.length === 0;
  const drops = moves.filter(({ isDrop }) => isDrop);
  // A stand-in rightly deletes its copy after a hinted handoff (§4.6), so an overwrite says more.
  const overwrite = drops.find(({ write, key }) => !isDeletion(write, key));
  const drop = overwrite ?? drops.at(-1);
  if (drop === undefined) return;

  if (overwrite === undefined) {
    if (!isGoneEverywhere) return;
    // If the deletion ended a handoff, the fault lies with the server that ignored the version.
    const [recipient] = serversThatIgnored(run, value, drop.atMs);
    if (recipient !== undefined) yield explainDelivery(run, history, recipient);
  }
  // After a discarded write or a deletion, the writer may have numbered this version too low.
  const earlierWrites = writesTo(run, first).filter(({ atMs }) => atMs < first.atMs);
  const reset = earlierWrites.findLast((write) => write.lostMs !== undefined || isDeletion(write, first.key));
  // While other servers have the version, a server that doesn't miss it may have been right to drop it.
  const isCause = isGoneEverywhere || drop.node === missingOn;
  yield {
    summary: isCause ? say('lost/dropped', { node: drop.node, value }) : undefined,
    evidence: [
      reset && describeChange(reset, first.key),
      !isFirstWriteShown && describeChange(first.write, first.key),
      { at: drop.write, sentence: describeMove(drop, value) },
    ],
  };
}

/** Shows the holders that restarted after storing the version. They may have forgotten to load it or to send it. */
function describeRestarts(run: FailedRun, history: History, missingOn: NodeId): Evidence[] {
  const { value, moves, first, holders } = history;
  const restarts: Stamp[] = [];
  for (const holder of holders) {
    const stored = moves.findLast(({ node }) => node === holder) ?? first;
    const restart = restartAfter(run, stored);
    if (restart !== undefined) restarts.push(restart);
  }
  // If the version was delivered anyway, the restarts of other servers did no harm.
  const isReaderAmongThem = restarts.some(({ node }) => node === missingOn);
  if (!isReaderAmongThem && deliveriesOf(run, value, missingOn).length > 0) return [];
  return restarts.map(describeBoot);
}

/** Explains why a server never stored the version: it ignored a message, crashed, or got no message. */
function explainDelivery(run: FailedRun, history: History, node: NodeId): Finding {
  const { value, first, holders } = history;
  const delivery = deliveriesOf(run, value, node).at(-1);
  if (delivery === undefined) return explainNoDelivery(run, history, node);

  const { call, kind } = delivery;
  const from = kind === 'received' ? call.node : call.to;
  const values = { node, value, method: methodOf(call), from };
  // A holder's entry next to this server's entry shows what the merge was given.
  const entries = [node, ...holders.slice(0, 1)].map((server) => describeEntry(run, server, first.key));
  const evidence = [{ at: delivery, sentence: say('got', values) }, ...entries];

  const attempts = writesWith(run, value).filter((write) => write.node === node);
  const wasLostInCrash = attempts.some(({ lostMs = 0 }) => lostMs > delivery.atMs);
  if (wasLostInCrash) return { summary: say('lost/crashed', { node, value }), evidence };
  return { summary: say(`lost/${kind}`, values), evidence };
}

/** Shows what the holders sent to a server instead of the version. */
function explainNoDelivery(run: FailedRun, history: History, node: NodeId): Finding {
  const { value, moves, first, holders } = history;
  const firstWrite = describeChange(first.write, first.key);
  const recentMs = run.endMs - IN_FLIGHT_MS;
  // Replication isn't to blame if the record may have omitted the message, or if it may still be on its way.
  if (factsOf(run, 'gap').length > 0 || first.atMs > recentMs) {
    return { evidence: [firstWrite, describeHolders(moves, value)] };
  }
  const calls = factsOf(run, 'sent').filter(
    (call) => call.to === node && holders.includes(call.node) && call.atMs >= first.atMs,
  );
  const lastCallMs = calls.at(-1)?.atMs ?? first.atMs;
  return {
    summary: say('lost/never sent', { value, nodes: holders, node }),
    evidence: [
      firstWrite,
      ...kindsOfCalls(calls).slice(0, 2).map(describeCalls),
      lastCallMs < recentMs && say('no calls since', { nodes: holders, node, at: formatMs(lastCallMs) }),
    ],
  };
}
