import { factsOf, groupBy, stalledCalls } from '@lockstep/test-harness/explain';
import type { Explainer, Finding, Stamp } from '@lockstep/test-harness/explain';
import type { RaftSeen } from '../src/seen.ts';
import { ruledOutFor } from './causes.ts';
import { figure2 } from './figure-2/index.ts';
import { laggard } from './laggard.ts';
import { leaderless, needlessElection } from './leaderless.ts';
import type { LogRun } from '../src/leads.ts';
import { lostEntry } from './lost-entry.ts';
import { badRecovery } from './recovery.ts';
import { describeRestart, failedRecovery } from './restarts.ts';
import { rivals } from './rivals.ts';
import { serialCalls } from './serial-calls.ts';
import { slowCommand } from './slow-command.ts';
import { staleRead } from './stale-read.ts';
import { handling, trigger } from './trigger.ts';

export { readRequest } from './figure-2/messages.ts';

/** The explainers for any replicated log. They know only the contract, so the Paxos and Zab labs use them too. */
export const logExplainers = explainersWith(() => []);

/** The Raft lab's explainers. */
export const explainers = explainersWith(figure2);

function explainersWith(findBreaches: (run: LogRun) => Finding[]): readonly Explainer<RaftSeen>[] {
  return [(run) => explainLog(run, findBreaches(run)), serialCalls, slowCommand];
}

/** Explains the first breach that can have caused the failure, and only names the other kinds. */
function explainLog(run: LogRun, breaches: readonly Finding[]): Finding[] {
  const ruledOut = ruledOutFor(run, breaches);
  const kinds = groupBy(breaches, ({ summary }) => summary?.id).map(([first]) => first);
  const cause = breaches.find(({ wrong }) => wrong !== undefined && !ruledOut.includes(wrong.title));
  const others = kinds
    .filter(({ summary }) => summary?.id !== cause?.summary?.id)
    .map(({ summary, wrong }) => ({ summary, wrong }));
  const found = cause?.wrong === undefined ? fromContract(run) : fromBreach(run, cause, cause.wrong.at);
  const damage = badRecovery(run);
  // What a server does with a damaged state is only a consequence, so we keep just the other mistakes.
  const isDamaged = damage.some(({ wrong }) => wrong !== undefined);
  return [
    ...damage,
    ...found.filter(({ wrong }) => !isDamaged || wrong !== undefined),
    ...others,
    { ruledOut },
  ];
}

function fromContract(run: LogRun): Finding[] {
  const leaders = leaderless(run);
  // Without a leader, it's no surprise that a server is behind.
  if (leaders.length > 0) return leaders;
  const found = [laggard, lostEntry, rivals, needlessElection, staleRead].flatMap((explainer) =>
    explainer(run),
  );
  return [...(found.length > 0 ? found : [...trigger(run), ...stalledCalls(run)]), ...failedRecovery(run)];
}

/** A step that Figure 2 forbids is closer to the cause than anything that the contract shows, so we add little. */
function fromBreach(run: LogRun, breach: Finding, at: Stamp): Finding[] {
  const { node, atMs } = at;
  const times = (breach.evidence ?? []).flatMap((one) => (one && 'at' in one && one.at ? one.at.atMs : []));
  const leaders = leaderless(run);
  // If no server has sent anything, no single step is to blame.
  if (leaders.length > 0 && factsOf(run, 'sent').length === 0) return leaders;
  const isAlone = times.length < 2 && 'seen' in at;
  const evidence = [
    isAlone && handling(run, node, atMs),
    ...describeRestart(run, node, Math.min(atMs, ...times), atMs),
  ];
  return [breach, { evidence }];
}
