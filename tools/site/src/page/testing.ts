import type { FailureView } from '@lockstep/viewer/run-view';
import { useEffect, useRef, useState } from 'preact/hooks';
import { messageOf } from '../channel.ts';
import type { RequestedRun, LabSummary, Outcome, Part } from '../formats.ts';
import { Runner, stackOf, type CodeUnderTest } from './runner.ts';
import { runsLeft } from './runs-left.ts';
import { say } from '@lockstep/viewer/page/words';

/** More workers wouldn't be much faster, and each one loads a whole simulator. */
const MAX_WORKERS = 4;
/** An explanation needs a second, recorded run. Later failures usually have the same cause. */
const MAX_EXPLAINED = 4;

/** The state of the tests after the student presses "Run tests". */
export interface TestRun {
  /** The code as it was when the tests started. */
  readonly subject: CodeUnderTest;
  readonly parts: readonly Part[];
  readonly seeds: number;
  /** The only seed, if the student chose one. Otherwise the seeds count from 1. */
  readonly seed?: string | undefined;
  /** The outcomes so far for each test, in seed order. */
  readonly outcomes: ReadonlyMap<string, readonly Outcome[]>;
  /** For the first few tests that failed, what the page of the first failing run says. */
  readonly explanations: ReadonlyMap<string, FailureView>;
  readonly isRunning: boolean;
  readonly tookMs?: number;
  /** Why the tests couldn't run, or stopped early. */
  readonly error?: string;
}

/** How to run the tests. */
export interface TestRequest {
  /** Runs only this seed. */
  readonly seed?: string | undefined;
  /** The tests to start with. */
  readonly first?: readonly string[];
}

/** Starts and stops tests. */
export interface Testing {
  readonly run: TestRun | undefined;
  /** Resolves with the finished run, or with `undefined` if a newer one replaced it. */
  start(
    code: CodeUnderTest,
    parts: readonly Part[] | Promise<readonly Part[]>,
    seeds: number,
    request?: TestRequest,
  ): Promise<TestRun | undefined>;
  stop(): void;
}

/** Runs tests in several workers at once. */
export function useTesting(labs: readonly LabSummary[]): Testing {
  const [run, setRun] = useState<TestRun>();
  const active = useRef<AbortController>(undefined);
  const stop = (): void => active.current?.abort();
  useEffect(() => stop, []);
  const start: Testing['start'] = async (subject, asked, count, { seed, first = [] } = {}) => {
    stop();
    const own = (active.current = new AbortController());
    const began = performance.now();
    const [outcomes, explanations] = [new Map<string, Outcome[]>(), new Map<string, FailureView>()];
    const seeds = seed === undefined ? count : 1;
    let state: TestRun = {
      subject,
      parts: asked instanceof Promise ? [] : asked,
      seeds,
      seed,
      outcomes,
      explanations,
      isRunning: true,
    };
    const update = (change: Partial<TestRun> = {}): void => {
      state = { ...state, ...change };
      if (active.current === own) setRun(state);
    };
    update();
    const parts = await asked;
    update({ parts });
    const waiting = testsIn(parts).sort((a, b) => Number(first.includes(b)) - Number(first.includes(a)));
    const work = async (runner: Runner): Promise<void> => {
      own.signal.addEventListener('abort', () => runner.close());
      for (let test = waiting.shift(); test !== undefined; test = waiting.shift())
        for (let i = 0; runsLeft(state, test) > 0; i++) {
          const one = { test, seed: seedAt(state, i) };
          const outcome = await runner.run(one, false);
          outcomes.getOrInsert(test, []).push(outcome);
          update();
          // The other runs would probably end in the same way, and each would take seconds.
          if (outcome.isFatal === true) throw new Error(say('The remaining runs were skipped.'));
          if (firstFailure(outcomes.get(test)) !== i || explanations.size >= MAX_EXPLAINED) continue;
          const failure = (await runner.recordWithLines(one, outcome)).view?.failure;
          if (failure !== undefined) explanations.set(test, failure);
        }
    };
    try {
      const stack = await stackOf(subject, labs, say('your code'));
      if (own.signal.aborted) throw new Error(say('Stopped.'));
      const workers = Math.min(MAX_WORKERS, navigator.hardwareConcurrency, waiting.length);
      await Promise.all(Array.from({ length: workers }, () => work(new Runner(subject.lab, stack))));
    } catch (error) {
      update({ error: messageOf(error) });
    }
    own.abort();
    update({ isRunning: false, tookMs: performance.now() - began });
    return active.current === own ? state : undefined;
  };
  return { run, start, stop };
}

/** The ids of the parts' tests. */
export function testsIn(parts: readonly Part[]): string[] {
  return parts.flatMap(({ tests }) => tests.map(({ id }) => id));
}

/** The seed of each test's outcome at this index. */
export function seedAt({ seed }: Pick<TestRun, 'seed'>, index: number): string {
  return seed ?? String(index + 1);
}

/** The index of the first outcome that is a failure, or -1. */
export function firstFailure(outcomes: readonly Outcome[] = []): number {
  return outcomes.findIndex(({ verdict }) => verdict.status === 'fail');
}

/**
 * Returns the first failing run in the handout's order. Returns nothing if the run failed in code that isn't written
 * yet. In that case the handout is more useful than a timeline.
 */
export function failureToShow({ parts, outcomes, seed }: TestRun): RequestedRun | undefined {
  for (const { id: test } of parts.flatMap(({ tests }) => tests)) {
    const index = firstFailure(outcomes.get(test));
    const verdict = outcomes.get(test)?.[index]?.verdict;
    if (verdict?.status === 'fail')
      return verdict.notImplemented === true ? undefined : { test, seed: seedAt({ seed }, index) };
  }
  return undefined;
}
