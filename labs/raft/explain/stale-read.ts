/*
 * Explains a read that missed a committed entry. A deposed leader doesn't know that it's deposed, so it must hear from
 * a majority after the read begins, or hold a lease (Raft §8).
 */
import { describeDeposed, lastConfirmation, leadOf } from '@lockstep/test-harness/explain';
import type { Finding } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { LogRun, StaleRead } from '../src/leads.ts';
import { say } from './words.ts';

/** Says whether the server behind a stale read had been deposed, and when a majority had last answered it. */
export function staleRead(run: LogRun): Finding[] {
  const lead = leadOf<StaleRead>(run, 'stale read');
  if (lead === undefined) return [];
  const { node, sinceMs: readMs, rule } = lead;
  const deposed = describeDeposed(run, run.servers, { node, atMs: readMs });
  const confirmation = lastConfirmation(run, run.servers, { node, atMs: run.endMs });
  // A reply proves only that the server still led when it sent the request.
  const confirmedMs = confirmation?.call.atMs ?? Infinity;
  const ageMs = readMs - confirmedMs;
  const unconfirmed = ageMs > 0 && say('unconfirmed', { node, time: formatMs(ageMs) });
  return [{ evidence: [...deposed, unconfirmed, rule] }];
}
