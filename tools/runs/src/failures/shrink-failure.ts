import {
  buildReference,
  ChildKeeper,
  runJob,
  type RequestedRun,
  type Row,
} from '@lockstep/test-harness/runner';
import {
  shrink,
  type Candidate,
  type ShrinkResult,
  type ShrinkProgress,
} from '@lockstep/test-harness/shrink';
import type { Failure } from '@lockstep/test-harness/trace';
import { jobBase, type LoadedImplementation } from '../running/implementation.ts';

/** The maximum number of runs for shrinking one failure. */
const MAX_RUNS = 4_000;

/** Recording choices is slow, and an interrupted run would have to be repeated. */
const SLICE_MS = 5_000;

/** The inputs that reproduce a failing run, and its verdict. */
export interface FailingRun {
  readonly test: string;
  readonly seed: string;
  readonly plan: unknown;
  readonly overrides: Failure['overrides'];
  readonly verdict: Pick<Failure['verdict'], 'kind' | 'property'>;
}

/** Options for {@link shrinkFailure}. */
export interface ShrinkFailureOptions {
  /** How many child processes to use. This doesn't affect the result. */
  readonly jobs: number;
  /** Stops early and returns the smallest run so far. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: ShrinkProgress) => void;
}

/**
 * Shrinks a failing run, reusing the same child processes throughout. Returns `undefined` if the run no longer fails
 * the same way, or if the signal aborts before the failure is reproduced.
 */
export async function shrinkFailure(
  loaded: LoadedImplementation,
  { test, seed, plan, overrides, verdict }: FailingRun,
  { jobs, signal, onProgress }: ShrinkFailureOptions,
): Promise<ShrinkResult | undefined> {
  const keepers = Array.from({ length: jobs }, () => new ChildKeeper());
  try {
    const reference = await withReferences(loaded);
    const control = async (candidate: Candidate): Promise<Row | undefined> =>
      reference && (await runCandidates(test, reference, [candidate], keepers, signal))[0];
    return await shrink({
      ...(reference === undefined ? {} : { control }),
      start: { seed, plan, overrides },
      violation: verdict,
      maxRuns: MAX_RUNS,
      isStopped: () => signal?.aborted === true,
      run: (candidates) => runCandidates(test, loaded, candidates, keepers, signal),
      ...(onProgress === undefined ? {} : { onProgress }),
    });
  } finally {
    await Promise.all(keepers.map((keeper) => keeper.close()));
  }
}

/** Returns the same lab and suites, but with the reference implementations. The students' edition has no reference. */
async function withReferences(loaded: LoadedImplementation): Promise<LoadedImplementation | undefined> {
  // In another language, the servers have other names, so the reference couldn't follow the same choices.
  if (loaded.lab.dialect !== undefined) return undefined;
  const built = await buildReference(loaded.lab);
  if (!built.ok) return undefined;
  const layers = Object.entries(loaded.layers).map(
    ([id, { bundle, reference = bundle }]) => [id, { bundle: reference }] as const,
  );
  return { ...loaded, bundle: built.bundle, layers: Object.fromEntries(layers) };
}

/** Returns a row for each candidate, or `undefined` for a candidate that hit an internal error. */
async function runCandidates(
  test: string,
  loaded: LoadedImplementation,
  candidates: readonly Candidate[],
  keepers: readonly ChildKeeper[],
  signal: AbortSignal | undefined,
): Promise<(Row | undefined)[]> {
  const share = Math.ceil(candidates.length / keepers.length);
  const rows = await Promise.all(
    keepers.map(async (keeper, i) => {
      const part = candidates.slice(i * share, (i + 1) * share);
      return part.length === 0 ? [] : await runPart(test, loaded, part, keeper, signal);
    }),
  );
  return rows.flat();
}

async function runPart(
  test: string,
  loaded: LoadedImplementation,
  candidates: readonly Candidate[],
  keeper: ChildKeeper,
  signal: AbortSignal | undefined,
): Promise<(Row | undefined)[]> {
  const runs = candidates.map(({ seed, plan, overrides, maxEvents }): RequestedRun => {
    const bound = Number.isFinite(maxEvents) ? { maxEvents } : {};
    const whole = { test, seed, overrides, ...bound };
    return plan === null ? whole : { ...whole, plan };
  });
  const job = { ...jobBase(loaded), runs, recordChoices: true, limits: { sliceMs: SLICE_MS } };
  const { rows } = await runJob(job, () => undefined, { keeper, signal });
  // After an interrupt, we can't tell which rows are missing.
  if (signal?.aborted === true) return candidates.map(() => undefined);
  if (rows.length === runs.length) return [...rows];
  // A test throws if it can't follow a plan, and that run has no row. Run the candidates one at a time to find out
  // which row belongs to which.
  if (candidates.length === 1) return [undefined];
  const single: (Row | undefined)[] = [];
  for (const candidate of candidates)
    single.push(...(await runPart(test, loaded, [candidate], keeper, signal)));
  return single;
}
