/* Explains a job that was declared over too early, for example before the last output was renamed. */
import { describeCall, factsOf, firstOfEach, quoteBriefly } from '@lockstep/test-harness/explain';
import type { Evidence, Finding, SentFact } from '@lockstep/test-harness/explain';
import { describeAttempt, nameOf } from './attempts.ts';
import type { JobRecord, Run } from './job.ts';
import { say } from './words.ts';

/** Shows the last call of each of the last two methods that the node at fault had called or served. */
export function lastCalls(run: Run): Finding[] {
  const { node = '' } = run.violation;
  const calls = factsOf(run, 'sent').filter((call) => call.node === node || call.received?.node === node);
  const latestCalls = firstOfEach(calls.toReversed(), ({ method }) => method);
  const evidence = latestCalls.slice(0, 2).map((call) => describeCallAt(run, node, call));
  return [{ evidence }];
}

/** Shows the node's reply if it served the call, and otherwise the call itself. */
function describeCallAt(run: Run, node: string, call: SentFact): Evidence | undefined {
  const { reply, method } = call;
  if (reply?.node === node) {
    const sentence = say('answered', { node, from: call.node, method, reply: quoteBriefly(reply.value) });
    return { at: reply, sentence };
  }
  // The run ended before the node's last messages could arrive, so they would look lost.
  if (call.atMs >= run.endMs) return undefined;
  return { at: call, sentence: describeCall(call) };
}

/** Shows how far the task of a missing output had got. */
export function uncommitted(job: JobRecord): Finding[] {
  const missingPath = job.run.violation.phrase?.values['path'];
  const task = job.reduces.find(({ path }) => path === missingPath);
  if (task === undefined) return [];
  const attempt = task.attempts.at(-1);
  if (attempt === undefined) return [{ evidence: [say('not begun', { task: task.name })] }];
  return [{ evidence: [...describeAttempt(job, attempt), say('not renamed', { attempt: nameOf(attempt) })] }];
}
