/* This lab's explainers. `explainJob` picks the explanation that fits the violation. */
import { labelOf, leadOf, observationsOf, slowRequest } from '@lockstep/test-harness/explain';
import type { Explainer, Finding } from '@lockstep/test-harness/explain';
import type { TraceObservation } from '../src/trace-observations.ts';
import type { JobStall, MapReduceObservation, WrongCounter, WrongOutput } from '../src/seen.ts';
import { isAbout } from '../src/words.ts';
import { lastCalls, uncommitted } from './completion.ts';
import { wrongCounter } from './counters.ts';
import { damagedFile } from './files.ts';
import { JobRecord, type Run } from './job.ts';
import { wrongOutput } from './output.ts';
import { cutLine } from './records.ts';
import { isFaultFree, needlessRerun } from './reruns.ts';
import { unfinished } from './unfinished.ts';

/** Starts at whatever is wrong or missing in the last job. */
function explainJob(run: Run): Finding[] {
  const { violation } = run;
  const posting = observationsOf(run, 'posting').at(-1);
  const job = posting && new JobRecord(run, posting.seen);
  if (isAbout(violation, 'completion')) {
    const calls = lastCalls(run);
    return job === undefined ? calls : [...calls, ...uncommitted(job)];
  }
  if (job === undefined) return [];

  const output = leadOf<WrongOutput>(run, 'output');
  if (output !== undefined) return [wrongOutput(job, output) ?? {}];

  const counter = leadOf<WrongCounter>(run, 'counter');
  if (counter !== undefined) {
    // A task that ran twice may have been counted twice. Without a fault, it shouldn't have run twice at all.
    const isTooHigh = counter.count > counter.expected;
    const rerun = isTooHigh && isFaultFree(job) ? needlessRerun(job, 'first') : [];
    return [...rerun, wrongCounter(job, counter)];
  }
  if (isAbout(violation, 'whole records')) return cutLine(job);
  if (labelOf(violation) === 'repeated work') return needlessRerun(job, 'first');
  return explainFailedJob(job);
}

/** Explains a job that crashed a node, failed, or didn't finish within its time or budget. */
function explainFailedJob(job: JobRecord): Finding[] {
  const { violation } = job.run;
  const isOverBudget = isAbout(violation, 'bounded work', 'bounded traffic');
  const isStuck = isOverBudget || isAbout(violation, 'job completion', 'job failure', 'progress', 'recovery');
  if (!isStuck && violation.kind !== 'crash') return [];

  // Code that can't parse a file throws, gives up or retries forever, so look for a damaged file first.
  const localFiles = job.files.filter(({ node }) => node !== undefined);
  const damage = damagedFile(job, localFiles);
  if (damage !== undefined) return [damage];
  if (!isStuck) return [];
  const findings = unfinished(job);
  if (leadOf<JobStall>(job.run, 'stall')?.isForTask !== true) return findings;
  // The test may hold up another task on purpose, so "the job is stuck" would name the wrong wait.
  return findings.map((finding) =>
    finding.wrong === undefined ? { ...finding, summary: undefined } : finding,
  );
}

/** Times the last job, from its posting until the coordinator reports success. */
const slowJob = slowRequest<MapReduceObservation | TraceObservation>((run) => {
  const fromMs = observationsOf(run, 'job-posted').at(-1)?.atMs ?? 0;
  const end = observationsOf(run, 'progressed').find(
    ({ atMs, seen }) => atMs > fromMs && seen.progress.state === 'succeeded',
  );
  return end === undefined ? [] : [{ fromMs, end }];
});

/** See `Lab.explainers`. */
export const explainers: readonly Explainer<MapReduceObservation | TraceObservation>[] = [
  explainJob,
  slowJob,
];
