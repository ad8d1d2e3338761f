import { textOfError, type Text } from '@lockstep/sentences';
import type {
  Credit,
  Deduction,
  Engine,
  LoadedImplementation,
  ReferenceCache,
  TestScore,
} from '@lockstep/runs';
import type { Limits, Row, TestInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { installedCatalogue } from '../settings/choose-catalogue.ts';
import type { Grading } from '../read/grading.ts';
import type { LabPlan } from '../settings/plan.ts';
import { scoreLab as scorePlan } from './grade-lab.ts';
import { deductionsOf } from './deductions.ts';

/** Options for {@link scoreLab}. */
export interface ScoringOptions {
  readonly tests: readonly TestInfo[];
  /** The minimum number of seeds for a test. */
  readonly seedsOf: (test: string) => number;
  /** Returns a test's seed at this index. The index may exceed the test's minimum number of seeds. */
  readonly seedAt: (test: string, index: number) => string;
  readonly credit: Credit;
  /** Stop running a test as soon as further runs can't change its score. */
  readonly untilDecided?: boolean;
  readonly limits?: Partial<Limits>;
  /** True for the teacher's own tests. If one of them throws, only its own points are affected. */
  readonly isAdded?: (test: string) => boolean;
  /** The additional suite files that define a test. Default: all. */
  readonly suitesOf?: (test: string) => readonly string[];
  /** True if the test's failure file may be returned. Default: always. */
  readonly isRecorded?: (test: string) => boolean;
  /** Returns an earlier recording of this run, if there is one. */
  readonly known?: (row: Row) => Failure | undefined;
  readonly references: ReferenceCache;
  /** How many child processes to use. */
  readonly parallel?: number;
  readonly signal?: AbortSignal;
  readonly onRow?: (row: Row) => void;
  /** Called with the number of runs that were added to the plan. */
  readonly onPlanned?: (runs: number) => void;
}

/** An implementation's scores in one lab, with its failure files. */
export interface LabScores {
  /** In the order of the tests. Empty after an `internalError` or an interrupt. */
  readonly scores: readonly TestScore[];
  /** What the parts lose for safety violations, on top of `scores`. */
  readonly deductions?: readonly Deduction[];
  readonly rows: readonly Row[];
  readonly failures: readonly Failure[];
  /** Wall time that the runs took, in ms. */
  readonly spentMs: number;
  readonly internalError?: Text;
}

/** Scores one implementation on a list of tests, without a class or a `grading.yaml`. */
export async function scoreLab(
  engine: Engine,
  loaded: LoadedImplementation,
  options: ScoringOptions,
): Promise<LabScores> {
  const { references, signal, parallel, known = () => undefined, isRecorded = () => true } = options;
  const plan = planOf(loaded, options);
  const seen: Row[] = [];
  const started = performance.now();
  try {
    const { scores, rows, failures, spentMs } = await scorePlan({
      engine,
      references,
      loaded,
      plan,
      grading: gradingOf(plan, options),
      signal,
      parallel,
      known,
      onPlanned: (runs) => options.onPlanned?.(runs),
      onRun: (row) => {
        seen.push(row);
        options.onRow?.(row);
      },
    });
    const deductions = deductionsOf(plan, scores);
    return {
      scores,
      deductions,
      rows,
      failures: failures.filter(({ test }) => isRecorded(test.id)),
      spentMs,
    };
  } catch (error) {
    const internalError = textOfError(error);
    const partial = { scores: [], rows: seen, failures: [], spentMs: performance.now() - started };
    return signal?.aborted === true ? partial : { ...partial, internalError };
  }
}

function planOf({ lab, suites }: LoadedImplementation, options: ScoringOptions): LabPlan {
  const { tests, seedsOf, seedAt, isAdded = () => false, suitesOf = () => suites } = options;
  return {
    lab: { ...lab, parts: [{ id: '', title: '', tests }] },
    suites,
    layers: 'reference',
    hidden: new Set(tests.map(({ id }) => id).filter((id) => isAdded(id))),
    catalogue: installedCatalogue(),
    laterTests: [],
    suitesOf,
    seedsOf,
    seedAt,
  };
}

function gradingOf(plan: LabPlan, { credit, untilDecided = false, limits = {} }: ScoringOptions): Grading {
  return {
    plans: [plan],
    nowMs: Date.now(),
    terms: {},
    credit,
    seeds: 1,
    hasSecret: false,
    untilDecided: untilDecided && credit === 'all-seeds',
    showsHiddenFailures: true,
    limits,
    roster: [],
    notes: [],
    doubts: [],
    overrides: [],
  };
}
