/*
 * Checks a run against Figure 2 of the Raft paper. A test may fail seconds after the mistake: a vote for an outdated
 * log shows only when the new leader overwrites a committed entry. This check finds the vote itself.
 *
 * 1. `messages.ts` recognizes the solution's RPCs.
 * 2. `model.ts` keeps what they prove about each server, whose variables we can't see.
 * 3. `check.ts` passes each step to the rules in `elections.ts`, `followers.ts`, `leaders.ts` and `progress.ts`.
 * 4. `steps.ts` words the steps that broke a rule.
 */
import { leadOf, rolesOf } from '@lockstep/test-harness/explain';
import type { Finding } from '@lockstep/test-harness/explain';
import type { LogRun, NeedlessElection } from '../../src/leads.ts';
import { canCause } from '../causes.ts';
import { Check } from './check.ts';
import type { RuleViolation, Model } from './model.ts';
import { checkSilence } from './progress.ts';
import { describeStep } from './steps.ts';

/**
 * Reports the steps that Figure 2 of the Raft paper doesn't allow, oldest first, unless the cluster has recovered from
 * them. The check ends at the first message that it doesn't recognize.
 */
export function figure2(run: LogRun): Finding[] {
  // A single server sends no messages.
  if (run.servers.length === 1) return [];
  const check = new Check(run);
  const { model } = check;
  const stoppedAt = check.followAll(run.facts);
  if (stoppedAt === undefined) checkTimers(run, model);

  let breaches = model.breachesAt(stoppedAt?.atMs ?? run.endMs);
  // After an unknown message, we can't tell whether the cluster has recovered. Only permanent damage is certain.
  const hasLostTrack = stoppedAt !== undefined && !model.isStopped && stoppedAt.kind !== 'gap';
  if (hasLostTrack) breaches = breaches.filter(({ isOver }) => isOver === undefined);
  const relevant = breaches.filter((violation) => isInTime(run, violation));
  return relevant.map((violation) => describeBreach(model, violation));
}

function checkTimers(run: LogRun, model: Model): void {
  // If even the first election fails although voters reply, those replies matter more than the missing retry.
  const isRefused = model.leaderships.size === 0 && run.facts.some(({ kind }) => kind === 'returned');
  for (const server of model.servers.values()) {
    if (isRefused && server.candidacies.size > 0) continue;
    checkSilence(model, server, run.endMs);
  }
}

/** A test notices a needless election late. Its cause lies in the term that it ended, or is still at work. */
function isInTime(run: LogRun, { title, at, isOver }: RuleViolation): boolean {
  const election = leadOf<NeedlessElection>(run, 'unprovoked');
  if (election === undefined || title === 'election too soon') return true;
  if (at.atMs > election.atMs) return false;
  const roles = rolesOf(run).get(election.node) ?? [];
  const termStartMs = roles.findLast(({ atMs }) => atMs < election.atMs)?.atMs ?? 0;
  const isStillAtWork = isOver !== undefined || !canCause(title, 'log');
  return at.atMs >= termStartMs || isStillAtWork;
}

function describeBreach(model: Model, violation: RuleViolation): Finding {
  const { title, at, blame, summary, rule, steps = [], remark } = violation;
  const distinctSteps = [...new Set([...steps, at])];
  const rows = distinctSteps.map((step) => step && describeStep(model, step));
  return { summary, rule, wrong: { title, at, blame }, evidence: [...rows, remark] };
}
