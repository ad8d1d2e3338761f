/*
 * Explains a failed MapReduce job. Methods and files can have any name, so we go by what the processes did: their calls
 * of Map and Reduce, their file operations and their RPCs.
 *
 * - For a wrong key, we go back through Reduce, the intermediate files and Map: `explain/keys.ts`.
 * - For a job that never ends, we look for the task that was never finished: `explain/tasks.ts`.
 */
import { contains, factsOf, leadOf, observationsOf, outcomesOf } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, SentFact } from '@lockstep/test-harness/explain';
import { CLOSED } from './calls.ts';
import {
  callBefore,
  callRow,
  actionRow,
  actionsOf,
  halfwayMs,
  isFailure,
  isMapOrReduce,
} from './explain/actions.ts';
import type { ObservedAction, Run } from './explain/actions.ts';
import { explainKey, wrongMap, wrongReduce } from './explain/keys.ts';
import { abandonedTask, stuckTask } from './explain/tasks.ts';
import { COORDINATOR } from './job.ts';
import type { WrongKey } from './steps.ts';
import { isAbout, say } from './words.ts';

/** How many calls of Map or Reduce a report lists to show that they didn't overlap. */
const MAX_CALLS = 4;

/** Explains the failure of a run's last job. */
export function explainJob(whole: Run): Finding[] {
  const startMs = observationsOf(whole, 'job').at(-1)?.atMs ?? 0;
  const run = { ...whole, facts: whole.facts.filter(({ atMs }) => atMs >= startMs) };
  const { violation } = run;
  const phase = leadOf(run, 'phase');
  if (phase !== undefined) return [serialPhase(run, phase['name'])];
  if (isAbout(violation, 'full disk')) return [lastFileOperations(run)];
  const isRepetitive = isAbout(violation, 'repeated work') || leadOf(run, 'circles') !== undefined;
  if (isRepetitive) return [mostRepeatedWork(run), warningsOf(run)];
  return explainOutcome(run);
}

/** Explains a job with a wrong output, or one that didn't end as it should. */
function explainOutcome(run: Run): Finding[] {
  const key = leadOf<WrongKey>(run, 'key');
  let cause = key === undefined ? [] : causeOfWrongKey(run, key);
  const isProven = cause.some(({ wrong }) => wrong !== undefined);
  // Warnings are about fields that an RPC dropped. If Reduce got the right values, its task had what it needed.
  const gotRightValues = cause.some(({ summary }) => summary?.id === say('result damaged', { key: '' }).id);
  const warnings = gotRightValues ? {} : warningsOf(run);

  const isUnfinished = isAbout(run.violation, 'job completion');
  const stuck = isUnfinished && !isProven ? stuckTask(run) : [];
  // A stuck map is the reason why the reduces never began.
  const hasNoReduces = cause[0]?.summary?.id === say('no reduces', {}).id;
  if (stuck.length > 0 && hasNoReduces) cause = [];

  // Many workers fail harmlessly once they run out of tasks, so a step that damaged the key comes first.
  let exit = earlyExit(run, key);
  if (isProven) exit = exit.map(({ evidence = [] }) => ({ evidence }));
  const findings = [...exit, ...cause, ...stuck, describeEnd(run), warnings];
  if (!isUnfinished || findings.some(({ wrong }) => wrong !== undefined)) return findings;
  // No step was wrong, so the job may only have been slow. The terminal shows all rows of a stall, with its waits.
  const stall = { kind: 'stall', sinceMs: halfwayMs(run) } as const;
  return findings.map((finding) => ({ stall, ...finding }));
}

/** Takes the earliest stage of the job that went wrong, because the later ones only pass its mistake on. */
function causeOfWrongKey(run: Run, key: WrongKey): Finding[] {
  const early = abandonedTask(run) ?? wrongMap(run);
  return early === undefined ? explainKey(run, key) : [early];
}

/** Explains a phase whose tasks didn't run in parallel. `step` is Map or Reduce. */
function serialPhase(run: Run, step: unknown): Finding {
  const calls = actionsOf(run).filter((deed) => isMapOrReduce(deed) && deed.seen.step === step);
  return idleWorker(run, calls) ?? { evidence: calls.slice(0, MAX_CALLS).map(actionRow) };
}

/** If one worker made all of a phase's calls, shows what the other did instead. */
function idleWorker(run: Run, calls: readonly ObservedAction[]): Finding | undefined {
  const first = calls[0];
  const last = calls.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const busyWorker = first.node;
  if (calls.some(({ node }) => node !== busyWorker)) return undefined;

  const isByIdleWorker = ({ node, atMs }: ObservedAction | SentFact): boolean =>
    node !== busyWorker && node !== COORDINATOR && atMs < last.atMs;
  const request = factsOf(run, 'sent').findLast(isByIdleWorker);
  const exit = actionsOf(run).find((deed) => isByIdleWorker(deed) && deed.seen.step === 'exit');
  const secondToLast = calls.at(-2) ?? last;
  const requestRow = request && describeIdleRequest(request, secondToLast.atMs, last.atMs);
  return {
    summary: say('one worker', { node: busyWorker, name: first.seen.step }),
    evidence: [callBefore(run, first), actionRow(first), requestRow, exit && actionRow(exit)],
  };
}

/** If a request got no reply while the busy worker went from one task to the next, the coordinator was holding it. */
function describeIdleRequest(request: SentFact, taskMs: number, nextTaskMs: number): Evidence {
  const repliedMs = request.reply?.atMs ?? Infinity;
  const wasHeld = request.atMs < taskMs && repliedMs > nextTaskMs;
  if (!wasHeld) return callRow(request);
  return { at: request, sentence: say('call held', { node: request.node, method: request.method }) };
}

function lastFileOperations(run: Run): Finding {
  const operations = actionsOf(run).filter(({ seen }) => seen.path);
  return { evidence: operations.slice(-2).map(actionRow) };
}

/** Shows the first two calls for the input or key that was processed most often, each with its assignment. */
function mostRepeatedWork(run: Run): Finding {
  const calls = actionsOf(run).filter(isMapOrReduce);
  const bySubject = Map.groupBy(calls, ({ seen }) => seen.subject);
  const [mostRepeated = []] = [...bySubject.values()].sort((a, b) => b.length - a.length);
  const firstTwo = mostRepeated.slice(0, 2);
  return { evidence: firstTwo.flatMap((call) => [callBefore(run, call), actionRow(call)]) };
}

function warningsOf(run: Run): Finding {
  return { evidence: observationsOf(run, 'warning').map(({ seen }) => seen.text) };
}

/** Finds the first process that failed or exited before the job was over. */
function earlyExit(run: Run, key: WrongKey | undefined): Finding[] {
  const exits = actionsOf(run).filter(({ seen }) => seen.step === 'exit');
  // Once the coordinator is gone, a worker is free to fail.
  const overMs = exits.find(({ node }) => node === COORDINATOR)?.atMs ?? Infinity;
  const failure = exits.find((deed) => deed.atMs <= overMs && isFailure(deed));
  // An ordinary exit matters only if work was left undone.
  const ordinaryExit = isAbout(run.violation, 'completion') ? exits[0] : undefined;
  const exit = failure ?? ordinaryExit;
  if (exit === undefined) return [];

  // An exit can't explain values that Reduce had already got, although it can explain why the job then hung.
  const damagedMs = (key && wrongReduce(run, key))?.atMs ?? Infinity;
  if (exit.atMs >= damagedMs && run.violation.kind !== 'liveness') return [];
  const summary = say('ended early', { node: exit.node, what: exit.seen.text });
  const wrong = { title: failure === undefined ? 'early exit' : 'a process failed', at: exit };
  return [{ summary, evidence: [callBefore(run, exit), actionRow(exit)], wrong }];
}

/** Shows how the job ended, or what its processes were doing when time ran out. */
function describeEnd(run: Run): Finding {
  const isStuck = run.violation.kind === 'liveness';
  const calls = isStuck ? lastCalls(run) : [];
  const lastStep = isStuck ? 'exit' : 'done';
  const last = actionsOf(run).findLast(({ seen }) => seen.step === lastStep);
  return { evidence: [...lateReport(run), ...calls, last && actionRow(last)] };
}

/** Shows the first RPC of the last worker that was stopped and resumed. A coordinator may take it for a current one. */
function lateReport(run: Run): Evidence[] {
  const deeds = actionsOf(run);
  const resume = deeds.findLast(({ seen }) => seen.step === 'resume');
  if (resume === undefined) return [];
  const stop = deeds.findLast(({ seen }) => seen.step === 'stop' && seen.pid === resume.seen.pid);
  const report = factsOf(run, 'sent').find(({ node, atMs }) => node === resume.node && atMs >= resume.atMs);
  if (stop === undefined || report === undefined) return [];
  return [actionRow(stop), callRow(report)];
}

/** Shows the replies that the workers kept getting in the second half of the job's time. */
function lastCalls(run: Run): (Evidence | undefined)[] {
  const answered = factsOf(run, 'sent').filter(({ reply }) => reply && !contains(reply.value, CLOSED));
  const recent = answered.filter(({ atMs }) => atMs > halfwayMs(run));
  if (recent.length > 0) return outcomesOf(run, recent);
  return answered.slice(-2).map(callRow);
}
