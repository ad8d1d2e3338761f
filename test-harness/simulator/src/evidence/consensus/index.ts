import type { NodeId } from '@lockstep/api';
import type { Lead } from '../leads.ts';
import type { Finding } from '../disk-history.ts';
import { describeLeadership } from '../leadership.ts';
import type { Records } from '../records.ts';
import { describeStall } from '../stall.ts';
import { explainMiscount } from './counting.ts';
import { explainLaggard } from './laggard.ts';
import { explainLeaderless } from './leaderless.ts';
import { explainLostEntry } from './lost-entry.ts';
import { explainTrigger, findingOf, joined } from './messages.ts';

/** Investigates a lead that concerns the servers of one replicated log. Returns `undefined` for any other lead. */
export function explainConsensus(
  records: Records,
  lead: Lead,
  node: NodeId | undefined,
  nowMs: number,
): Finding | undefined {
  if (lead.kind === 'lost') return explainLostEntry(records, lead, node, nowMs);
  if (lead.kind === 'behind') return explainLaggard(records, lead, nowMs);
  if (lead.kind === 'miscounted') return explainMiscount(records, lead, nowMs);
  if (lead.kind === 'triggered') return explainTrigger(records.calls.exchanges, lead.node, nowMs);
  if (lead.kind === 'leaderless') {
    const { sinceMs } = lead;
    return joined([
      explainLeaderless(records, sinceMs, nowMs),
      describeStall(records, { kind: 'stall', sinceMs }, nowMs),
    ]);
  }
  if (lead.kind !== 'stale read') return undefined;
  // The test calls the server directly, so all calls between the servers belong to the log.
  const answer = { node: lead.node, scope: '', arrivedMs: lead.sinceMs, sentMs: nowMs };
  return findingOf([...(describeLeadership(records, answer) ?? []), lead.rule]);
}
