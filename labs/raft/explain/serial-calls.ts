/*
 * Finds a loop that awaits each peer's reply before it calls the next peer. While n2 is down, n3 then gets each
 * heartbeat only after the call to n2 has timed out, and starts an election.
 */
import { factsOf, methodOf } from '@lockstep/test-harness/explain';
import type { Finding, SentFact } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { LogRun } from '../src/leads.ts';
import { say } from './words.ts';

/** Waiting this long for one peer can cost another its election timeout. */
const LONG_MS = 150;

/** A call that was sent only once another had failed. */
interface Delay {
  readonly sent: SentFact;
  readonly failed: SentFact;
}

/** Reports that a server's request to one peer had to wait until its call to another peer had failed. */
export function serialCalls(run: LogRun): Finding[] {
  if (run.violation.kind !== 'liveness') return [];
  const delay = lastDelay(run);
  if (delay === undefined) return [];
  const { sent, failed } = delay;
  const time = formatMs(sent.atMs - failed.atMs);
  const values = { node: sent.node, to: sent.to, other: failed.to, method: methodOf(sent), time };
  return [{ evidence: [{ at: sent, sentence: say('sent in turn', values) }] }];
}

function lastDelay(run: LogRun): Delay | undefined {
  const failedByEvent = new Map(factsOf(run, 'failed').map(({ event, call }) => [event, call]));
  const lastSentMs = new Map<string, number>();
  let delay: Delay | undefined;
  for (const sent of factsOf(run, 'sent')) {
    const link = `${sent.node} ${sent.to} ${sent.method}`;
    const previousMs = lastSentMs.get(link) ?? 0;
    lastSentMs.set(link, sent.atMs);
    // The send is the very next event, so no timer or message came in between.
    const failed = failedByEvent.get(sent.event - 1);
    if (failed === undefined || !isToNextPeer(failed, sent)) continue;
    // If the peer got another such request in the meantime, it waited only since then.
    const waitedMs = sent.atMs - Math.max(failed.atMs, previousMs);
    if (waitedMs > LONG_MS) delay = { sent, failed };
  }
  return delay;
}

function isToNextPeer(failed: SentFact, sent: SentFact): boolean {
  return failed.node === sent.node && failed.method === sent.method && failed.to !== sent.to;
}
