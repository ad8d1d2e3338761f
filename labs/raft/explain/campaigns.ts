import type { NodeId } from '@lockstep/api';
import {
  describeCall,
  factsOf,
  fieldsOf,
  groupBy,
  listNodes,
  methodOf,
  quote,
  roleAt,
  rolesOf,
} from '@lockstep/test-harness/explain';
import type { Evidence, Sent } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import { say } from './words.ts';

/** Long enough for a round of votes. */
const ROUND_MS = 150;

/** Returns the calls that a server made in order to win the election that it won at `atMs`. */
export function campaignOf(run: LogRun, node: NodeId, atMs: number): Sent[] {
  const own = rolesOf(run).get(node) ?? [];
  const entered = own.findLast((role) => role.atMs < atMs);
  // A server needn't report a term before it wins it.
  const isReported = entered !== undefined && entered.term === roleAt(run, node, atMs)?.term;
  const sinceMs = isReported ? entered.atMs : atMs - ROUND_MS;
  return factsOf(run, 'sent').filter(
    (call) => call.node === node && call.atMs >= sinceMs && call.atMs < atMs,
  );
}

/** Describes the last reply that a server had from each peer by `untilMs`, beside the request that it answers. */
export function describeRound(calls: readonly [Sent, ...Sent[]], untilMs: number): Evidence[] {
  const [first] = calls;
  const values = { node: first.node, method: methodOf(first), request: quote(first.value) };
  const answered = calls.filter(({ returned }) => returned?.isInTime === true && returned.atMs <= untilMs);
  if (answered.length === 0) {
    const late = calls.find(({ returned }) => returned?.isInTime === false);
    return [{ at: first, sentence: late === undefined ? say('asked in vain', values) : describeCall(late) }];
  }
  const latest = [...new Map(answered.map((call) => [call.to, call])).values()];
  return groupBy(latest, ({ value }) => quote(value)).map((round) => {
    const replies = groupBy(round, ({ reply }) => quote(reply?.value)).map((same) =>
      say('replied', { nodes: listNodes(same.map(({ to }) => to)), reply: quote(same[0].reply?.value) }),
    );
    const [at] = round;
    return { at, sentence: say('asked', { ...values, request: quote(at.value), replies }) };
  });
}

/** True if a reply has flags, and none of them is set. */
export function isRejection(reply: unknown): boolean {
  const flags = fieldsOf(reply).filter(([, field]) => typeof field === 'boolean');
  return flags.length > 0 && flags.every(([, flag]) => flag === false);
}
