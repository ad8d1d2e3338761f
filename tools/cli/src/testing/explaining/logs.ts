import { engine, jobBase, keyOf, runMany } from '@lockstep/runs';
import { msg } from '@lockstep/sentences';
import { ChildKeeper, type Row } from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { showLogs } from '../../failures/events.ts';
import { localize, type Io } from '../../terminal/io.ts';
import type { SuiteRun } from '../plan/prepare.ts';

/** Prints what the code logs in one run of each test. Only a recorded run keeps its lines, so these run again. */
export async function showAllLogs(
  io: Io,
  { tests, seeds, base, own }: SuiteRun,
  rows: readonly Row[],
  failing: readonly Row[],
  signal: AbortSignal,
): Promise<void> {
  await using keeper = new ChildKeeper();
  let isSilent = true;
  for (const { id } of tests) {
    const first = rows.find((row) => keyOf(row) === keyOf({ test: id, seed: seeds[0] ?? '' }));
    const { seed } = failing.find(({ test }) => test === id) ?? first ?? {};
    if (seed === undefined || signal.aborted) continue;
    const isOwn = own.requests.some(({ test }) => test === id);
    const job = { ...jobBase(own.loaded), ...(isOwn ? {} : { suites: base.suites ?? [] }), record: true };
    const recorded = await runMany(engine, job, [{ test: id, seed }], {
      signal,
      keepers: isOwn ? [] : [keeper],
    });
    for (const row of recorded.rows.filter(({ trace }) => trace?.some(({ kind }) => kind === 'log'))) {
      io.out(io.colors.bold(`=== ${localize(io, msg`${id}, seed ${visibleText(seed)}: `)}`.trimEnd()));
      showLogs(io, row);
      isSilent = false;
    }
  }
  if (isSilent && !signal.aborted) io.out(localize(io, 'The code printed nothing.'));
}
