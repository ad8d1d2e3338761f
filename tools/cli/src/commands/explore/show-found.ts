import { engine, failureContext, jobBase, type LoadedImplementation } from '@lockstep/runs';
import { runJob, type RequestedRun, type Row, type TestInfo } from '@lockstep/test-harness/runner';
import { makeFailure } from '@lockstep/test-harness/trace';
import { showFailure } from '../../failures/failure-view.ts';
import { writeFailures } from '../../failures/write-failures.ts';
import type { Io } from '../../terminal/io.ts';

/** Repeats a failing run with recording, writes its failure file, and prints it. */
export async function showFound(
  io: Io,
  loaded: LoadedImplementation,
  { id, title, about }: TestInfo,
  asked: RequestedRun,
  result: Pick<Row, 'trace'> & Parameters<typeof makeFailure>[0],
): Promise<void> {
  const record = async (recordLines: boolean): Promise<readonly Row[]> =>
    (
      await runJob(
        { ...jobBase(loaded), runs: [asked], record: true, inspect: true, recordLines },
        () => undefined,
      )
    ).rows;
  const traced = result.traceHash === '' ? [] : await record(true);
  const rows = traced[0]?.traceHash === result.traceHash ? traced : await record(false);
  // A recorded run gets more memory and time, so it may pass. The original failure still has to be shown.
  const row = rows.find(({ verdict }) => verdict.status === 'fail') ?? result;
  const context = {
    ...(await failureContext(engine, loaded)),
    test: { id, title, about },
    overrides: { ...asked.overrides },
  };
  const failure = makeFailure(row, context);
  if (failure === undefined) return;
  const [{ file } = {}] = await writeFailures(io, [failure], loaded, { hasPages: false });
  showFailure(io, failure, { ...(file && { file }), recorded: row });
}
