import { MessageError, msg, withPhrase, type Text } from '@lockstep/sentences';
import { jobBase, otherLanguage, ReferenceCache, type Engine } from '@lockstep/runs';
import type { Dialect, Job, LabInfo, Row, RunJobOptions } from '@lockstep/test-harness/runner';

/*
 * A run that loses its process may be the fault of the submission, or of the machine: a memory limit that is too low, a
 * broken sandbox, a full disk. So before such a run counts, the reference has to get through the same run.
 */

/** Wraps an engine so that it throws if a lost run is lost with the reference too. */
export function withControlRuns(engine: Engine): Engine {
  return {
    ...engine,
    runJob: async (job, onRow, options) => {
      if (job.record === true || job.implementation.isReference === true)
        return engine.runJob(job, onRow, options);
      // Hold these rows back, because the caller stores each row as soon as it gets it.
      const held: Row[] = [];
      const take = (row: Row): void => (hasNoTrace(row) ? void held.push(row) : onRow(row));
      const outcome = await engine.runJob(job, take, options);
      const lost = held.find(({ notRun }) => notRun !== true);
      const fault = lost && (await controlRun(engine, job, lost, options));
      if (fault !== undefined) throw new MessageError(fault);
      for (const row of held) onRow(row);
      return outcome;
    },
  };
}

function hasNoTrace({ traceHash }: Row): boolean {
  return traceHash === '';
}

/** Repeats a run with the references. Returns what went wrong, if anything did. */
async function controlRun(
  engine: Engine,
  { lab: { dialect, ...lab }, layers, references, suites, limits }: Job,
  { test, seed }: Row,
  { signal }: RunJobOptions,
): Promise<Text | undefined> {
  const built = await engine.buildReference(lab);
  // The students' edition has no references.
  if (!built.ok)
    return built.code === 'no-folder' ? undefined : msg`The reference doesn't build: ${built.message}`;
  const { wallMs: _, ...ofOneRun } = limits ?? {};
  const control: Job = {
    lab,
    implementation: built.bundle,
    layers: dialect === undefined ? { ...layers, ...references } : await referenceLayers(engine, lab),
    runs: [
      { test: dialect === undefined ? test : await counterpartOf(engine, { ...lab, dialect }, test), seed },
    ],
    limits: ofOneRun,
    ...(suites === undefined ? {} : { suites }),
  };
  const { rows, internalError, isOfRun } = await engine.runJob(control, () => undefined, { signal });
  if (signal?.aborted === true) return 'Interrupted.';
  const verdict = rows.find(hasNoTrace)?.verdict;
  if (verdict?.status !== 'fail') return isOfRun === true ? undefined : internalError;
  return msg`This machine can't run ${test}, even with the reference solution:
    ${withPhrase(verdict.message, verdict.phrase)}`;
}

/** If a language has its own tests, the reference runs the lab's first test instead. */
async function counterpartOf(
  engine: Engine,
  lab: LabInfo & { dialect: Dialect },
  test: string,
): Promise<string> {
  const language = await otherLanguage();
  const isExtra = language.extraPartOf?.(lab)?.part.tests.some(({ id }) => id === test) === true;
  if (!isExtra && language.partsOf?.(lab, lab.dialect) === undefined) return test;
  return (await engine.discoverLabs(lab.id)).find(({ id }) => id === lab.id)?.parts[0]?.tests[0]?.id ?? test;
}

/** A submission in another language includes its lower layers, but the reference needs its own. */
async function referenceLayers(engine: Engine, lab: LabInfo): Promise<Job['layers']> {
  return jobBase(await new ReferenceCache(engine, await engine.discoverLabs(lab.id)).load(lab)).layers;
}
