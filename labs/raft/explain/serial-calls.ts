import { factsOf, methodOf, type Finding } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { LogRun } from '../src/leads.ts';
import { say } from './words.ts';

/** Waiting this long for one peer can cost another its election timeout. */
const LONG_MS = 150;

/** Reports that a server's request to one peer had to wait until its call to another peer had failed. */
export function serialCalls(run: LogRun): Finding[] {
  if (run.violation.kind !== 'liveness') return [];
  const failures = new Map(factsOf(run, 'failed').map((failed) => [failed.event, failed]));
  const lastSentMs = new Map<string, number>();
  const waits = factsOf(run, 'sent').flatMap((sent) => {
    const { node, to, method, atMs, event } = sent;
    const beforeMs = lastSentMs.get(`${node} ${to} ${method}`) ?? 0;
    lastSentMs.set(`${node} ${to} ${method}`, atMs);
    // The send is the very next event, so no timer or message came in between.
    const { call } = failures.get(event - 1) ?? {};
    if (call?.node !== node || call.method !== method || call.to === to) return [];
    return atMs - Math.max(call.atMs, beforeMs) > LONG_MS ? [{ sent, call }] : [];
  });
  return waits.slice(-1).map(({ sent: at, call }) => {
    const values = { node: at.node, to: at.to, other: call.to, method: methodOf(at) };
    return {
      evidence: [{ at, sentence: say('sent in turn', { ...values, time: formatMs(at.atMs - call.atMs) }) }],
    };
  });
}
