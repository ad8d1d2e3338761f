import { changedByLooks, jobBase, type Loaded } from '@lockstep/grader';
import { runJob, type AskedRun, type Row } from '@lockstep/test-harness/runner';
import type { Failure, FailureContext } from '@lockstep/test-harness/trace';
import { asInternalError } from '../shared/internal-error.ts';

/** The part of a failure file that identifies the code and the suite. */
export type Context = Omit<FailureContext, 'test'>;

/** Where the debugger stops. */
export interface DebuggerStop {
  readonly node?: string;
  readonly fromMs?: number;
}

/** Options for {@link runAgain}. */
export interface RunAgainOptions {
  readonly signal?: AbortSignal;
  /** Waits for a debugger first. */
  readonly debug?: DebuggerStop;
}

/** Repeats the run of a failure file, with full recording. Returns `undefined` if interrupted. */
export async function runAgain(
  failure: Failure,
  loaded: Loaded,
  options: RunAgainOptions = {},
): Promise<Row | undefined> {
  const tellLoops = failure.verdict.kind === 'hang' && options.debug === undefined;
  const row = await runOnce(askedRun(failure), loaded, { ...options, tellLoops }, true);
  if (row === undefined || row.traceHash === failure.traceHash || options.debug !== undefined) return row;
  const unseen = await runOnce(askedRun(failure), loaded, options, false);
  return unseen?.traceHash === failure.traceHash ? changedByLooks(unseen) : row;
}

/** Executes one run with full recording. Returns `undefined` if interrupted. */
export function runRecorded(loaded: Loaded, asked: AskedRun, signal?: AbortSignal): Promise<Row | undefined> {
  return runOnce(asked, loaded, signal === undefined ? {} : { signal }, true);
}

async function runOnce(
  asked: AskedRun,
  loaded: Loaded,
  { signal, debug, tellLoops = false }: RunAgainOptions & { readonly tellLoops?: boolean },
  inspect: boolean,
): Promise<Row | undefined> {
  const job = {
    ...jobBase(loaded),
    runs: [asked],
    record: true,
    inspect,
    tellLoops,
    ...(debug === undefined ? {} : { debug }),
  };
  const { rows, internalError } = await runJob(job, () => undefined, signal === undefined ? {} : { signal });
  if (signal?.aborted === true) return undefined;
  if (internalError !== undefined) throw asInternalError(internalError);
  return rows[0];
}

/** Returns the run that a failure file describes. */
export function askedRun(failure: Failure): AskedRun {
  return {
    test: failure.test.id,
    seed: failure.seed,
    ...(Object.keys(failure.overrides).length === 0 ? {} : { overrides: failure.overrides }),
    ...(failure.plan === null ? {} : { plan: failure.plan }),
  };
}

/** Returns a failure file's context, updated to the current code. */
export function contextOf(failure: Failure, now: Context): FailureContext {
  const { contract, nodeMajor, runIdentity, implementation, layers, dialect } = now;
  return {
    ...failure,
    ...(dialect && { dialect }),
    contract,
    nodeMajor,
    runIdentity,
    implementation,
    layers,
  };
}
