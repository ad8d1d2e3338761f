import { ADVICE_TITLE, describeAdvice, listAdvice, otherLanguage, usefulAdvice } from '@lockstep/runs';
import type { CourseTest, LabInfo, Row } from '@lockstep/test-harness/runner';
import { OWN_PART } from '@lockstep/test-harness/suite';
import { wrap } from '@lockstep/test-harness/trace';
import { knownFailures } from '../../code/known-failures.ts';
import { FIRST_STEPS, skippedOf, type TestChoice } from '../../labs/choose.ts';
import { suggestNewSeeds } from '../../labs/course-scoring.ts';
import { describeMissing, inOurNames } from '../../labs/course-tests.ts';
import { readSteps } from '../../labs/handout-order.ts';
import { localize, type Io } from '../../terminal/io.ts';
import { distinctTexts, msg, pluralize } from '@lockstep/sentences';
import { seedSearchCommand, namesTests, replayOfRun, type SuiteRun } from '../plan/prepare.ts';

/** Says what to change where the code missed a demand that its own course doesn't make. */
export async function showAdvice(io: Io, suite: SuiteRun, rows: readonly Row[]): Promise<void> {
  const { loaded } = suite;
  const advice = usefulAdvice(listAdvice(rows, () => true, loaded.lab.dialect && (await otherLanguage())));
  const [first] = advice;
  if (first === undefined) return;
  io.out('');
  io.out(io.colors.bold(localize(io, ADVICE_TITLE)));
  for (const one of advice) {
    const lines = wrap(
      describeAdvice(one, (text) => localize(io, text)),
      io.columns - 4,
    );
    for (const [i, line] of lines.entries()) io.out(`  ${i > 0 ? ' ' : io.ascii ? '*' : '•'} ${line}`);
  }
  io.out(io.colors.dim(`  ${replayOfRun(io, suite, { test: first.test, seed: first.seed ?? '' })}`));
}

/** Suggests `test --minutes` for the suites whose pass finishes a part. */
export function suggestSearch(io: Io, passed: readonly SuiteRun[]): void {
  const searches = passed.flatMap((suite) => searchAfter(suite) ?? []);
  if (searches[0] !== undefined) io.out(suggestNewSeeds(io, searches[0].lab));
  for (const search of searches) io.out(`  ${seedSearchCommand(io, search)}`);
}

function searchAfter(suite: SuiteRun): Pick<SuiteRun, 'lab' | 'options'> | undefined {
  const { lab, loaded, options, tests } = suite;
  const isChosen = (test: string): boolean => tests.some(({ id }) => id === test);
  // --watch searches by itself, and the check of a fix has printed a command of its own.
  const isInDoubt = knownFailures(loaded).some(({ test, isSettled }) => !isSettled && isChosen(test));
  if (options.seed !== undefined || options.watch || isInDoubt) return undefined;
  const { step, part, test: _, ...wholeLab } = options;
  if (step !== undefined) {
    const steps = readSteps(lab).filter((one) => one.tests.length > 0);
    const [own, next] = steps.slice(steps.findIndex(({ id }) => id === step)).map((one) => one.part);
    // The last step leads to a run of the whole lab, which suggests the search.
    if (own === undefined || own === FIRST_STEPS || next === undefined || next === own) return undefined;
    return { lab, options: { ...wholeLab, part: own } };
  }
  const graded = loaded.lab.parts.filter(({ id }) => id !== FIRST_STEPS && id !== OWN_PART);
  const finished = graded.filter((one) => {
    const chosen = one.tests.filter(({ id }) => isChosen(id));
    return chosen.length > 0 && (!namesTests(options) || chosen.length === one.tests.length);
  });
  if (finished.length === 0) return undefined;
  // Only a search of the whole lab includes the guided search.
  return part !== undefined && finished.at(-1) === graded.at(-1) ? { lab, options: wholeLab } : suite;
}

/** Counts the chosen tests that don't apply to this code. Asking for one of them alone prints the reason. */
export function showSkipped(io: Io, lab: LabInfo, choice: TestChoice): void {
  const skipped = skippedOf(lab, inOurNames(lab, choice).choice);
  const [first] = skipped;
  if (first === undefined) return;
  io.out('');
  io.out(
    localize(io, msg`${pluralize(skipped.length, 'test')} skipped. To see why, name one: --test ${first.id}`),
  );
}

/** Says which of the chosen tests of MIT's didn't run here, and how others differ. */
export function showCourseNotes(io: Io, tests: readonly CourseTest[]): void {
  const notes = distinctTexts(
    tests.flatMap((test) => (test.tests.length === 0 ? describeMissing(test) : (test.note ?? []))),
  );
  if (notes.length > 0) io.out('');
  for (const line of notes.flatMap((note) => wrap(localize(io, note), io.columns)))
    io.out(io.colors.yellow(line));
}
