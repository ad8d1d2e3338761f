import { msg } from '@lockstep/sentences';
import { deductionsInCourse, failedAspect, triggersCeiling } from '@lockstep/runs';
import type { Row } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/trace';
import { scoringOf } from '../../labs/course-scoring.ts';
import { localize, type Io } from '../../terminal/io.ts';
import type { SuiteRun } from '../plan/prepare.ts';

/** A failing run that takes this long is usually a storm, which the other seeds would only repeat. */
const COSTLY_MS = 5000;

/** True if a run has failed so slowly that its test's other seeds should be skipped. They can't save its points. */
export function isCostlyFailure({ loaded: { lab }, options, tests }: SuiteRun, row: Row): boolean {
  if (row.verdict.status === 'pass' || row.wallMs < COSTLY_MS) return false;
  if (options.namesSeeds || (options.json ?? options.junit ?? options.reached) !== undefined) return false;
  const { credit, safetyCeiling = 100 } = scoringOf(lab);
  if (credit !== 'all-seeds' || safetyCeiling < 100) return false;
  const keepsAShare = tests.some(
    ({ id, general, points }) => id === row.test && general === true && points > 0,
  );
  return !keepsAShare || failedAspect(row, lab.costs ?? []) === 'safety';
}

/** Like {@link isCostlyFailure}, but keeps the seeds while a violation in one could still lower the score. */
export function settlesTest(suite: SuiteRun): (row: Row) => boolean {
  const failed = new Set<string>();
  return (row) => {
    if (row.verdict.status === 'fail') failed.add(row.test);
    if (!isCostlyFailure(suite, row)) return false;
    if (suite.tests.some((test) => test.id === row.test && triggersCeiling(row.verdict, test))) return true;
    const ifUnsafe = suite.tests.map(({ id, points, general }) =>
      id === row.test
        ? { id, possible: points, points: 0, violation: { property: '' } }
        : { id, possible: points, points: failed.has(id) && general !== true ? 0 : points },
    );
    return deductionsInCourse(suite.loaded.lab.course, ifUnsafe).length === 0;
  };
}

/** Names the tests whose other seeds were skipped. */
export function showCostlyFailures(io: Io, suite: SuiteRun, rows: readonly Row[]): void {
  const seeds = suite.seeds.length;
  const skipped = suite.tests.flatMap(({ id }) => {
    const own = rows.filter(({ test }) => test === id);
    return own.length < seeds && own.some((row) => isCostlyFailure(suite, row)) ? id : [];
  });
  if (skipped.length === 0) return;
  const text = msg`A failing run took long, so we skipped the other seeds of ${skipped.join(', ')}. To run them, add
        --seeds ${seeds}.`;
  io.out(`\n${wrap(localize(io, text), io.columns).join('\n')}`);
}
