import {
  engine,
  isVoid,
  jobBase,
  runMany,
  SeedTurns,
  weightOf,
  type LoadedImplementation,
  type TestContender,
} from '@lockstep/runs';
import { ChildKeeper, type Row, type TestInfo } from '@lockstep/test-harness/runner';
import { faultOf } from '../terminal/internal-error.ts';

/** Each turn sends the code to a child again, and a program in Go has megabytes. */
const TURN_MS = { typeScript: 300, go: 1_000 };
const TURNS_PER_CHILD = 2_000;

/** One test on one version of the code, and how many new seeds it has had. */
export interface Probe extends TestContender {
  readonly loaded: LoadedImplementation;
  readonly test: TestInfo;
  runs: number;
  /** The runs that weren't void. */
  counted: number;
  weight: number;
}

/** Creates a {@link Probe}. */
export function probeOf(loaded: LoadedImplementation, test: TestInfo, weight = weightOf(test)): Probe {
  return { loaded, test, runs: 0, counted: 0, spentMs: 0, weight };
}

/** Options for {@link tryNewSeeds}. */
export interface NewSeeds {
  readonly firstSeed: number;
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** May change the weights. */
  readonly onRow: (row: Row, probe: Probe) => void;
}

/** Shares out time among the probes, until the signal aborts or all their weights are 0. */
export async function tryNewSeeds(probes: readonly Probe[], options: NewSeeds): Promise<void> {
  const turns = new SeedTurns(options.firstSeed, TURN_MS[probes[0]?.loaded.lab.dialect?.id ?? 'typeScript']);
  const ended = new AbortController();
  const signal = AbortSignal.any([options.signal, ended.signal]);
  // A child keeps only its latest code optimized, so each version has its own children.
  const children: { readonly loaded: LoadedImplementation; readonly keeper: ChildKeeper; isBusy: boolean }[] =
    [];
  const run = async (probe: Probe, seeds: readonly string[]): Promise<number> => {
    const { loaded } = probe;
    let child = children.find((one) => one.loaded === loaded && !one.isBusy);
    if (child === undefined)
      children.push((child = { loaded, keeper: new ChildKeeper(TURNS_PER_CHILD), isBusy: true }));
    child.isBusy = true;
    const ms = await takeTurn(probe, seeds, child.keeper, { ...options, signal });
    child.isBusy = false;
    return ms;
  };
  const work = (): Promise<boolean> =>
    turns.play(
      () => probes,
      run,
      () => signal.aborted,
    );
  try {
    await Promise.all(Array.from({ length: options.jobs }, work));
  } finally {
    ended.abort();
    for (const { keeper } of children) await keeper.close();
  }
}

async function takeTurn(
  probe: Probe,
  seeds: readonly string[],
  keeper: ChildKeeper,
  options: NewSeeds,
): Promise<number> {
  const { signal } = options;
  const onRow = (row: Row): void => {
    if (row.notRun === true || signal.aborted) return;
    probe.runs++;
    probe.counted += Number(!isVoid(probe.test, row));
    options.onRow(row, probe);
  };
  const runs = seeds.map((seed) => ({ test: probe.test.id, seed }));
  const outcome = await runMany(engine, jobBase(probe.loaded), runs, { signal, onRow, keepers: [keeper] });
  const { rows, spentMs, internalError, defects } = outcome;
  if (internalError !== undefined && !signal.aborted) throw faultOf(internalError, defects);
  // A child's start isn't this test's cost. But a run that kills its child reports no time of its own.
  return rows.reduce((sum, row) => sum + (row.traceHash === '' ? spentMs : row.wallMs), 1);
}

/** Runs work with a signal that aborts after some time, with `signal`, or when the work calls `stop`. */
export async function withDeadline<T>(
  ms: number,
  signal: AbortSignal,
  work: (limited: AbortSignal, stop: () => void) => Promise<T>,
): Promise<T> {
  const own = new AbortController();
  // Inside `AbortSignal.any`, an `AbortSignal.timeout` can be collected before it fires.
  const timer = setTimeout(() => own.abort(), Math.max(0, ms));
  return work(AbortSignal.any([signal, own.signal]), () => own.abort()).finally(() => clearTimeout(timer));
}
