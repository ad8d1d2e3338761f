/*
 * Explains a test that timed out for lack of a stable leader. Either nobody won an election, as when all servers use
 * the same timeout and keep splitting the vote, or each leader was deposed soon after it had won.
 */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  factsOf,
  IN_FLIGHT_MS,
  leadOf,
  methodOf,
  nonEmptyGroups,
  observationsOf,
  outagesOf,
  roleAt,
  rolesOf,
  withMajority,
} from '@lockstep/test-harness/explain';
import type { Finding, Role, SentFact } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { LogRun, LogStall } from '../src/leads.ts';
import { describeRound, type Calls } from './campaigns.ts';
import { describeNewTerm } from './new-term.ts';
import { describeHandling } from './trigger.ts';
import { say } from './words.ts';

/** Correct servers can be without a leader for this long, after a split vote or two. */
const ELECTIONS_MS = 1_800;

/** How many times something must happen to count as a pattern. */
const MIN_REPEATS = 3;

/** Elections count as simultaneous if they start within this many ms of each other. */
const SAME_TIME_MS = 5;

/** How many candidates' last attempts a report shows. */
const MAX_CANDIDATES = 3;

/** One server's time as the leader of one term. `end` is its next role, and is missing while it still leads. */
interface Leadership {
  readonly won: Role;
  readonly end: Role | undefined;
}

/** Reports that a connected majority had no leader, or kept replacing it, while the test waited. */
export function leaderless(run: LogRun): Finding[] {
  const stall = leadOf<LogStall>(run, 'stall');
  const nodes = withMajority(run, run.servers);
  if (stall === undefined || stall.needsNoLeader === true || nodes.length === 0) return [];
  // Until the last fault or repair, these servers may have had a leader elsewhere, or no majority.
  const stableMs = lastFaultOrRepairMs(run);
  const leaderships = leadershipsOf(run, nodes);
  const endTimes = leaderships.map(({ end }) => end?.atMs ?? Infinity);
  const leaderlessSinceMs = Math.max(stableMs, ...endTimes);
  if (run.endMs - leaderlessSinceMs >= ELECTIONS_MS)
    return [describeElections(run, nodes, leaderlessSinceMs)];

  const sinceMs = Math.max(stableMs, stall.sinceMs);
  const deposed = leaderships.filter(({ won, end }) => end !== undefined && won.atMs >= sinceMs);
  return deposed.length < MIN_REPEATS ? [] : describeTurnover(run, nodes, deposed);
}

function lastFaultOrRepairMs(run: LogRun): number {
  let lastMs = 0;
  for (const { fromMs, toMs } of outagesOf(run)) {
    const isRepaired = toMs < Infinity;
    lastMs = Math.max(lastMs, isRepaired ? toMs : fromMs);
  }
  return lastMs;
}

/** Returns the leaderships of these servers in the order of their terms. */
function leadershipsOf(run: LogRun, nodes: readonly NodeId[]): Leadership[] {
  const leaderships: Leadership[] = [];
  for (const node of nodes) {
    const roles = rolesOf(run).get(node) ?? [];
    for (const [i, role] of roles.entries()) {
      if (role.isLeader) leaderships.push({ won: role, end: roles[i + 1] });
    }
  }
  return leaderships.sort((a, b) => a.won.term - b.won.term);
}

/** Shows why the last of several short-lived leaders stepped down. */
function describeTurnover(run: LogRun, nodes: readonly NodeId[], deposed: readonly Leadership[]): Finding[] {
  const { won, end } = deposed.at(-1) ?? {};
  if (won === undefined || end === undefined) return [];
  const time = formatMs(end.atMs - won.atMs);
  const values = { count: deposed.length, node: end.node, term: won.term, time };
  const cause = describeHandling(run, end.node, end.atMs) ?? say('no message', values);
  const turnover = {
    summary: say('no lasting leader', values),
    evidence: [cause, { at: end, sentence: say('stepped down', values) }],
    wrong: { title: 'no lasting leader', at: end },
  };

  // If another server had already started a later term, the leader was right to step down. We check that server.
  const rival = firstRoleAfterTerm(run, nodes, won.term);
  if (rival === undefined || rival.atMs >= end.atMs) return [turnover];
  const { summary, evidence = [] } = describeNewTerm(run, rival);
  const newTerm = summary && { at: rival, sentence: summary };
  return [turnover, { evidence: [...evidence, newTerm] }];
}

function firstRoleAfterTerm(run: LogRun, nodes: readonly NodeId[], term: number): Role | undefined {
  const roles = nodes.flatMap((node) => rolesOf(run).get(node) ?? []);
  const later = roles.filter((role) => role.term > term);
  return later.sort((a, b) => a.atMs - b.atMs)[0];
}

/** Shows what the servers did while none of them won: who asked for votes, and what the others replied. */
function describeElections(run: LogRun, nodes: readonly NodeId[], sinceMs: number): Finding {
  const first = highestTermAt(run, nodes, sinceMs);
  const last = highestTermAt(run, nodes, Infinity);
  const values = { nodes, time: formatMs(run.endMs - sinceMs), first, last };
  const calls = factsOf(run, 'sent').filter(({ node, atMs }) => atMs >= sinceMs && nodes.includes(node));
  const senders = new Set(calls.map(({ node }) => node));
  // A single server has nobody to call.
  const silent = run.servers.length > 1 ? nodes.filter((node) => !senders.has(node)) : [];
  const areAllSilent = silent.length === nodes.length;
  const why = areAllSilent ? say('why/silent', {}) : describeSplitVotes(run, calls);
  return {
    summary: say('leaderless', { ...values, why }),
    evidence: [
      ...lastRounds(run, calls).flatMap((round) => describeRound(round, run.endMs)),
      silent.length > 0 && !areAllSilent && say('never ran', { nodes: silent }),
      say(first === last ? 'term stayed' : 'term rose', values),
    ],
    wrong: { title: 'no leader', at: { node: '', atMs: run.endMs, event: 0 } },
  };
}

function highestTermAt(run: LogRun, nodes: readonly NodeId[], atMs: number): number {
  const terms = nodes.map((node) => roleAt(run, node, atMs)?.term ?? 0);
  return Math.max(...terms);
}

/** Returns the last round of requests of each of a few candidates. */
function lastRounds(run: LogRun, calls: readonly SentFact[]): Calls[] {
  const settled = calls.filter(({ atMs }) => atMs < run.endMs - IN_FLIGHT_MS);
  const byCandidate = nonEmptyGroups(settled, ({ node }) => node);
  // The candidates that have committed most come first, because the others may be rightly rejected.
  const states = new Map(observationsOf(run, 'inspected').map(({ node, seen }) => [node, seen]));
  const commitIndexOf = ([{ node }]: Calls): number => states.get(node)?.commitIndex ?? 0;
  byCandidate.sort((a, b) => commitIndexOf(b) - commitIndexOf(a));
  return byCandidate.slice(0, MAX_CANDIDATES).flatMap((candidateCalls) => {
    const rounds = nonEmptyGroups(candidateCalls, (call) => `${call.atMs} ${methodOf(call)}`);
    // Only a round with replies shows why the candidate lost.
    const answered = rounds.findLast((round) => round.some(({ returned }) => returned !== undefined));
    return answered === undefined ? rounds.slice(-1) : [answered];
  });
}

/** Returns a clause about elections that keep colliding, or an empty one if most don't. */
function describeSplitVotes(run: LogRun, calls: readonly SentFact[]): Sentence | '' {
  const byTerm = nonEmptyGroups(calls, ({ node, atMs }) => roleAt(run, node, atMs)?.term);
  const all = byTerm.length;
  const count = byTerm.filter((termCalls) => hasSimultaneousCandidates(run, termCalls)).length;
  if (all < MIN_REPEATS || 2 * count <= all) return '';
  return say('why/split votes', { count, all, ms: SAME_TIME_MS });
}

function hasSimultaneousCandidates(run: LogRun, termCalls: Calls): boolean {
  const [first] = termCalls;
  const simultaneous = termCalls.filter(
    ({ node, atMs }) => node !== first.node && atMs - first.atMs < SAME_TIME_MS,
  );
  return simultaneous.some((call) => isFromCandidate(run, call, termCalls));
}

/** A voter may answer with a call of its own, but only a candidate enters a term before it gets a call of that term. */
function isFromCandidate(run: LogRun, { node, atMs }: SentFact, termCalls: Calls): boolean {
  const enteredMs = roleAt(run, node, atMs)?.atMs ?? atMs;
  const wasAsked = termCalls.some(({ received }) => received?.node === node && received.atMs <= enteredMs);
  return !wasAsked;
}
