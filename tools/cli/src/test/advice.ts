import {
  ADVICE_TITLE,
  describeAdvice,
  listAdvice,
  otherLanguage,
  usefulAdvice,
} from '@lockstep/grader/runs/languages';
import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/trace';
import { skippedOf, type TestChoice } from '../shared/choose.ts';
import { said, type Io } from '../shared/io.ts';
import { count } from '../shared/table.ts';
import { replayOfRun, type SuiteRun } from './prepare.ts';

/** Says what to change where the code missed a demand that its own course doesn't make. */
export async function showAdvice(io: Io, { options, loaded }: SuiteRun, rows: readonly Row[]): Promise<void> {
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
  io.out(io.colors.dim(`  ${replayOfRun(io, options, { test: first.test, seed: first.seed ?? '' })}`));
}

/** Counts the chosen tests that don't apply to this code. Asking for one of them alone prints the reason. */
export function showSkipped(io: Io, lab: LabInfo, choice: TestChoice): void {
  const skipped = skippedOf(lab, choice);
  const [first] = skipped;
  if (first === undefined) return;
  io.out('');
  io.out(said(io, `${count(skipped.length, 'test')} skipped. To see why, name one: --test ${first.id}`));
}
