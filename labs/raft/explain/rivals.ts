/*
 * Explains two leaders in one term. Any two majorities share a server, so either that server backed both candidates,
 * or one of them counted wrongly. We show both elections, and look for that server.
 */
import { leadOf, listNodes, methodOf, nonEmptyGroups, shapeOf } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, ReceivedFact, RepliedFact, Stamp } from '@lockstep/test-harness/explain';
import type { LogRun, TwoLeaders } from '../src/leads.ts';
import { campaignOf, describeRound, isRejection } from './campaigns.ts';
import { describeRestart } from './restarts.ts';
import { say } from './words.ts';

/** How many phases of each election a report shows, such as a pre-vote and a vote. */
const MAX_PHASES = 2;

/** How one of the leaders won. */
interface Election {
  /** The arrivals of its requests. */
  readonly requests: readonly ReceivedFact[];
  /** The replies that it had when it won. */
  readonly replies: readonly RepliedFact[];
  readonly evidence: readonly Evidence[];
}

/** What one server did in the first election, and in the second. */
type Pair<Step> = readonly [first: Step, second: Step];

/** Shows the replies with which two servers won the same term, and the restart of a server that answered both. */
export function rivals(run: LogRun): Finding[] {
  const { winners = [] } = leadOf<TwoLeaders>(run, 'rivals') ?? {};
  if (winners.length === 0) return [];
  const elections = winners.map((winner) => electionOf(run, winner));
  const [first, second] = elections;
  const doubleVotes = pairByNode(first?.replies, second?.replies).filter(isDoubleVote);
  // If votes travel as calls of their own, any server that both winners reached may have given them.
  const hasReplies = [first, second].some((election) => election?.replies.length);
  const suspects = hasReplies ? doubleVotes : pairByNode(first?.requests, second?.requests);

  const voters = listNodes(doubleVotes.map(([vote]) => vote.node));
  const summary = voters.length > 0 ? say('backed both', { nodes: voters }) : undefined;
  const secondVote = doubleVotes[0]?.[1];
  const rounds = elections.flatMap(({ evidence }) => evidence);
  return [{ summary, decision: secondVote, evidence: [...rounds, ...describeRestartBetween(run, suspects)] }];
}

function electionOf(run: LogRun, { node, atMs: wonMs }: TwoLeaders['winners'][number]): Election {
  const phases = nonEmptyGroups(campaignOf(run, node, wonMs), methodOf).slice(0, MAX_PHASES);
  const requests: ReceivedFact[] = [];
  const replies: RepliedFact[] = [];
  for (const { received, returned } of phases.flat()) {
    if (received !== undefined) requests.push(received);
    if (returned === undefined || returned.atMs > wonMs) continue;
    // A one-way message always gets an empty reply.
    const { reply } = returned;
    if (reply.value !== undefined && reply.value !== null) replies.push(reply);
  }
  return { requests, replies, evidence: phases.flatMap((calls) => describeRound(calls, wonMs)) };
}

function pairByNode<Step extends Stamp>(
  firsts: readonly Step[] = [],
  seconds: readonly Step[] = [],
): Pair<Step>[] {
  const pairs: Pair<Step>[] = [];
  for (const first of firsts) {
    for (const second of seconds) {
      if (first.node === second.node) pairs.push([first, second]);
    }
  }
  return pairs;
}

/** We don't know the replies' format, so any two of the same shape count, unless they are rejections. */
function isDoubleVote([first, second]: Pair<RepliedFact>): boolean {
  return shapeOf(second.value) === shapeOf(first.value) && !isRejection(second.value);
}

/** A server that restarted between the two elections may have forgotten its vote. */
function describeRestartBetween(run: LogRun, suspects: readonly Pair<Stamp>[]): Evidence[] {
  for (const [first, second] of suspects) {
    const fromMs = Math.min(first.atMs, second.atMs);
    const toMs = Math.max(first.atMs, second.atMs);
    const restart = describeRestart(run, first.node, fromMs, toMs);
    if (restart.length > 0) return restart;
  }
  return [];
}
