import type { LoadedImplementation } from '@lockstep/runs';
import type { RequestedRun, Row } from '@lockstep/test-harness/runner';
import type { Failure, HistoryQuery } from '@lockstep/test-harness/trace';
import { runOnce, type RunAgainOptions } from './run-again.ts';

/** The inserted calls slow an endless loop down, so it gets fewer steps than usual; see `Limits`. */
const HANG_BUDGET = { eventSteps: 30_000_000 };

/**
 * Repeats a run, and records only the history of one field. Returns `undefined` if interrupted.
 *
 * @param known how the run ends, if we know that already.
 */
export async function runForHistory(
  loaded: LoadedImplementation,
  asked: RequestedRun,
  historyQuery: HistoryQuery,
  options: Pick<RunAgainOptions, 'signal'>,
  known?: Pick<Failure | Row, 'traceHash' | 'verdict'>,
): Promise<Row | undefined> {
  // The trace isn't needed, so all of it is thin.
  const run = { ...asked, historyQuery, thinUntil: Number.MAX_SAFE_INTEGER };
  if (loaded.source.kind === 'reference') return runOnce(run, loaded, options, { inspect: true });

  const plain = known ?? (await runOnce(asked, loaded, options, { record: false }));
  if (plain === undefined) return undefined;
  const isHang = plain.verdict.status === 'fail' && plain.verdict.kind === 'hang';
  const limits = isHang && plain.traceHash === '' ? { tellLoops: true, limits: HANG_BUDGET } : {};
  const traced = await runOnce(run, loaded, options, {
    recordLines: true,
    areFinite: plain.traceHash !== '',
    ...limits,
  });
  // Code can notice the inserted calls, for example by printing a function. Then we do without its lines.
  const isSameRun = traced?.traceHash === plain.traceHash;
  if (isSameRun && traced.fieldHistory?.isKnown !== false) return traced;

  // The name may be that of a state which the lab shows, such as a lower layer's term.
  const shown = await runOnce(run, loaded, options, { inspect: true, ...limits });
  // A failure file may come from a harness whose runs differ.
  const isTracedRight = isSameRun || traced?.traceHash === shown?.traceHash;
  if (shown === undefined || !isTracedRight) return shown;
  return traced?.fieldHistory?.isKnown !== true && shown.fieldHistory?.isKnown === true ? shown : traced;
}
