import { canBeRetraced, ChildKeeper } from '@lockstep/test-harness/runner';
import type { RequestedRun, Job, Row, TestInfo } from '@lockstep/test-harness/runner';
import {
  makeFailure,
  thinningFor,
  type Failure,
  type FailureContext,
  type TraceEvent,
} from '@lockstep/test-harness/trace';
import { RUNAWAY } from '../points/shares.ts';
import type { Engine } from '../running/engine.ts';
import { failureContext, jobBase, type LoadedImplementation } from '../running/implementation.ts';
import { keyOf } from '../running/run-many.ts';
import { RecordingTime } from './recording-time.ts';

/** How many runs one job records. Recordings are large, and a job holds all of its recordings until it ends. */
const BATCH = 4;

/**
 * The CPU time in ms for recording runs that crash their process. Each of these runs needs a new process and may
 * hang.
 */
const RETRACE_MS = 15_000;

/** The budget for recording a hang whose place is known. */
const SMALL_BUDGET = { eventSteps: 30_000_000, eventCpuMs: 2000 };

/** An endless loop usually spends this budget before it has filled the heap, and other events rarely do. */
const HOARDING_BUDGET = { eventSteps: 10_000_000, eventCpuMs: 2000 };

/** MIT sets no limit on traffic, so a flood in Go may last for the whole test. Only a replay records a larger one. */
const GO_FLOOD = { messages: 200_000, bytes: 200_000_000 };

/** The result of {@link recordFailures}. */
export interface Recordings {
  readonly failures: readonly Failure[];
  /** Describes a run that differed when it was repeated. That is a bug in Lockstep. */
  readonly defect?: string;
}

/** A run to record, possibly with overridden choices. */
type FailingRow = Row & Pick<RequestedRun, 'overrides'>;

/** Options for {@link recordFailures}. */
export interface RecordOptions {
  readonly signal?: AbortSignal | undefined;
  /** Returns an earlier recording of this run, if there is one. */
  readonly known?: (row: Row) => Failure | undefined;
  /** The additional suite files that define a test. Its failure file depends only on those. Default: all. */
  readonly suitesOf?: (test: string) => readonly string[];
  /** If false, no run is repeated. The files then have no trace, but they still replay. Default: true. */
  readonly isRecorded?: boolean;
  /** Has a child that is already started. The caller closes it. */
  readonly keeper?: ChildKeeper | undefined;
  /** The CPU time for all recordings. When it's up, the remaining files get no trace. Default: the lab's limit. */
  readonly time?: RecordingTime;
}

/** What all repeats of one implementation's runs share. */
interface Recorder {
  readonly engine: Engine;
  readonly loaded: LoadedImplementation;
  readonly time: RecordingTime;
  readonly signal: AbortSignal | undefined;
}

/**
 * Creates failure files by repeating each failing run with recording on. If a run hung or filled its stack or heap, the
 * recording shows what happened up to that point. A run that crashed its process in another way isn't repeated, and
 * has no trace.
 */
export async function recordFailures(
  engine: Engine,
  loaded: LoadedImplementation,
  tests: readonly TestInfo[],
  failing: readonly FailingRow[],
  options: RecordOptions = {},
): Promise<Recordings> {
  const { signal, known = () => undefined, suitesOf = () => loaded.suites, isRecorded = true } = options;
  const failures: Failure[] = [];
  if (failing.length === 0) return { failures };
  const whole = await failureContext(engine, loaded);
  const own = new Map<string, Omit<FailureContext, 'test'>>();
  for (const { test } of failing) {
    const suites = suitesOf(test);
    if (suites.length < loaded.suites.length)
      own.set(test, await failureContext(engine, { ...loaded, suites }));
  }
  const about = (row: FailingRow): FailureContext => {
    const context = own.get(row.test) ?? whole;
    const test = tests.find(({ id }) => id === row.test);
    const { id, title, about: text } = test ?? { id: row.test, title: row.test, about: '' };
    return { ...context, overrides: { ...row.overrides }, test: { id, title, about: text } };
  };
  const add = (row: Row, first: FailingRow): void => {
    const failure = makeFailure(row, about(first));
    if (failure !== undefined) failures.push(failure);
  };
  const repeatable: FailingRow[] = [];
  const lost: FailingRow[] = [];
  for (const row of failing) {
    const before = row.traceHash === '' ? undefined : known(row);
    if (before !== undefined) failures.push({ ...before, ...about(row) });
    else if (!isRecorded || isTooLarge(row, loaded.lab)) add(row, row);
    else if (canBeRetraced(row) || isOutOfMemory(row)) lost.push(row);
    else if (row.traceHash === '') add(row, row);
    else repeatable.push(row);
  }
  const recorder = { engine, loaded, signal, time: options.time ?? new RecordingTime(loaded.lab) };
  const retraced = await retrace(recorder, lost);
  for (const row of lost) {
    const again = retraced.find((one) => keyOf(one) === keyOf(row) && canBeRetraced(one));
    add(again === undefined ? row : withRecording(row, again), row);
  }
  for await (const [row, again] of recordEach(recorder, repeatable, options.keeper)) {
    if (again === undefined || again.traceHash === row.traceHash || again.traceHash === '') {
      add(again === undefined || isTooCostly(again) ? row : again, row);
      continue;
    }
    const [unseen] = await record(recorder, [row], { inspect: false });
    if (unseen === undefined || unseen.traceHash === '') add(row, row);
    else if (unseen.traceHash === row.traceHash) add(markInspectSideEffects(unseen), row);
    else return { failures, defect: await describeDifference(recorder, row, again) };
  }
  return { failures };
}

/**
 * Yields each run with its recording. All runs share one child process, because starting a process takes longer than
 * most runs.
 */
async function* recordEach(
  recorder: Recorder,
  rows: readonly FailingRow[],
  given: ChildKeeper | undefined,
): AsyncGenerator<[row: FailingRow, recorded: Row | undefined]> {
  const keeper = given ?? new ChildKeeper();
  try {
    for (let i = 0; i < rows.length; i += BATCH) {
      const batch = rows.slice(i, i + BATCH);
      const recorded = await record(recorder, batch, { recordLines: true, areFinite: true }, keeper);
      for (const row of batch) {
        const traced = recorded.find((one) => keyOf(one) === keyOf(row));
        // Code can notice the inserted calls, for example by printing a function. Then we do without its lines.
        const isSame = traced === undefined || traced.traceHash === row.traceHash;
        yield [row, isSame ? traced : (await record(recorder, [row], {}, keeper))[0]];
      }
    }
  } finally {
    if (given === undefined) await keeper.close();
  }
}

/**
 * Repeats runs that killed their process, with recording on, until the time limit. We know where a run hung, so a small
 * budget is enough to get there, unless it stops the run at an earlier event.
 */
async function retrace(recorder: Recorder, runs: readonly FailingRow[]): Promise<Row[]> {
  const repeat = async (some: readonly FailingRow[], budget = {}): Promise<Row[]> => {
    const settings = { areLost: true, limits: { lostMs: RETRACE_MS, ...budget } };
    return some.length === 0 ? [] : record(recorder, some, settings);
  };
  const hung = runs.filter(({ verdict }) => verdict.status === 'fail' && verdict.kind === 'hang');
  const ends = new Set(hung.map(endOf));
  const quick = (await repeat(hung, SMALL_BUDGET)).filter((row) => ends.has(endOf(row)));
  const rest = runs.filter((row) => canBeRetraced(row) && !quick.some((one) => keyOf(one) === keyOf(row)));
  return [...quick, ...(await repeat(rest)), ...(await repeat(runs.filter(isOutOfMemory), HOARDING_BUDGET))];
}

function isOutOfMemory({ verdict, notRun }: Row): boolean {
  return verdict.status === 'fail' && notRun !== true && verdict.phrase?.id === 'runner/bounded memory/full';
}

/** True if a recording used up the memory or the time of a whole run. That says nothing about the code. */
function isTooCostly(recorded: Row): boolean {
  const { verdict, traceHash } = recorded;
  if (traceHash !== '' || verdict.status === 'pass') return false;
  return !canBeRetraced(recorded) || verdict.phrase?.id === 'runner/yields control/run';
}

/** Identifies a run, and the time and place at which it was stopped. */
function endOf(row: Row): string {
  const { verdict } = row;
  return JSON.stringify([
    keyOf(row),
    verdict.status === 'fail' && [verdict.node, verdict.atMs, verdict.stack],
  ]);
}

/** Adds the recording to a run that crashed its process: the events, and the loop in which it hung. */
function withRecording(row: Row, { trace, phrases = [], verdict, lines }: Row): Row {
  const stack = verdict.status === 'fail' ? verdict.stack : undefined;
  return {
    ...row,
    ...(trace === undefined ? {} : { trace, phrases }),
    ...(lines === undefined ? {} : { lines }),
    ...(stack === undefined || row.verdict.status === 'pass' ? {} : { verdict: { ...row.verdict, stack } }),
  };
}

function isTooLarge({ verdict, counters }: Row, { dialect }: LoadedImplementation['lab']): boolean {
  if (dialect === undefined || verdict.status === 'pass' || RUNAWAY.includes(verdict.property)) return false;
  return counters.messages > GO_FLOOD.messages || counters.bytes > GO_FLOOD.bytes;
}

/** Repeats the runs with recording on. */
function record(
  { engine, loaded, time, signal }: Recorder,
  runs: readonly FailingRow[],
  settings: Pick<Job, 'areFinite' | 'areLost' | 'inspect' | 'limits' | 'recordLines'> = {},
  keeper?: ChildKeeper,
): Promise<Row[]> {
  const requests = runs.map((row): RequestedRun => {
    const { test, seed, overrides, plan, counters } = row;
    return {
      test,
      seed,
      // A run that came from a search may not have its seed's plan.
      ...(overrides && { overrides, plan }),
      ...thinningFor(counters.events, row.verdict),
    };
  });
  // Calling `inspect()` takes time and doesn't affect verdicts, so only recorded runs do it.
  const job = { ...jobBase(loaded), inspect: true, ...settings, runs: requests, record: true };
  return time.run(engine, job, { signal, keeper });
}

/**
 * Marks a run whose trace changes when `inspect()` is called. The original verdict counts, but the nodes' internal
 * state isn't shown.
 */
export function markInspectSideEffects(row: Row): Row {
  if (row.verdict.status === 'pass') return row;
  const message =
    "inspect() must not have side effects, but it changes this run, so the servers' state isn't shown";
  const explanation = { kind: 'crash', property: 'contract', message, atMs: 0 } as const;
  return { ...row, verdict: { ...row.verdict, explanation } };
}

/** Records a nondeterministic run once more, and names the first event that differs. */
async function describeDifference(recorder: Recorder, row: FailingRow, again: Row): Promise<string> {
  const [third] = await record(recorder, [row]);
  const start = `${row.test} with seed ${row.seed} gave two different runs of the same code`;
  const hashes = `trace hashes ${row.traceHash} and ${again.traceHash}`;
  if (third === undefined) return `${start} (${hashes}).`;
  const event = firstDifference(again.trace ?? [], third.trace ?? []);
  if (event === undefined)
    return `${start} (${hashes}; two recordings agree, so recording itself changes the run).`;
  const where = `${event.node ?? 'the world'}, ${(event.atUs / 1000).toFixed(3)} ms`;
  return `${start} (${hashes}). They diverge at event ${event.sequence}, ${where}: ${event.text}`;
}

/** Returns the first event at which the traces differ. It comes from `a`, or from `b` if `a` has already ended. */
export function firstDifference(a: readonly TraceEvent[], b: readonly TraceEvent[]): TraceEvent | undefined {
  const length = Math.max(a.length, b.length);
  for (let i = 0; i < length; i++) {
    const [one, other] = [a[i], b[i]];
    const isSameEvent =
      one?.sequence === other?.sequence &&
      one?.atUs === other?.atUs &&
      one?.kind === other?.kind &&
      one?.node === other?.node &&
      one?.text === other?.text;
    if (!isSameEvent) return one ?? other;
  }
  return undefined;
}
