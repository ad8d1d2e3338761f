import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  connectedSince,
  describeCall,
  describeMessage,
  factsOf,
  groupBy,
  IN_FLIGHT_MS,
  leadOf,
  messageAt,
  outagesOf,
  methodOf,
} from '@lockstep/test-harness/explain';
import { observationsOf, paragraph, roleAt, rolesOf, withMajority } from '@lockstep/test-harness/explain';
import type { Finding, Role, Sent, Stall } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { describeRound } from './campaigns.ts';
import type { LogRun, Unprovoked } from './leads.ts';
import { say } from './words.ts';

/** Correct servers can be without a leader for this long, after a split vote or two. */
const ELECTIONS_MS = 1_800;

/** How many times something must happen to count as a pattern. */
const MIN_REPEATS = 3;

/** Elections count as simultaneous if they start within this many ms of each other. */
const SAME_TIME_MS = 5;

/** How many candidates' last attempts a report shows. */
const MAX_CANDIDATES = 3;

/** Reports that a connected majority had no leader, or kept replacing it, while the test waited. */
export function leaderless(run: LogRun): Finding[] {
  const stall = leadOf<Stall>(run, 'stall');
  const nodes = withMajority(run, run.servers);
  if (stall === undefined || nodes.length === 0) return [];
  // Until the last fault or repair, these servers may have had a leader elsewhere, or no majority.
  const fromMs = outagesOf(run).reduce(
    (last, one) => Math.max(last, one.toMs < Infinity ? one.toMs : one.fromMs),
    0,
  );
  const reigns = nodes
    .flatMap((node) =>
      (rolesOf(run).get(node) ?? []).flatMap((won, i, own) =>
        won.isLeader ? [{ won, end: own[i + 1] }] : [],
      ),
    )
    .sort((a, b) => a.won.term - b.won.term);
  const sinceMs = Math.max(fromMs, ...reigns.map(({ end }) => end?.atMs ?? Infinity));
  if (run.endMs - sinceMs >= ELECTIONS_MS) return describeElections(run, nodes, sinceMs);
  const ended = reigns.filter(
    ({ won, end }) => end !== undefined && won.atMs >= Math.max(fromMs, stall.sinceMs),
  );
  const { won, end } = ended.at(-1) ?? {};
  if (ended.length < MIN_REPEATS || won === undefined || end === undefined)
    return describeOldLeader(run, nodes);
  const values = { count: ended.length, node: end.node, term: won.term, time: formatMs(end.atMs - won.atMs) };
  const message = messageAt(run, end.node, end.atMs);
  const [rival] = [...rolesOf(run).values()]
    .flat()
    .filter(({ term }) => term > won.term)
    .sort((a, b) => a.atMs - b.atMs);
  const why = message === undefined ? say('no message', values) : describeMessage(message);
  return [
    ...paragraph([say('short leaders', values), why], [], { title: 'no lasting leader', at: end }),
    ...(rival === undefined || rival.atMs >= end.atMs ? [] : describeNewTerm(run, rival)),
  ];
}

/** Shows what a server had last received when it ended a term for no reason. */
export function needlessElection(run: LogRun): Finding[] {
  const lead = leadOf<Unprovoked>(run, 'unprovoked');
  return lead === undefined ? [] : describeNewTerm(run, lead);
}

function describeNewTerm(run: LogRun, { node, atMs }: Pick<Role, 'node' | 'atMs'>): Finding[] {
  const before = rolesOf(run)
    .get(node)
    ?.findLast((role) => role.atMs < atMs);
  const message = messageAt(run, node, atMs);
  const events = [{ node, atMs }];
  if (message !== undefined) return paragraph([describeMessage(message)], events);
  if (before?.isLeader === true) return paragraph([say('no message', { node })], events);
  const last = factsOf(run, 'received').findLast((one) => one.node === node && one.atMs < atMs);
  if (last === undefined) return paragraph([say('no request ever', { node })], events);
  const { node: from, atMs: sentMs } = last.call;
  const { length: count } = factsOf(run, 'sent').filter(
    (call) => call.node === from && call.to === node && call.atMs > sentMs && call.atMs < atMs,
  );
  const values = { node, from, count, at: formatMs(atMs), time: formatMs(atMs - last.atMs) };
  return paragraph(
    [
      say('last request', values),
      describeCall(last.call),
      say(count > 0 ? 'requests missed' : 'no requests missed', values),
    ],
    [last, ...events],
  );
}

function describeElections(run: LogRun, nodes: readonly NodeId[], sinceMs: number): Finding[] {
  const termAt = (atMs: number): number =>
    Math.max(...nodes.map((node) => roleAt(run, node, atMs)?.term ?? 0));
  const values = {
    nodes,
    time: formatMs(run.endMs - sinceMs),
    first: termAt(sinceMs),
    last: termAt(Infinity),
  };
  const calls = factsOf(run, 'sent').filter(({ node, atMs }) => atMs >= sinceMs && nodes.includes(node));
  const silent = nodes.filter((node) => run.servers.length > 1 && !calls.some((call) => call.node === node));
  const lastMs = calls.at(-1)?.atMs ?? Infinity;
  const summary = [
    say('no leader', values),
    say(values.first === values.last ? 'same term' : 'terms rose', values),
    silent.length > 0 && say('never ran', { nodes: silent }),
    lastMs < run.endMs - ELECTIONS_MS && say('gave up', { at: formatMs(lastMs) }),
    describeCutOffLeader(run, nodes) ?? describeTiming(run, calls),
  ];
  // The candidates that have committed most come first, because the others may be rightly rejected.
  const logs = new Map(observationsOf(run, 'inspected').map(({ node, seen }) => [node, seen.commitIndex]));
  const candidates = groupBy(
    calls.filter(({ atMs }) => atMs < run.endMs - IN_FLIGHT_MS),
    ({ node }) => node,
  );
  const rounds = candidates
    .sort(([a], [b]) => (logs.get(b.node) ?? 0) - (logs.get(a.node) ?? 0))
    .slice(0, MAX_CANDIDATES)
    .flatMap((own) => {
      const all = groupBy(own, (call) => `${call.atMs} ${methodOf(call)}`);
      const answered = all.filter((round) => round.some(({ returned }) => returned !== undefined));
      return (answered.length > 0 ? answered : all).slice(-1);
    });
  return [
    ...paragraph(summary, [], { title: 'no leader', at: { node: '', atMs: run.endMs, event: 0 } }),
    ...rounds.flatMap((round) =>
      paragraph(
        [describeRound(round, run.endMs)],
        round.map(({ received }) => received),
      ),
    ),
  ];
}

/** Reports a leader without a majority that keeps some of the majority in its term. */
function describeCutOffLeader(run: LogRun, majority: readonly NodeId[]): Sentence | undefined {
  for (const { node, term, isLeader } of run.servers.flatMap((server) => roleAt(run, server) ?? [])) {
    const nodes = majority.filter(
      (one) => roleAt(run, one)?.term === term && connectedSince(run, [node, one]) < Infinity,
    );
    if (isLeader && nodes.length > 0) return say('cut-off leader', { node, term, nodes });
  }
  return undefined;
}

/** Reports elections that can't succeed, because they keep colliding or end before any reply arrives. */
function describeTiming(run: LogRun, calls: readonly Sent[]): Sentence | undefined {
  const termOf = ({ node, atMs }: Pick<Sent, 'node' | 'atMs'>): number | undefined =>
    roleAt(run, node, atMs)?.term;
  const terms = groupBy(calls, termOf);
  if (terms.length < MIN_REPEATS) return undefined;
  const replies = calls.flatMap(({ returned }) => returned ?? []);
  const late = replies.filter(
    (reply) => termOf({ ...reply, atMs: reply.atMs - 0.001 }) !== termOf(reply.call),
  );
  const last = late.at(-1);
  if (last !== undefined && 2 * late.length > replies.length)
    return say('replies too slow', {
      count: late.length,
      all: replies.length,
      time: formatMs(last.atMs - last.call.atMs),
    });
  const split = terms.filter(([first, ...others]) =>
    others.some(({ node, atMs }) => node !== first.node && atMs - first.atMs < SAME_TIME_MS),
  );
  return 2 * split.length > terms.length
    ? say('split votes', { count: split.length, all: terms.length, ms: SAME_TIME_MS })
    : undefined;
}

/** Shows the last calls between a leader and a server that has long been in a later term. */
function describeOldLeader(run: LogRun, nodes: readonly NodeId[]): Finding[] {
  const roles = nodes.flatMap((node) => roleAt(run, node, run.endMs - IN_FLIGHT_MS) ?? []);
  const [ahead] = roles.sort((a, b) => b.term - a.term);
  const leader = roles.findLast((role) => role.isLeader && role === roleAt(run, role.node));
  if (leader === undefined || ahead === undefined || ahead.term === leader.term) return [];
  const calls = [
    [leader, ahead],
    [ahead, leader],
  ].flatMap(
    ([from, to]) =>
      factsOf(run, 'returned').findLast(({ call }) => call.node === from?.node && call.to === to?.node) ?? [],
  );
  const values = {
    node: leader.node,
    term: leader.term,
    other: ahead.node,
    later: ahead.term,
    at: formatMs(ahead.atMs),
  };
  return paragraph([say('old leader', values), ...calls.map(({ call }) => describeCall(call))], calls);
}
