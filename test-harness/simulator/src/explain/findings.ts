/* Decides which explainers run on a failure, and in which order their findings get the rows of its report. */
import type { Explainer, FailedRun, Finding } from '../suite/explainer.ts';
import type { Lab } from '../suite/types.ts';
import { firstException } from './follow/crash.ts';
import { stalledCalls } from './follow/handover.ts';
import { lostValue } from './follow/history.ts';
import { relevantRestart } from './follow/restart.ts';
import { aside } from './mistakes.ts';
import { stateOfTheWorld } from './outages.ts';
import { profileSpace } from './profile/disk.ts';
import { profileCount, profileStall } from './profile/traffic.ts';
import { lastActions } from './quiet.ts';
import { canBreakSafety } from './relevance.ts';
import { brokenLog } from './store/broken-log.ts';
import { swallowedErrors } from './swallowed.ts';
import { heldLock } from './time/lock-holders.ts';
import { lockFindings, stuckInBoot } from './time/lock-findings.ts';
import { longestWaits } from './time/open-waits.ts';
import { say } from './words.ts';

/** Returns the findings of a lab's explainers, unless there is a cause that they don't look for. */
export function labFindings(run: FailedRun, { explainers = [] }: Lab): Finding[] {
  const causes = findingsBy(run, lockFindings, stuckInBoot, brokenLog);
  const ofLab = findingsBy(run, ...explainers);
  if (causes.length === 0) return ofLab;
  // A server that is stuck, or whose log is broken, also breaks the lab's rules, but those aren't its bug.
  return [...causes, ...ofLab.filter(({ isAlwaysShown }) => isAlwaysShown)];
}

/** Surrounds a lab's findings with those of the explainers that serve every lab. The most telling come first. */
export function withGeneralFindings(run: FailedRun, { layers }: Lab, ofLab: readonly Finding[]): Finding[] {
  const findings: Finding[] = [];
  const ask = (...explainers: Explainer<never>[]): void => {
    findings.push(...findingsBy(run, ...explainers));
  };
  const exception = exceptionIn(run, ofLab);
  const labKnowsMistake = ofLab.some(({ wrong }) => wrong !== undefined);
  const isExplained = labKnowsMistake || exception.related.length > 0;
  const stalled = asStall(run, ofLab);

  findings.push(...exception.related);
  ask(swallowedErrors);
  ask(lastActions);
  ask(() => profileCount(run, layers));
  ask(profileSpace);
  if (!isExplained) ask(() => profileStall(stalled, layers));

  // A lab knows better which calls and which copies matter.
  findings.push(...ofLab);
  ask(heldLock);
  if (ofLab.length === 0) {
    // If the test waited for a size to shrink, the calls in that time are just healthy traffic.
    if (run.violation.kind !== 'budget') ask(stalledCalls);
    ask(lostValue);
  }

  findings.push(...exception.unrelated);
  if (!labKnowsMistake) ask(() => relevantRestart(run, ofLab));
  ask(stateOfTheWorld);
  ask(() => longestWaits(stalled, layers, isExplained));
  return findings;
}

/** Returns the findings about the first exception. If it can't have caused the failure, it gets only an aside. */
function exceptionIn(
  run: FailedRun,
  ofLab: readonly Finding[],
): { related: Finding[]; unrelated: Finding[] } {
  const findings = findingsBy(run, firstException);
  const { summary, wrong } = findings[0] ?? {};
  // Only a safety violation rules a node out. In a stall, a node can hold the others up by doing nothing, which leaves
  // no trace on the chain.
  const canRuleOut = run.violation.kind === 'safety';
  if (summary && wrong && canRuleOut && !canBreakSafety(run, ofLab, wrong.at.node))
    return { related: [], unrelated: [{ evidence: [aside(summary, wrong.at)] }] };
  return { related: findings, unrelated: [] };
}

/** If a finding is about something that never happened, the run counts as a stall, whatever its violation is. */
function asStall(run: FailedRun, findings: readonly Finding[]): FailedRun {
  const lead = findings.find(({ stall }) => stall !== undefined)?.stall;
  if (lead === undefined) return run;
  return { ...run, violation: { ...run.violation, kind: 'liveness', lead } };
}

function findingsBy(run: FailedRun, ...explainers: Explainer<never>[]): Finding[] {
  return explainers.flatMap((explainer) => {
    try {
      return [...explainer(run as FailedRun<never>)];
    } catch (error) {
      // A bug in an explainer must not cost the user the report.
      return [{ evidence: [say('no explanation', { error: String(error) })] }];
    }
  });
}
