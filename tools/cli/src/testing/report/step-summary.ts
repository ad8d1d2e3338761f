import { msg } from '@lockstep/sentences';
import { describeFailure, wrap, type Failure } from '@lockstep/test-harness/trace';
import { localize, type Io } from '../../terminal/io.ts';
import type { TestReport } from './suite-report.ts';
import { keepsAllPoints, notesOnPoints } from './suite-table.ts';

/** Sums up a failing step in place of the table. The report's first sentence may have left the screen by now. */
export function showStepSummary(io: Io, failure: Failure, results: readonly TestReport[]): void {
  const nameOf = ({ id, status, passed, runs }: TestReport): string => {
    if (status === 'void') return localize(io, msg`${id} (void)`);
    return passed === 0 ? id : localize(io, msg`${id} (passes ${passed} of ${runs.length} seeds)`);
  };
  const open = results.filter(({ status }) => status === 'fail' || status === 'void');
  const shown = open.find(({ id }) => id === failure.test.id);
  const others = open.filter((one) => one !== shown).map(nameOf);
  const { summary } = describeFailure(failure, (text) => localize(io, text));
  for (const line of wrap(`${shown ? nameOf(shown) : failure.test.id}: ${summary}`, io.columns))
    io.out(io.colors.red(line));
  if (others.length > 0)
    io.out(wrap(localize(io, msg`Not passed either: ${others.join(', ')}`), io.columns).join('\n'));
  for (const note of notesOnPoints(io, open.filter(keepsAllPoints)))
    io.out(wrap(note, io.columns).join('\n'));
}
