import { useEffect, useRef, useState } from 'preact/hooks';
import { fingerprint } from '@lockstep/handouts/files';
import { COUNTING_SEEDS } from '@lockstep/handouts/progress';
import { messageOf } from '../../channel.ts';
import type { RequestedRun, Outcome, TestSummary } from '../../formats.ts';
import { useSite } from '../context.ts';
import { repeatRuns, tryNewSeeds, type RunBatchOptions } from '../other-seeds.ts';
import type { CodeUnderTest } from '../runner.ts';
import { firstFailure, seedAt, testsIn } from '../testing.ts';
import { useLabPage } from './bench.ts';
import { afterOutcome, seedsToSettle, type KnownFailure } from './failure-status.ts';
import { useSharedMemory } from './memory.ts';

/** How long the button tries new seeds. */
export const SEED_SEARCH_MINUTES = 5;

/** The state of the runs beyond the usual seeds. */
export interface OtherSeeds {
  /** By test id. */
  readonly known: Readonly<Record<string, KnownFailure | undefined>>;
  readonly doing: 'repeating' | 'looking' | undefined;
  /** How many new seeds each test has passed in the latest search. */
  readonly passed: Readonly<Record<string, number>> | undefined;
  /** The share of its time that the search has used. */
  readonly progress: number;
  readonly error: string | undefined;
  look(): void;
  stop(): void;
  forget(test: string): void;
}

/** Remembers rare failures, repeats them after each run of the tests, and looks for new ones on request. */
export function useOtherSeeds(tests: readonly TestSummary[]): OtherSeeds {
  const { labTests, work } = useLabPage();
  const { run } = labTests;
  // A run from before the layers were switched belongs to the other list.
  const [earlier] = useState(run);
  const known = useSharedMemory<OtherSeeds['known']>(
    `known/${work.lab}${labTests.choice.isOnOwn ? '/own' : ''}`,
    {},
  );
  const [passed, setPassed] = useState<OtherSeeds['passed']>();
  const [beganAt, setBeganAt] = useState(0);
  const { start, stop, ...state } = useBackgroundRuns();
  const note = ({ test, seed }: RequestedRun, outcome: Outcome, passes = 0): void => {
    const now = afterOutcome(known.get()[test], seed, outcome, passes);
    if (now !== known.get()[test]) known.set({ [test]: now });
  };
  const code = fingerprint(work.files());
  // The scope isn't enough, because "this step" means other tests on the next page.
  const chosen = tests.map(({ id }) => id).join();
  useEffect(() => () => (stop(), setPassed(undefined)), [code, run?.isRunning, chosen]);
  useEffect(() => {
    if (run === undefined || run.isRunning || run.error !== undefined || run === earlier) return;
    const due = testsIn(run.parts).flatMap((test) => {
      const outcomes = run.outcomes.get(test) ?? [];
      const hasPassed = outcomes.some(({ verdict }) => verdict.status === 'pass');
      if (!hasPassed && outcomes.length >= COUNTING_SEEDS) return [];
      for (const [i, outcome] of outcomes.entries()) note({ test, seed: seedAt(run, i) }, outcome);
      const seed = known.get()[test]?.seed;
      return seed === undefined || run.seed !== undefined || firstFailure(outcomes) >= 0
        ? []
        : { test, seed };
    });
    if (due.length > 0)
      void start('repeating', run.subject, (order) => repeatRuns(due, { ...order, onOutcome: note }));
  }, [run]);
  const look = async (): Promise<void> => {
    const counts = Object.fromEntries(tests.map(({ id }) => [id, 0]));
    const onOutcome: RunBatchOptions['onOutcome'] = (asked, outcome) => {
      note(asked, outcome, counts[asked.test]);
      const { avoidable = [] } = tests.find(({ id }) => id === asked.test) ?? {};
      if (outcome.verdict.status === 'pass' && outcome.unreached.every((one) => avoidable.includes(one)))
        counts[asked.test] = (counts[asked.test] ?? 0) + 1;
    };
    const subject = labTests.subject();
    setPassed(counts);
    setBeganAt(Date.now());
    const showCounts = (): void => setPassed((shown) => shown && { ...counts });
    // Hundreds of runs may end in a second.
    const timer = setInterval(showCounts, 250);
    await start('looking', subject, (order) => tryNewSeeds(tests, { ...order, onOutcome }));
    clearInterval(timer);
    showCounts();
    for (const [test, one] of Object.entries(known.get()))
      if (one?.status === 'pass' && (counts[test] ?? 0) >= seedsToSettle(one))
        known.set({ [test]: { ...one, status: 'settled' } });
  };
  return {
    ...state,
    known: known.get(),
    passed,
    progress: (Date.now() - beganAt) / (SEED_SEARCH_MINUTES * 60_000),
    look: () => void look(),
    stop,
    forget: (test) => known.set({ [test]: undefined }),
  };
}

interface BackgroundRuns extends Pick<OtherSeeds, 'doing' | 'error' | 'stop'> {
  start(
    doing: OtherSeeds['doing'],
    code: CodeUnderTest,
    work: (order: Omit<RunBatchOptions, 'onOutcome'>) => Promise<void>,
  ): Promise<void>;
}

/** Runs one piece of work at a time, for at most {@link SEED_SEARCH_MINUTES}. */
function useBackgroundRuns(): BackgroundRuns {
  const { labs } = useSite();
  const [state, setState] = useState<Pick<OtherSeeds, 'doing' | 'error'>>({
    doing: undefined,
    error: undefined,
  });
  const active = useRef<AbortController>(undefined);
  const stop = (): void => active.current?.abort();
  const start: BackgroundRuns['start'] = async (doing, subject, work) => {
    stop();
    const own = (active.current = new AbortController());
    const timer = setTimeout(() => own.abort(), SEED_SEARCH_MINUTES * 60_000);
    setState({ doing, error: undefined });
    const error = await work({ subject, labs, signal: own.signal }).then(() => undefined, messageOf);
    clearTimeout(timer);
    own.abort();
    if (active.current === own) setState({ doing: undefined, error });
  };
  return { ...state, start, stop };
}
