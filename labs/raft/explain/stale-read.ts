import { describeDeposed, lastConfirmation, leadOf } from '@lockstep/test-harness/explain';
import type { Finding } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { LogRun, StaleRead } from '../src/leads.ts';
import { say } from './words.ts';

/** Says whether the server behind a stale read had been deposed, and when a majority had last answered it. */
export function staleRead(run: LogRun): Finding[] {
  const lead = leadOf<StaleRead>(run, 'stale read');
  if (lead === undefined) return [];
  const { node, sinceMs, rule } = lead;
  const confirmedMs = lastConfirmation(run, run.servers, { node, atMs: run.endMs })?.call.atMs ?? Infinity;
  const deposed = describeDeposed(run, run.servers, { node, atMs: sinceMs });
  const unconfirmed =
    confirmedMs < sinceMs && say('unconfirmed', { node, time: formatMs(sinceMs - confirmedMs) });
  return [{ evidence: [...deposed, unconfirmed, rule] }];
}
