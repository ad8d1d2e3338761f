import { ADVICE_TITLE, describeAdvice, listAdvice } from '@lockstep/grader/runs/languages';
import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { skippedOf, type TestChoice } from '../shared/choose.ts';
import { said, type Io } from '../shared/io.ts';
import { count } from '../shared/table.ts';
import { replayOfRun, type SuiteRun } from './prepare.ts';

/** Lists the tests in which the code missed a demand that its own course doesn't make. */
export function showAdvice(io: Io, { options }: SuiteRun, rows: readonly Row[]): void {
  const advice = listAdvice(rows, () => true);
  const [first] = advice;
  if (first === undefined) return;
  io.out('');
  io.out(io.colors.bold(said(io, ADVICE_TITLE)));
  for (const one of advice) io.out(`  ${describeAdvice(one, (text) => said(io, text))}`);
  io.out(`  ${replayOfRun(io, options, { test: first.test, seed: first.seed ?? '' })}`);
}

/** Counts the chosen tests that don't apply to this code. Asking for one of them alone prints the reason. */
export function showSkipped(io: Io, lab: LabInfo, choice: TestChoice): void {
  const skipped = skippedOf(lab, choice);
  const [first] = skipped;
  if (first === undefined) return;
  io.out('');
  io.out(said(io, `${count(skipped.length, 'test')} skipped. To see why, name one: --test ${first.id}`));
}
