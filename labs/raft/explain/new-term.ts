/*
 * Explains why a server started a new term. If n2 times out 300 ms after its last heartbeat, either its leader sent
 * nothing more, or the later heartbeats didn't arrive. The two have different fixes, so the report says which it was.
 */
import { describeCall, factsOf, leadOf, rolesOf } from '@lockstep/test-harness/explain';
import type { Finding, Role, SentFact } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { LogRun, NeedlessElection } from '../src/leads.ts';
import { describeHandling } from './trigger.ts';
import { say } from './words.ts';

/** Shows what a server had last received when it ended a term for no reason. */
export function needlessElection(run: LogRun): Finding[] {
  const lead = leadOf<NeedlessElection>(run, 'unprovoked');
  return lead === undefined ? [] : [describeNewTerm(run, lead)];
}

/** Shows the message that moved a server to a new term, or else the silence before its timeout. */
export function describeNewTerm(run: LogRun, { node, atMs }: Pick<Role, 'node' | 'atMs'>): Finding {
  const message = describeHandling(run, node, atMs);
  if (message !== undefined) return { evidence: [message] };

  const events = [{ node, atMs }];
  const roles = rolesOf(run).get(node) ?? [];
  const previousRole = roles.findLast((role) => role.atMs < atMs);
  // A leader expects no heartbeats, so silence doesn't explain its new term.
  if (previousRole?.isLeader === true) return { evidence: [say('no message', { node })], events };

  const last = factsOf(run, 'received').findLast((request) => request.node === node && request.atMs < atMs);
  if (last === undefined) return { events };
  const from = last.call.node;
  const isMissed = (call: SentFact): boolean =>
    call.node === from && call.to === node && call.atMs > last.call.atMs && call.atMs < atMs;
  const count = factsOf(run, 'sent').filter(isMissed).length;
  const missed = say(count > 0 ? 'requests missed' : 'no requests missed', { from, count });
  return {
    summary: say('new term', { node, time: formatMs(atMs - last.atMs) }),
    evidence: [{ at: last, sentence: describeCall(last.call) }, missed],
    events,
  };
}
