import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  describeCall,
  factsOf,
  groupBy,
  IN_FLIGHT_MS,
  leadOf,
  methodOf,
  observationsOf,
  outagesOf,
  roleAt,
  rolesOf,
  withMajority,
} from '@lockstep/test-harness/explain';
import type { Finding, Role, Sent, Stall } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import { describeRound } from './campaigns.ts';
import type { LogRun, Unprovoked } from '../src/leads.ts';
import { handling } from './trigger.ts';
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
  if (ended.length < MIN_REPEATS || won === undefined || end === undefined) return [];
  const values = { count: ended.length, node: end.node, term: won.term, time: formatMs(end.atMs - won.atMs) };
  const [rival] = nodes
    .flatMap((node) => rolesOf(run).get(node) ?? [])
    .filter(({ term }) => term > won.term)
    .sort((a, b) => a.atMs - b.atMs);
  const evidence = [
    handling(run, end.node, end.atMs) ?? say('no message', values),
    { at: end, sentence: say('stepped down', values) },
  ];
  const mistake = {
    summary: say('no lasting leader', values),
    evidence,
    wrong: { title: 'no lasting leader', at: end },
  };
  if (rival === undefined || rival.atMs >= end.atMs) return [mistake];
  const { summary, evidence: cause = [] } = describeNewTerm(run, rival);
  return [mistake, { evidence: [...cause, summary && { at: rival, sentence: summary }] }];
}

/** Shows what a server had last received when it ended a term for no reason. */
export function needlessElection(run: LogRun): Finding[] {
  const lead = leadOf<Unprovoked>(run, 'unprovoked');
  return lead === undefined ? [] : [describeNewTerm(run, lead)];
}

function describeNewTerm(run: LogRun, { node, atMs }: Pick<Role, 'node' | 'atMs'>): Finding {
  const before = rolesOf(run)
    .get(node)
    ?.findLast((role) => role.atMs < atMs);
  const message = handling(run, node, atMs);
  const events = [{ node, atMs }];
  if (message !== undefined) return { evidence: [message] };
  if (before?.isLeader === true) return { evidence: [say('no message', { node })], events };
  const last = factsOf(run, 'received').findLast((one) => one.node === node && one.atMs < atMs);
  if (last === undefined) return { events };
  const { node: from, atMs: sentMs } = last.call;
  const { length: count } = factsOf(run, 'sent').filter(
    (call) => call.node === from && call.to === node && call.atMs > sentMs && call.atMs < atMs,
  );
  const missed = say(count > 0 ? 'requests missed' : 'no requests missed', { from, count });
  return {
    summary: say('new term', { node, time: formatMs(atMs - last.atMs) }),
    evidence: [{ at: last, sentence: describeCall(last.call) }, missed],
    events,
  };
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
  const why = silent.length === nodes.length ? say('why/silent', {}) : describeSplitVotes(run, calls);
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
    {
      summary: say('leaderless', { ...values, why: why || '' }),
      evidence: [
        ...rounds.flatMap((round) => describeRound(round, run.endMs)),
        silent.length > 0 && silent.length < nodes.length && say('never ran', { nodes: silent }),
        say(values.first === values.last ? 'term stayed' : 'term rose', values),
      ],
      wrong: { title: 'no leader', at: { node: '', atMs: run.endMs, event: 0 } },
    },
  ];
}

/** Reports elections that keep colliding. */
function describeSplitVotes(run: LogRun, calls: readonly Sent[]): Sentence | false {
  const terms = groupBy(calls, ({ node, atMs }) => roleAt(run, node, atMs)?.term);
  // A voter may answer with a call of its own, but only a candidate enters a term before it gets a call of that term.
  const isCandidate = ({ node, atMs }: Sent, term: readonly Sent[]): boolean =>
    !term.some(
      ({ received }) => received?.node === node && received.atMs <= (roleAt(run, node, atMs)?.atMs ?? atMs),
    );
  const { length: count } = terms.filter((term) =>
    term.some(
      (call) =>
        call.node !== term[0].node && call.atMs - term[0].atMs < SAME_TIME_MS && isCandidate(call, term),
    ),
  );
  const all = terms.length;
  return all >= MIN_REPEATS && 2 * count > all && say('why/split votes', { count, all, ms: SAME_TIME_MS });
}
