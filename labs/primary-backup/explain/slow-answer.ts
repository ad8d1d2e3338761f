/* Explains an answer that came too late, for example because the primary sends its log only on a timer. */
import { factsOf, observationsOf, slowRequest } from '@lockstep/test-harness/explain';
import type { Explainer, Finding, TimedSpan } from '@lockstep/test-harness/explain';
import { formatMs } from '@lockstep/test-harness/suite';
import type { PrimaryBackupObservation } from '../src/seen.ts';
import { lastAcknowledgement } from './channel.ts';
import { describeOutput, type Run } from './service.ts';
import { say } from './words.ts';

/** Explains a slow answer by its longest wait, or else by the time for which the primary held it. */
export const slowAnswer: Explainer<PrimaryBackupObservation> = (run) => {
  const findings: Finding[] = [];
  for (const slow of waitsOfAnswer(run)) {
    if (slow.summary === undefined) findings.push(...heldAnswer(run, slow));
    findings.push(slow);
  }
  return findings;
};

/** Says so if the answer was ready early, and the primary held it for at least half of the client's wait. */
function heldAnswer(run: Run, slow: Finding): Finding[] {
  const [start, end] = slow.events ?? [];
  const sent = observationsOf(run, 'sent').find(({ atMs }) => atMs === end?.atMs);
  if (start === undefined || sent === undefined) return [];
  const { server: node, number } = sent.seen;
  const made = observationsOf(run, 'output-made').find(
    (output) => output.node === node && output.seen.number === number,
  );
  const halfwayMs = (start.atMs + sent.atMs) / 2;
  if (made === undefined || made.atMs > halfwayMs) return [];

  const evidence = [describeOutput(made), ...lastAcknowledgement(run, { node, atMs: sent.atMs, sinceMs: 0 })];
  return [{ summary: say('sent late', { node, number, time: formatMs(sent.atMs - made.atMs) }), evidence }];
}

/** Times a client's packet until the guest's next packet goes out. The timed clients send one request at a time. */
const waitsOfAnswer: Explainer<PrimaryBackupObservation> = slowRequest<PrimaryBackupObservation>((run) => {
  const timed: TimedSpan[] = [];
  let fromMs: number | undefined;
  for (const fact of factsOf(run, 'seen')) {
    const { kind } = fact.seen;
    if (kind === 'called') fromMs = fact.atMs;
    if (kind === 'delivered') fromMs ??= fact.atMs;
    if (kind !== 'sent' || fromMs === undefined) continue;
    timed.push({ fromMs, end: fact });
    fromMs = undefined;
  }
  return timed;
});
