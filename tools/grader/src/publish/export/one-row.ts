import { msg, type Text } from '@lockstep/sentences';
import {
  ADVICE_TITLE,
  AWARDED,
  describeAdvice,
  describeDeduction,
  describeRace,
  describeRaceCheck,
  describeSkipped,
  usefulAdvice,
} from '@lockstep/runs';
import { formatMs } from '@lockstep/test-harness/text';
import { describeFailure, headline } from '@lockstep/test-harness/trace';
import { GradingError } from '../../formats/grading-error.ts';
import { isSearch } from '../../settings/search-plan.ts';
import type { ExportInput } from './export-input.ts';
import { translate } from '../report/language.ts';
import type {
  LabResult,
  ManualResult,
  Results,
  SubmissionResult,
  TestResult,
} from '../../formats/results.ts';
import { isHeld, whyNoScore } from './held.ts';
import { hiddenNames } from './for-students.ts';
import { hasNotRun, NOT_RUN } from '../report/cause.ts';

/**
 * Returns the only row of the results, for a format that has one score. Of a group, that may be one chosen member's.
 *
 * @throws {@link GradingError} unless there is exactly one row, or if the teacher chose a row that has no score.
 */
export function onlyRow(
  { results: { submissions }, isExcerpt }: ExportInput,
  format: string,
): SubmissionResult {
  const [only, ...others] = submissions;
  if (only === undefined || others.length > 0) {
    const count = submissions.length;
    throw new GradingError(
      msg`${format} takes one submission, but the results have ${count}. Choose one with --student.`,
    );
  }
  const [member, ...mates] = only.members ?? [];
  const row = member !== undefined && mates.length === 0 ? member : only;
  const refusal = isExcerpt === true ? whyNoScore(row) : undefined;
  if (refusal !== undefined) throw new GradingError(refusal);
  return row;
}

/** A test as it appears in an export. */
export interface ReportedTest {
  readonly lab: string;
  readonly assignment?: string | undefined;
  readonly id: string;
  readonly part: string;
  readonly title: Text;
  readonly about: string;
  readonly isHidden: boolean;
  /** True if everyone gets the test's points. */
  readonly isAwarded: boolean;
  readonly points: number;
  readonly possible: number;
  /** Absent if the lab couldn't be graded. */
  readonly result?: TestResult;
}

/** Lists all tests of the grading in order. Tests of labs that didn't run are included, so the points add up. */
export function reportedTests(results: Results, row: SubmissionResult): readonly ReportedTest[] {
  const names = hiddenNames(results);
  return results.labs.flatMap((lab) => {
    const own = row.labs.find((one) => one.lab === lab.id);
    const tests = own?.ownTests ?? lab.tests;
    const applicable = tests.filter((test) => own?.skippedTests?.some(({ id }) => id === test.id) !== true);
    return applicable.map((test): ReportedTest => {
      const result = own?.tests.find(({ id }) => id === test.id);
      return {
        lab: lab.id,
        assignment: results.assignment,
        id: test.id,
        part: test.part,
        title: names.get(test.id)?.title ?? test.title,
        about: test.about,
        isHidden: test.hidden === true,
        isAwarded: test.awarded === true,
        points: result?.points ?? 0,
        possible: result?.possible ?? test.points,
        ...(result === undefined ? {} : { result }),
      };
    });
  });
}

/** Lists the items that a person grades and that count toward the row's maximum. */
export function reportedItems({ labs }: SubmissionResult): ManualResult[] {
  return labs.flatMap(({ manual = [] }) => manual).filter(({ isPending }) => isPending !== true);
}

/** Returns the lines about a lab besides its tests: warnings, skipped tests, data races and advice. */
export function remarksOn({
  warnings = [],
  skippedTests = [],
  advice: missed,
  raceCheck,
}: LabResult): string[] {
  const advice = usefulAdvice(missed);
  return [
    ...[...warnings, ...describeSkipped(skippedTests)].map((line) => translate(line)),
    ...(raceCheck === undefined ? [] : [translate(describeRaceCheck(raceCheck))]),
    ...(raceCheck?.races ?? []).map((race) => `- ${describeRace(race, translate).replace('\n', '\n  ')}`),
    ...(advice.length === 0 ? [] : [translate(ADVICE_TITLE)]),
    ...advice.map((one) => `- ${describeAdvice(one, translate)}`),
  ];
}

/**
 * Explains why a test lost points, or returns an empty string. Students may see this text. For a hidden test it names
 * only the property and the time, unless the teacher shows hidden failures.
 */
export function explain(row: SubmissionResult, test: ReportedTest): string {
  return explanationOf(row, test).map(translate).join('\n');
}

/** Returns the parts of {@link explain}'s text. A stack is one part. */
export function explanationOf(
  row: SubmissionResult,
  { lab, result, isHidden, isAwarded }: ReportedTest,
): Text[] {
  const { reason = '', deductions = [], ceiling } = row.labs.find((one) => one.lab === lab) ?? {};
  if (isHeld(row)) return ['Not graded.'];
  if (result === undefined) return [reason];
  const award = isAwarded && (result.status !== 'pass' || result.runs === 0) ? [AWARDED] : [];
  const isSecret = isHidden && result.failure?.seed === undefined;
  const lines = byTeacher(result.override);
  if (hasNotRun(result)) lines.push(NOT_RUN, ...award);
  else lines.push(...(isSecret ? [...award, ...explainHidden(result)] : explainShown(result)));
  const deduction = deductions.find(({ test }) => test === result.id);
  if (deduction !== undefined) lines.push(describeDeduction(deduction));
  if (ceiling?.test !== result.id) return lines;
  const { property, percent } = ceiling;
  return [
    ...lines,
    msg`The safety violation in this test (${property}) caps the lab at ${percent} % of its points.`,
  ];
}

function byTeacher(override: TestResult['override']): Text[] {
  if (override === undefined) return [];
  const { note } = override;
  return [
    note === undefined ? 'Your teacher set these points.' : msg`Your teacher set these points: ${note}`,
  ];
}

function explainShown(result: TestResult): Text[] {
  const { failure, note, passed, runs, skipped } = result;
  return [
    ...(failure === undefined ? [] : reportLines(failure)),
    ...(failure === undefined || isSearch(result.id)
      ? []
      : [msg`${passed} of ${runs + skipped} seeds passed.`]),
    ...(failure?.stack === undefined ? [] : [failure.stack]),
    ...(note === undefined ? [] : [note]),
  ];
}

function reportLines(verdict: NonNullable<TestResult['failure']>): string[] {
  const { name, summary, rows, rule } = describeFailure({ verdict, seed: verdict.seed }, translate);
  const evidence = rows.map(({ atMs, text }) => (atMs === undefined ? text : `${formatMs(atMs)}: ${text}`));
  return [`${name}: ${summary}`, ...evidence, ...(rule === undefined ? [] : [rule])];
}

function explainHidden({ failure, passed, runs, skipped }: TestResult): Text[] {
  if (failure === undefined) return [];
  return [
    failure.atMs === undefined ? headline(failure) : msg`${headline(failure)}, at ${formatMs(failure.atMs)}`,
    msg`${passed} of ${runs + skipped} seeds passed.`,
  ];
}
