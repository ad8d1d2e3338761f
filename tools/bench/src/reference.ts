import { join } from 'node:path';
import { buildReference, discoverLabs, REPO_ROOT, runJob, withSuites } from '@lockstep/test-harness/runner';
import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { builtOrThrow, layerBundles } from '../../../test-harness/runner/src/bundle/reference-bundles.ts';
import { countsOf } from './measure.ts';

/** A generous time limit, so that a busy machine doesn't cause retries. */
const PATIENT_SLICE_MS = 60_000;

/** The passing runs of a lab's reference, and their total cost. */
export interface ReferenceRuns {
  readonly rows: readonly Row[];
  readonly wallMs: number;
  /** NaN if there is no `/proc`. */
  readonly processorMs: number;
}

/**
 * Runs a lab's tests on its reference, with the references as lower layers.
 *
 * @param labs the labs in which to find the layers.
 * @param suites extra suite files.
 * @throws if a run fails, since a run that ends early has a meaningless time.
 */
export async function runReference(
  labs: readonly LabInfo[],
  lab: LabInfo,
  seeds: readonly string[] = ['1'],
  suites: readonly string[] = [],
): Promise<ReferenceRuns> {
  const tests = lab.parts.flatMap((part) => part.tests);
  const job = {
    lab,
    implementation: builtOrThrow(await buildReference(lab)),
    layers: await layerBundles(labs, lab),
    suites,
    limits: { sliceMs: PATIENT_SLICE_MS },
    runs: seeds.flatMap((seed) => tests.map(({ id }) => ({ test: id, seed }))),
  };
  const [began, before] = [performance.now(), countsOf()?.childrenMs ?? NaN];
  const { rows, internalError } = await runJob(job, () => undefined);
  const [wallMs, processorMs] = [performance.now() - began, (countsOf()?.childrenMs ?? NaN) - before];
  const failed = rows.find(({ verdict }) => verdict.status !== 'pass');
  if (failed === undefined && rows.length === job.runs.length) return { rows, wallMs, processorMs };
  const why = failed === undefined ? internalError : `${failed.test} fails with seed ${failed.seed}`;
  throw new Error(`${lab.title}: no figures, because ${why ?? 'some runs are missing'}`);
}

/** Runs the measurements in `workload/<lab>.ts` on the lab's reference. Returns their results by title. */
export async function measureReference(id: string): Promise<Map<string, Record<string, number>>> {
  const labs = await discoverLabs();
  const lab = labs.find((one) => one.id === id);
  if (lab === undefined) throw new Error(`there is no lab ${id}`);
  const suites = [join(REPO_ROOT, `tools/bench/workload/${id}.ts`)];
  const parts = (await withSuites(lab, suites)).parts.filter((part) => part.id === 'Z');
  const { rows } = await runReference(labs, { ...lab, parts }, ['1'], suites);
  const titles = parts.flatMap(({ tests }) => tests.map(({ title }) => title));
  return new Map(
    rows.map(({ bounds }, i) => [
      titles[i] ?? '',
      Object.fromEntries(bounds.map(({ name, value }) => [name, value])),
    ]),
  );
}
