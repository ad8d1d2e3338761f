/* This lab's explainers. */
import {
  describeCall,
  factsOf,
  groupBy,
  labelOf,
  leadOf,
  quoteBriefly,
} from '@lockstep/test-harness/explain';
import { observationsOf, slowRequest, type Explainer, type Finding } from '@lockstep/test-harness/explain';
import type { Peeked } from '../src/peeks.ts';
import type { Seen, WrongCounter, WrongOutput } from '../src/seen.ts';
import { isAbout } from '../src/words.ts';
import { courseOf, nameOf } from './attempts.ts';
import { damagedFile } from './files.ts';
import { JobRecord, type Run } from './job.ts';
import { wrongCounter, wrongOutput } from './output.ts';
import { cutLine } from './records.ts';
import { isCalm, repeated, unfinished } from './unfinished.ts';
import { say } from './words.ts';

/** Starts at whatever is wrong or missing in the last job. */
function explainJob(run: Run): Finding[] {
  const { violation } = run;
  const posting = observationsOf(run, 'posting').at(-1);
  const job = posting && new JobRecord(run, posting.seen);
  if (isAbout(violation, 'completion')) return [...lastCalls(run), ...(job ? uncommitted(job) : [])];
  if (job === undefined) return [];
  const output = leadOf<WrongOutput>(run, 'output');
  const counter = leadOf<WrongCounter>(run, 'counter');
  if (output !== undefined) return [wrongOutput(job, output) ?? {}];
  if (counter !== undefined)
    return [
      ...(counter.count > counter.expected && isCalm(job) ? repeated(job) : []),
      wrongCounter(job, counter),
    ];
  if (isAbout(violation, 'whole records')) return cutLine(job);
  if (labelOf(violation) === 'repeated work') return repeated(job);
  const isOverBudget = isAbout(violation, 'bounded work', 'bounded traffic');
  const isStuck = isOverBudget || isAbout(violation, 'job completion', 'job failure', 'progress');
  if (!isStuck && violation.kind !== 'crash') return [];
  // Code that can't parse a file throws, gives up or tries forever.
  const local = job.files.filter(({ node }) => node);
  const damage = damagedFile(job, local);
  return damage ? [damage] : isStuck ? unfinished(job) : [];
}

/** Shows the last call of each kind that a node had made or got when it declared the job over too early. */
function lastCalls(run: Run): Finding[] {
  const { node = '' } = run.violation;
  const own = factsOf(run, 'sent').filter((call) => call.node === node || call.received?.node === node);
  const last = groupBy(own.toReversed(), ({ method }) => method).slice(0, 2);
  const evidence = last.map(([at]) => {
    const { reply, method } = at;
    // The run ended before the node's last messages could arrive.
    if (reply?.node !== node) return at.atMs < run.endMs && { at, sentence: describeCall(at) };
    return {
      at: reply,
      sentence: say('answered', { node, from: at.node, method, reply: quoteBriefly(reply.value) }),
    };
  });
  return [{ evidence }];
}

/** Shows how far the task of a missing output had got. */
function uncommitted(job: JobRecord): Finding[] {
  const task = job.reduces.find(({ path }) => path === job.run.violation.phrase?.values['path']);
  if (task === undefined) return [];
  const attempt = task.attempts.at(-1);
  return [
    {
      evidence: attempt
        ? [...courseOf(job, attempt), say('not renamed', { attempt: nameOf(attempt) })]
        : [say('not begun', { task: task.name })],
    },
  ];
}

/** Times the last job, from its posting until the coordinator reports success. */
const slowJob = slowRequest<Seen | Peeked>((run) => {
  const fromMs = observationsOf(run, 'job-posted').at(-1)?.atMs ?? 0;
  const end = observationsOf(run, 'progressed').find(
    ({ atMs, seen }) => atMs > fromMs && seen.progress.state === 'succeeded',
  );
  return end === undefined ? [] : [{ fromMs, end }];
});

/** See `Lab.explainers`. */
export const explainers: readonly Explainer<Seen | Peeked>[] = [explainJob, slowJob];
