import { ADVICE_TITLE, describeAdvice, describeSkipped, listAdvice } from '@lockstep/grader/runs/languages';
import type { LabInfo, Row } from '@lockstep/test-harness/runner';
import { wrap } from '@lockstep/test-harness/trace';
import { skippedOf, type TestChoice } from '../shared/choose.ts';
import { nextCommand, shellWord } from '../shared/harness.ts';
import { said, type Io } from '../shared/io.ts';

/** Lists the tests in which the code missed a demand that its own course doesn't make. */
export function showAdvice(io: Io, rows: readonly Row[], impl = '.'): void {
  const advice = listAdvice(rows, () => true);
  const [first] = advice;
  if (first === undefined) return;
  io.out('');
  io.out(io.colors.bold(said(io, ADVICE_TITLE)));
  for (const one of advice) io.out(`  ${describeAdvice(one, (text) => said(io, text))}`);
  const command = `view ${first.test} --seed ${shellWord(first.seed ?? '')} --impl ${shellWord(impl)}`;
  io.out(`  ${nextCommand(io, command)}`);
}

/** Says why some of the chosen tests didn't run. */
export function showSkipped(io: Io, lab: LabInfo, choice: TestChoice): void {
  const sentences = describeSkipped(skippedOf(lab, choice));
  if (sentences.length > 0) io.out('');
  for (const line of sentences.flatMap((sentence) => wrap(said(io, sentence), io.columns))) io.out(line);
}
