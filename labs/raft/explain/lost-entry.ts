/*
 * Explains why a server lacks an entry that another server has applied. Say that n1 applied "x" at index 3, and n2
 * later applied "y" there. Either a leader was elected without "x", or a server deleted "x" from its disk, or n2 never
 * stored it. We follow the command through the disks and messages to see which.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  contains,
  deliveriesOf,
  describeHolders,
  describeMove,
  fieldsOf,
  holdersAt,
  leadOf,
  listNodes,
  messageAt,
  methodOf,
  movesOf,
  nonEmptyGroups,
  observationsOf,
  restartOf,
  roleAt,
} from '@lockstep/test-harness/explain';
import type { Evidence, Finding, Move, SentFact } from '@lockstep/test-harness/explain';
import type { LogRun, LostEntry } from '../src/leads.ts';
import { campaignOf, describeRound } from './campaigns.ts';
import { describeRestart, seemsIntact } from './restarts.ts';
import { describeHandling, trigger } from './trigger.ts';
import { say } from './words.ts';

/** How many phases of an election a report shows, such as `prepare` and `accept`. */
const MAX_PHASES = 3;

/** The lost entry. */
interface Entry {
  readonly command: string;
  /** What the report calls it. */
  readonly value: string;
  /** The writes that put it on a disk, or took it off. */
  readonly moves: readonly Move[];
  /** It may have been applied before it was committed. */
  readonly isInDoubt: boolean;
}

/** The election of a leader that should have had the entry. */
interface Election {
  readonly leader: NodeId;
  readonly calls: readonly SentFact[];
  readonly startMs: number;
  readonly wonMs: number;
}

/** Shows where an applied entry first went missing. */
export function lostEntry(run: LogRun): Finding[] {
  const lead = leadOf<LostEntry>(run, 'lost');
  if (lead === undefined) return [];
  const { text: command, name: value = command, isInDoubt } = lead;
  const entry = { command, value, moves: movesOf(run, command), isInDoubt };
  const drop = firstLastingDrop(entry.moves);
  const election = electionOf(run, lead);
  if (election !== undefined && !leaderHad(run, entry, election)) {
    // A new leader may overwrite entries while it recovers, before it reports that it leads. So a drop is the cause
    // only if it came before the campaign.
    const wasDroppedBefore = drop !== undefined && drop.atMs < election.startMs;
    if (!wasDroppedBefore) return describeElection(run, entry, election);
  }
  if (drop !== undefined) return [describeDrop(run, entry, drop)];
  return describeAbsence(run, entry);
}

/** Returns the first drop after which that server never stored the entry again. */
function firstLastingDrop(moves: readonly Move[]): Move | undefined {
  const lastMoves = new Map(moves.map((move) => [move.node, move]));
  return moves.find((move) => move.isDrop && move === lastMoves.get(move.node));
}

function electionOf(run: LogRun, { election }: LostEntry): Election | undefined {
  const { node: leader = '', atMs: wonMs = 0 } = election ?? {};
  const calls = campaignOf(run, leader, wonMs);
  const [first] = calls;
  return first && { leader, calls, startMs: first.atMs, wonMs };
}

function leaderHad(run: LogRun, { command, moves }: Entry, { leader, wonMs }: Election): boolean {
  if (moves.length > 0) return holdersAt(moves, wonMs).includes(leader);
  // Before part C no disk shows the entry, but a leader that has applied it had it.
  return hasAppliedSinceBoot(run, leader, command);
}

function hasAppliedSinceBoot(run: LogRun, node: NodeId, command: string): boolean {
  const applies = observationsOf(run, 'applied').filter((apply) => apply.node === node);
  return applies.some(
    ({ atMs, seen }) => seen.command === command && restartOf(run, node, atMs) === undefined,
  );
}

/** Shows how a server without the entry became leader. */
function describeElection(run: LogRun, entry: Entry, election: Election): Finding[] {
  const { leader, calls, startMs, wonMs } = election;
  const holders = holdersAt(entry.moves, startMs);
  const values = { node: leader, value: entry.value, nodes: holders };
  const findings: Finding[] = [];
  // An election protects only entries that are on a majority (Raft §5.4.1), so someone may have failed to store it.
  const isOnMajority = 2 * holders.length > run.servers.length;
  if (!isOnMajority && !entry.isInDoubt) findings.push(...receivedButNotStored(run, entry, run.servers));

  let summary: Sentence | undefined;
  const informants = peersThatReturned(entry, election);
  if (informants.length > 0) {
    findings.push(...contestedIndex(run, entry, election));
    summary = say('lost/in the replies', { ...values, nodes: listNodes(informants) });
  } else if (holders.length > 0) {
    summary = say('lost/elected', values);
  }

  const phases = nonEmptyGroups(calls, methodOf).slice(0, MAX_PHASES);
  const rounds = phases.flatMap((phase) => describeRound(phase, wonMs));
  const victory = { at: { node: leader, atMs: wonMs }, sentence: say('elected', values) };
  return [...findings, { summary, evidence: [...rounds, victory] }];
}

/** In Paxos and Zab, the voters send their entries to the candidate. Returns those whose reply had this one. */
function peersThatReturned({ command }: Entry, { calls, wonMs }: Election): NodeId[] {
  const peers: NodeId[] = [];
  for (const { to, returned } of calls) {
    if (returned === undefined || returned.atMs > wonMs) continue;
    if (contains(returned.reply.value, command)) peers.push(to);
  }
  return peers;
}

/** If two values were stored for one index, the new leader may have chosen well, and the first commit was wrong. */
function contestedIndex(run: LogRun, { command, value }: Entry, { leader, startMs }: Election): Finding[] {
  const applies = observationsOf(run, 'applied');
  const first = applies.find(({ seen }) => seen.command === command);
  if (first === undefined) return [];
  const rival = applies.find(({ seen }) => seen.index === first.seen.index && seen.command !== command);
  if (rival === undefined) return [];
  const rivalHolders = holdersAt(movesOf(run, rival.seen.command), startMs);
  if (rivalHolders.length === 0) return [];
  const summary = say('lost/contested', { node: leader, value, first: first.node });
  return [{ summary, evidence: [describeHandling(run, first.node, first.atMs)] }];
}

/** Shows the write that stored the entry, the write that dropped it, and what caused the second. */
function describeDrop(run: LogRun, { value, moves }: Entry, drop: Move): Finding {
  const { node, atMs } = drop;
  // The request or reply that the server was handling when it dropped the entry.
  const { during } = drop.write;
  const lastStore = moves.findLast((move) => move.node === node && !move.isDrop);
  const stored = lastStore?.write ?? drop.write;
  const term = roleAt(run, node, stored.atMs)?.term ?? 0;
  const evidence: (Evidence | undefined)[] = [{ at: stored, sentence: say('stored', { node, value, term }) }];
  // In Paxos and Zab, a new leader rebuilds its log from the others' replies, and can drop an entry that way.
  const isOnReply = during?.kind === 'returned';
  if (isOnReply) {
    const phases = nonEmptyGroups(campaignOf(run, node, atMs), methodOf);
    // The last phase has the reply itself, which gets its own row below.
    for (const phase of phases.slice(-MAX_PHASES, -1)) evidence.push(...describeRound(phase, atMs));
  }
  evidence.push(during && describeHandling(run, node, during.atMs));
  evidence.push({ at: drop.write, sentence: describeMove(drop, value) });
  // If no message caused the drop, the server may have restarted with a damaged log, and saved that.
  if (during === undefined && !seemsIntact(run, node, atMs)) {
    evidence.push(...describeRestart(run, node, stored.atMs, atMs));
  }
  return { summary: say('lost/dropped', { node, value }), evidence };
}

/** Shows why the failing server never had the entry. */
function describeAbsence(run: LogRun, entry: Entry): Finding[] {
  const ignored = receivedButNotStored(run, entry, [run.violation.node ?? '']);
  const findings = [...ignored, ...neverReceived(run, entry)];
  // Don't show the run's last message twice.
  const showsLastMessage = ignored[0]?.events?.[0]?.atMs === run.endMs;
  if (!showsLastMessage) findings.push(...trigger(run));
  const holders = entry.moves.length > 0 && describeHolders(entry.moves, entry.value);
  return [...findings, { evidence: [holders] }];
}

/** Reports a follower that applied another entry, although its leader has the right one and has yet to send it. */
function neverReceived(run: LogRun, { command, value }: Entry): Finding[] {
  const { node = '' } = run.violation;
  const request = messageAt(run, node, run.endMs);
  if (request?.kind !== 'received') return [];
  const receivers = run.servers.filter((server) => deliveriesOf(run, command, server).length > 0);
  // If no message shows the command, the code may use an encoding of its own.
  if (receivers.length === 0 || receivers.includes(node)) return [];
  const applies = observationsOf(run, 'applied').filter(({ seen }) => seen.command === command);
  if (applies.some((apply) => apply.node === node)) return [];
  const leader = request.call.node;
  if (!hasAppliedSinceBoot(run, leader, command)) return [];
  return [{ summary: say('lost/never got', { node, value }), rule: say('rule of commits', {}) }];
}

/** Shows a request with the entry that one of these servers neither rejected nor stored. */
function receivedButNotStored(
  run: LogRun,
  { command, value, moves }: Entry,
  nodes: readonly NodeId[],
): Finding[] {
  // If no disk ever shows the command, the code doesn't persist yet, or it encodes its entries.
  if (moves.length === 0) return [];
  const writers = new Set(moves.map(({ node }) => node));
  const lacking = nodes.filter((node) => !writers.has(node));
  const deliveries = lacking.flatMap((node) => deliveriesOf(run, command, node));
  const request = deliveries.findLast(({ kind, call }) => kind === 'received' && !wasRefused(call));
  if (request === undefined) return [];

  const { node, atMs } = request;
  // Without a restart, the disk can't be the reason why the failing server lacks the entry.
  const isIgnored = node === run.violation.node && restartOf(run, node, atMs) === undefined;
  const summary = say(isIgnored ? 'not taken' : 'never stored', { node, value });
  const events = [request, request.call.returned ?? request];
  return [{ summary, evidence: [describeHandling(run, node, atMs)], events }];
}

/** We don't know the reply's format, so an error or any flag that is false counts. */
function wasRefused({ reply }: SentFact): boolean {
  if (reply?.error !== undefined) return true;
  return fieldsOf(reply?.value).some(([, field]) => field === false);
}
