import { engine, recordFailures } from '@lockstep/runs';
import { msg } from '@lockstep/sentences';
import type { Row } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { showFailure } from '../../failures/failure-view.ts';
import { writeFailures, type WriteOptions, type WrittenFailure } from '../../failures/write-failures.ts';
import { testIds } from '../../labs/choose.ts';
import { asInternalError } from '../../terminal/internal-error.ts';
import { CODE_CHANGED } from '../../terminal/interrupt.ts';
import type { Io } from '../../terminal/io.ts';
import { blameLayer } from './blame-layer.ts';
import { whileRecording } from './early-verdict.ts';
import { codeOfTest, isOwnRun, type SuiteRun } from '../plan/prepare.ts';

/** After Ctrl-C, the user waits at most this long for a report. */
const AFTER_INTERRUPT_MS = 10_000;

/** What failed in one run of a suite. */
export interface SuiteFailures {
  readonly suite: SuiteRun;
  /** One failing run of each test, beginning with the one to start with. */
  readonly failing: readonly Row[];
  /** The files of those runs, in the same order. */
  readonly failures: readonly WrittenFailure[];
  /** The first failure's report is already printed. */
  readonly isExplained?: boolean;
}

/** Records the failure to start with, and prints its report, unless that is done. */
export async function explainFirst(io: Io, tested: SuiteFailures, signal: AbortSignal): Promise<void> {
  const {
    suite,
    failing: [row],
    failures: [written],
    isExplained,
  } = tested;
  if (row !== undefined && isExplained !== true) await explain(io, suite, row, signal, written);
}

/** Prints the report on a failing run. The run is recorded first, unless `written` has its page. */
export async function explain(
  io: Io,
  suite: SuiteRun,
  row: Row,
  signal: AbortSignal,
  written?: WrittenFailure,
): Promise<WrittenFailure | undefined> {
  const limit =
    signal.aborted && signal.reason !== CODE_CHANGED ? AbortSignal.timeout(AFTER_INTERRUPT_MS) : signal;
  const [first] =
    written?.page === undefined
      ? await saveFailures(io, suite, [row], { isRecorded: true, signal: limit, isRare: () => false })
      : [written];
  if (first === undefined || signal.reason === CODE_CHANGED) return undefined;
  const { failure, ...places } = first;
  io.out('');
  showFailure(io, failure, places);
  suite.options.onFailure?.(first, codeOfTest(suite, row.test));
  // The check saves its result next to the failure's file.
  if (places.file !== undefined) await blameLayer(io, suite, failure, signal);
  return first;
}

/** Writes a file for each failing run. Recording takes several times as long as the run did. */
export async function saveFailures(
  io: Io,
  suite: SuiteRun,
  failing: readonly Row[],
  {
    isRecorded,
    signal,
    isRare,
  }: Pick<WriteOptions, 'isRare'> & { readonly isRecorded: boolean; readonly signal: AbortSignal },
): Promise<WrittenFailure[]> {
  const { lab, loaded, tests, recorder: keeper } = suite;
  // Every installation has the lab's own tests, so their failures replay without the extra suite files.
  const ofTheLab = testIds(lab);
  const suitesOf = (test: string): readonly string[] => (ofTheLab.includes(test) ? [] : loaded.suites);
  const record = async (): Promise<Failure[]> => {
    const own = failing.filter((row) => isOwnRun(suite, row));
    const others = failing.filter((row) => !own.includes(row));
    const ofLab = await recordFailures(engine, loaded, tests, others, {
      signal,
      isRecorded,
      suitesOf,
      keeper,
    });
    const ofUser = await recordFailures(engine, suite.own.loaded, tests, own, { signal, isRecorded });
    const defect = ofLab.defect ?? ofUser.defect;
    if (defect !== undefined && !signal.aborted) throw asInternalError(defect);
    return [...ofLab.failures, ...ofUser.failures];
  };
  const what = failing.length === 1 ? msg`recording ${failing[0]?.test ?? ''}` : 'recording the failures';
  const failures = await whileRecording(io, what, (onVerdict) => {
    if (isRecorded && failing[0] !== undefined) onVerdict(failing[0]);
    return record();
  });
  const ordered = failing.flatMap((row) => failures.filter(({ test }) => test.id === row.test));
  return writeFailures(io, ordered, loaded, { hasPages: isRecorded, isRare });
}
