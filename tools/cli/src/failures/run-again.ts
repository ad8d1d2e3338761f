import { msg } from '@lockstep/sentences';
import { markInspectSideEffects, jobBase, type LoadedImplementation } from '@lockstep/runs';
import { runJob, type RequestedRun, type Job, type Row } from '@lockstep/test-harness/runner';
import { thinningFor, type Failure, type FailureContext } from '@lockstep/test-harness/trace';
import type { Context } from '../code/failure-source.ts';
import { UsageError } from '../terminal/exit.ts';
import { asInternalError } from '../terminal/internal-error.ts';
import type { Window } from './listing.ts';

/** A stored run has a plan that its test can't play. */
export class PlanMismatchError extends UsageError {
  constructor(test: string) {
    super(
      msg`The plan of this run doesn't fit ${test}. It's damaged, or comes from another version of that test.`,
    );
  }
}

/** Where the debugger stops. */
export interface DebuggerStop {
  readonly node?: string;
  readonly fromMs?: number;
}

/** Options for {@link runAgain}. */
export interface RunAgainOptions {
  readonly signal?: AbortSignal | undefined;
  /** Gets the result of the plain run, if one comes before the recording. */
  readonly onVerdict?: (row: Row) => void;
  /** If set, a long run is recorded thinly, except for the part that will be listed. */
  readonly listing?: ListedPart | undefined;
}

/** The part of a run that will be listed. */
interface ListedPart {
  readonly window?: Window | undefined;
  readonly last?: number | undefined;
  readonly node?: string | undefined;
}

/** A list of a range stops long before this many changes. */
const WINDOW_CHANGES = 5000;

/** A timeline folds repeated events, so a row may stand for many. */
const EVENTS_PER_ROW = 10;

/** Repeats the run of a failure file, with recording on. Returns `undefined` if interrupted. */
export async function runAgain(
  failure: Failure,
  loaded: LoadedImplementation,
  options: RunAgainOptions = {},
): Promise<Row | undefined> {
  const asked = askedRun(failure);
  const isSameCode = loaded.bundle.hash === failure.implementation.hash;
  const isHang = failure.verdict.kind === 'hang';
  const row = isHang
    ? await runOnce(asked, loaded, options, { inspect: true, tellLoops: true })
    : await runWithLines(asked, loaded, options, isSameCode ? failure : undefined);
  if (row === undefined || row.traceHash === failure.traceHash) return row;
  const unseen = await runOnce(asked, loaded, options, {});
  return unseen?.traceHash === failure.traceHash ? markInspectSideEffects(unseen) : row;
}

/** Executes one run with recording on. Returns `undefined` if interrupted. */
export function runRecorded(
  loaded: LoadedImplementation,
  asked: RequestedRun,
  signal?: AbortSignal,
  options?: Omit<RunAgainOptions, 'signal'>,
): Promise<Row | undefined> {
  return runWithLines(asked, loaded, { ...options, signal });
}

/** Executes one run once a debugger has attached. Returns `undefined` if interrupted. */
export function runDebugged(
  loaded: LoadedImplementation,
  asked: RequestedRun,
  debug: DebuggerStop,
  signal: AbortSignal,
): Promise<Row | undefined> {
  return runOnce(asked, loaded, { signal }, { inspect: true, debug });
}

/** Records a run with its source lines, unless the inserted calls change the run. */
async function runWithLines(
  asked: RequestedRun,
  loaded: LoadedImplementation,
  options: RunAgainOptions,
  known?: Pick<Failure, 'traceHash' | 'events' | 'verdict'>,
): Promise<Row | undefined> {
  const isReference = loaded.source.kind === 'reference';
  const first =
    known || isReference
      ? undefined
      : await runOnce(asked, loaded, options, { inspect: true, record: false });
  if (first !== undefined) options.onVerdict?.(first);
  const hash = (known ?? first)?.traceHash;
  const thin = {
    ...asked,
    ...thinningOf(known ?? (first && { ...first, events: first.counters.events }), options),
  };
  const run = (settings?: Settings): Promise<Row | undefined> =>
    runOnce(thin, loaded, options, { inspect: true, ...settings });
  if (isReference) return run();
  // A run without a hash kills its process. With the inserted calls, an endless loop would take much longer to stop.
  const traced = hash === '' ? undefined : await run({ recordLines: true, areFinite: true });
  if (traced?.traceHash === hash) return traced;
  const plain = await run();
  return plain?.traceHash === traced?.traceHash ? traced : plain;
}

function thinningOf(
  run: (Pick<Row, 'verdict'> & Pick<Failure, 'events'>) | undefined,
  { listing }: RunAgainOptions,
): Partial<RequestedRun> {
  if (run === undefined || listing === undefined) return {};
  const { window, last = 0, node } = listing;
  const thinning = thinningFor(run.events, run.verdict, EVENTS_PER_ROW * last);
  if (window === undefined) return thinning;
  const fullRange = { ...window, toMs: Math.min(window.toMs, Number.MAX_SAFE_INTEGER) };
  const historyQuery = { ...fullRange, ...(node !== undefined && { node }), limit: WINDOW_CHANGES };
  return { ...thinning, fullRange, historyQuery };
}

type Settings = Pick<
  Job,
  'areFinite' | 'debug' | 'inspect' | 'limits' | 'record' | 'recordLines' | 'tellLoops'
>;

/** Executes one run, with recording on unless the settings say otherwise. Returns `undefined` if interrupted. */
export async function runOnce(
  asked: RequestedRun,
  loaded: LoadedImplementation,
  { signal }: RunAgainOptions,
  settings: Settings,
): Promise<Row | undefined> {
  const job = { ...jobBase(loaded), runs: [asked], record: true, ...settings };
  const run = (one: Job): ReturnType<typeof runJob> => runJob(one, () => undefined, signal && { signal });
  const { rows, internalError, defects } = await run(job);
  // A plan comes from a file, and has no schema. If the test works with a plan of its own, the file is at fault.
  const { plan, ...withoutPlan } = asked;
  const isPlanSuspect = defects !== undefined && plan !== undefined && settings.debug === undefined;
  const isPlanUnfit =
    isPlanSuspect && (await run({ ...job, runs: [withoutPlan] })).internalError === undefined;
  if (signal?.aborted === true) return undefined;
  if (isPlanUnfit) throw new PlanMismatchError(asked.test);
  if (internalError !== undefined) throw asInternalError(internalError);
  return rows[0];
}

/** Returns the run that a failure file describes. */
export function askedRun(failure: Failure): RequestedRun {
  return {
    test: failure.test.id,
    seed: failure.seed,
    ...(Object.keys(failure.overrides).length === 0 ? {} : { overrides: failure.overrides }),
    ...(failure.plan === null ? {} : { plan: failure.plan }),
  };
}

/** Returns a failure file's context, updated to the current code. */
export function contextOf(failure: Failure, now: Context): FailureContext {
  const { lockstepVersion, contract, nodeMajor, runIdentity, implementation, layers, dialect } = now;
  return {
    ...failure,
    source: now.source,
    ...(dialect && { dialect }),
    lockstepVersion,
    contract,
    nodeMajor,
    runIdentity,
    implementation,
    layers,
  };
}
