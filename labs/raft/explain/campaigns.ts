/* Finds and describes the calls with which a candidate ran for leader, whatever the algorithm calls them. */
import type { NodeId } from '@lockstep/api';
import type { Sentence } from '@lockstep/sentences';
import {
  describeCall,
  factsOf,
  fieldsOf,
  listNodes,
  methodOf,
  nonEmptyGroups,
  quote,
  roleAt,
  rolesOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, SentFact } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { say } from './words.ts';

/** Long enough for a round of votes. */
const ROUND_MS = 150;

/** One or more calls that belong together, such as a candidate's RequestVote to each peer. */
export type Calls = readonly [SentFact, ...SentFact[]];

/** Returns the calls that a server made in order to win the election that it won at `wonMs`. */
export function campaignOf(run: LogRun, node: NodeId, wonMs: number): SentFact[] {
  const startMs = campaignStart(run, node, wonMs);
  const calls = factsOf(run, 'sent').filter((call) => call.node === node);
  return calls.filter(({ atMs }) => atMs >= startMs && atMs < wonMs);
}

function campaignStart(run: LogRun, node: NodeId, wonMs: number): number {
  const roles = rolesOf(run).get(node) ?? [];
  const before = roles.findLast(({ atMs }) => atMs < wonMs);
  const wonTerm = roleAt(run, node, wonMs)?.term;
  if (before !== undefined && before.term === wonTerm) return before.atMs;
  // A server needn't report a term before it wins it, so we can only estimate when it began.
  return wonMs - ROUND_MS;
}

/** Describes the last reply that a server had from each peer by `untilMs`, beside the request that it answers. */
export function describeRound(calls: Calls, untilMs: number): Evidence[] {
  const [first] = calls;
  const { node } = first;
  const method = methodOf(first);
  const answered = calls.filter(({ returned }) => returned?.isInTime === true && returned.atMs <= untilMs);
  if (answered.length === 0) return [describeUnanswered(calls)];

  const latestByPeer = new Map(answered.map((call) => [call.to, call]));
  const byRequest = nonEmptyGroups([...latestByPeer.values()], ({ value }) => quote(value));
  return byRequest.map((sameRequest) => {
    const [at] = sameRequest;
    const byReply = nonEmptyGroups(sameRequest, ({ reply }) => quote(reply?.value));
    const replies = byReply.map(describeReply);
    return { at, sentence: say('asked', { node, method, request: quote(at.value), replies }) };
  });
}

function describeUnanswered(calls: Calls): Evidence {
  const [at] = calls;
  // A reply that arrived after its call had timed out points to the timeout, and not to the network.
  const late = calls.find(({ returned }) => returned?.isInTime === false);
  if (late !== undefined) return { at, sentence: describeCall(late) };
  const values = { node: at.node, method: methodOf(at), request: quote(at.value) };
  return { at, sentence: say('asked in vain', values) };
}

function describeReply(sameReply: Calls): Sentence {
  const peers = sameReply.map(({ to }) => to);
  const reply = quote(sameReply[0].reply?.value);
  return say('replied', { nodes: listNodes(peers), reply });
}

/** True if a reply has flags, and none of them is set. */
export function isRejection(reply: unknown): boolean {
  const values = fieldsOf(reply).map(([, value]) => value);
  return values.includes(false) && !values.includes(true);
}
