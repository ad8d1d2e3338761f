import { ADVICE_TITLE, describeAdvice, listAdvice, otherLanguage, usefulAdvice } from '@lockstep/runs';
import type { CourseTest, LabInfo, Row } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/trace';
import { skippedOf, type TestChoice } from '../labs/choose.ts';
import { describeMissing, inOurNames } from '../labs/course-tests.ts';
import { said, type Io } from '../terminal/io.ts';
import { count } from '../terminal/table.ts';
import { replayOfRun, type SuiteRun } from './prepare.ts';

/** Says what to change where the code missed a demand that its own course doesn't make. */
export async function showAdvice(io: Io, suite: SuiteRun, rows: readonly Row[]): Promise<void> {
  const { loaded } = suite;
  const advice = usefulAdvice(listAdvice(rows, () => true, loaded.lab.dialect && (await otherLanguage())));
  const [first] = advice;
  if (first === undefined) return;
  io.out('');
  io.out(io.colors.bold(said(io, ADVICE_TITLE)));
  for (const one of advice) {
    const lines = wrap(
      describeAdvice(one, (text) => said(io, text)),
      io.columns - 4,
    );
    for (const [i, line] of lines.entries()) io.out(`  ${i > 0 ? ' ' : io.ascii ? '*' : '•'} ${line}`);
  }
  io.out(io.colors.dim(`  ${replayOfRun(io, suite, { test: first.test, seed: first.seed ?? '' })}`));
}

/** Counts the chosen tests that don't apply to this code. Asking for one of them alone prints the reason. */
export function showSkipped(io: Io, lab: LabInfo, choice: TestChoice): void {
  const skipped = skippedOf(lab, inOurNames(lab, choice).choice);
  const [first] = skipped;
  if (first === undefined) return;
  io.out('');
  io.out(said(io, `${count(skipped.length, 'test')} skipped. To see why, name one: --test ${first.id}`));
}

/** Says which of the chosen tests of MIT's didn't run here, and how others differ. */
export function showCourseNotes(io: Io, tests: readonly CourseTest[]): void {
  const notes = new Set(
    tests.flatMap((test) => (test.tests.length === 0 ? describeMissing(test) : (test.note ?? []))),
  );
  if (notes.size > 0) io.out('');
  for (const line of [...notes].flatMap((note) => wrap(said(io, note), io.columns)))
    io.out(io.colors.yellow(line));
}
