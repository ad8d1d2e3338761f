/*
 * Explains a failed run of a replicated log, from the most direct evidence to the least:
 *
 * 1. A restart that damaged a server's state.
 * 2. A step that Figure 2 forbids, if the algorithm is Raft.
 * 3. Otherwise, what the contract shows: no leader, a server that is behind, a lost entry, and so on.
 */
import { factsOf, firstOfEach, stalledCalls } from '@lockstep/test-harness/explain';
import type { Explainer, Finding, Stamp } from '@lockstep/test-harness/explain';
import type { LogRun } from '../src/leads.ts';
import type { RaftObservation } from '../src/seen.ts';
import { ruledOutFor } from './causes.ts';
import { figure2 } from './figure-2/index.ts';
import { laggard } from './laggard.ts';
import { leaderless } from './leaderless.ts';
import { lostEntry } from './lost-entry.ts';
import { needlessElection } from './new-term.ts';
import { badRecovery } from './recovery.ts';
import { describeRestart, failedRecovery } from './restarts.ts';
import { rivals } from './rivals.ts';
import { serialCalls } from './serial-calls.ts';
import { slowCommand } from './slow-command.ts';
import { staleRead } from './stale-read.ts';
import { describeHandling, trigger } from './trigger.ts';

export { readRequest } from './figure-2/messages.ts';

/** The explainers for any replicated log. They know only the contract, so the Paxos and Zab labs use them too. */
export const logExplainers = explainersWith(() => []);

/** The Raft lab's explainers. */
export const explainers = explainersWith(figure2);

function explainersWith(findBreaches: (run: LogRun) => Finding[]): readonly Explainer<RaftObservation>[] {
  return [(run) => explainLog(run, findBreaches(run)), serialCalls, slowCommand];
}

/** Explains the first breach that can have caused the failure, and only names the other kinds. */
function explainLog(run: LogRun, breaches: readonly Finding[]): Finding[] {
  const ruledOut = ruledOutFor(run, breaches);
  const cause = breaches.find(({ wrong }) => wrong !== undefined && !ruledOut.includes(wrong.title));
  let findings = cause?.wrong === undefined ? fromContract(run) : fromBreach(run, cause, cause.wrong.at);
  const damage = badRecovery(run);
  // What a server does with a damaged state is only a consequence, so we keep just the other mistakes.
  if (damage.some(isMistake)) findings = findings.filter(isMistake);
  return [...damage, ...findings, ...nameOtherBreaches(breaches, cause), { ruledOut }];
}

function isMistake({ wrong }: Finding): boolean {
  return wrong !== undefined;
}

/** Returns one breach of each other kind, without the evidence, which would bury that of the cause. */
function nameOtherBreaches(breaches: readonly Finding[], cause: Finding | undefined): Finding[] {
  const others = breaches.filter(({ summary }) => summary?.id !== cause?.summary?.id);
  const examples = firstOfEach(others, ({ summary }) => summary?.id);
  return examples.map(({ summary, wrong }) => ({ summary, wrong }));
}

/** Explains a failure from what every replicated log shows: its leaders, its applied entries and its disks. */
function fromContract(run: LogRun): Finding[] {
  const noLeader = leaderless(run);
  // Without a leader, it's no surprise that a server is behind.
  if (noLeader.length > 0) return noLeader;
  const specific = [laggard, lostEntry, rivals, needlessElection, staleRead];
  const findings = specific.flatMap((explainer) => explainer(run));
  if (findings.length === 0) findings.push(...trigger(run), ...stalledCalls(run));
  return [...findings, ...failedRecovery(run)];
}

/** A step that Figure 2 forbids is closer to the cause than anything that the contract shows, so we add little. */
function fromBreach(run: LogRun, breach: Finding, at: Stamp): Finding[] {
  const { node, atMs } = at;
  const noLeader = leaderless(run);
  // If no server has sent anything, no single step is to blame.
  if (noLeader.length > 0 && factsOf(run, 'sent').length === 0) return noLeader;

  const times = timesOfEvidence(breach);
  // On its own, "n1 reported that it leads" doesn't show what made n1 think so.
  const isLoneObservation = times.length < 2 && 'seen' in at;
  const message = isLoneObservation && describeHandling(run, node, atMs);
  const restart = describeRestart(run, node, Math.min(atMs, ...times), atMs);
  return [breach, { evidence: [message, ...restart] }];
}

function timesOfEvidence({ evidence = [] }: Finding): number[] {
  const times: number[] = [];
  for (const row of evidence) {
    if (row && 'at' in row && row.at) times.push(row.at.atMs);
  }
  return times;
}
