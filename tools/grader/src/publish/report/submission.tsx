import { msg, type Text } from '@lockstep/sentences';
import { describeCeiling, describeDeduction } from '@lockstep/runs';
import { formatMs } from '@lockstep/test-harness/text';
import { visibleText } from '@lockstep/test-harness/trace';
import type { VNode } from 'preact';
import { nameOfItem } from '../../settings/manual-items.ts';
import { isSearch } from '../../settings/search-plan.ts';
import { describeCappedPoints } from '../../settle/apply-ceiling.ts';
import { adjustmentsOf, formatArithmetic } from '../../settle/arithmetic.ts';
import { givenItems } from '../../settle/manual-points.ts';
import { hasScore } from '../../score/has-score.ts';
import { describeDaysLeft } from '../../time/term-needs.ts';
import type {
  LabResult,
  ManualResult,
  Results,
  SubmissionResult,
  TestResult,
} from '../../formats/results.ts';
import { timeLate } from '../../time/late.ts';
import { FailureText } from './failure-text.tsx';
import { withCode } from './held-grades.tsx';
import { LabRemarks } from './lab-remarks.tsx';
import {
  outOf,
  translate,
  anchorOf,
  describeCommit,
  describeCost,
  describeHandedIn,
  formatInterval,
  formatPoints,
  peopleOf,
} from './language.ts';
import { deferredMarkup } from './later.tsx';
import { pageOf } from './matrix.tsx';
import { causeOf, forTeacher, hasNotRun, NOT_RUN } from './cause.ts';

interface RowProps {
  readonly results: Results;
  readonly submission: SubmissionResult;
}

interface SectionProps extends RowProps {
  /** Defer the section until the reader opens it. */
  readonly isLater: boolean;
}

/** One submission's details: what failed and why, grouped by kind of failure. */
export function SubmissionSection({ results, submission, isLater }: SectionProps): VNode {
  const frame = { class: 'submission', id: anchorOf(submission.name) };
  const content = <Scores results={results} submission={submission} />;
  if (!isLater) return <section {...frame}>{content}</section>;
  return <section {...frame} dangerouslySetInnerHTML={{ __html: deferredMarkup(content) }} />;
}

function Scores({ results, submission }: RowProps): VNode {
  const share = submission.possible === 0 ? 0 : Math.min(1, submission.points / submission.possible);
  const people = peopleOf(submission);
  const adjustments = submission.status === 'graded' ? adjustmentsOf(submission) : [];
  const arithmetic = translate(formatArithmetic(submission.points, adjustments));
  return (
    <>
      <header>
        <h3>
          {people ?? visibleText(submission.name)}
          {people !== undefined && <span class="soft id"> {visibleText(submission.name)}</span>}
        </h3>
        <span>
          <span class="bar" aria-hidden="true">
            <i style={`width:${(share * 100).toFixed(1)}%`} />
          </span>
          {submission.status === 'not-graded'
            ? translate('held')
            : translate(
                msg`${formatPoints(submission.points)} of ${formatPoints(submission.possible)} points`,
              )}
        </span>
      </header>
      {arithmetic !== '' && <p class="arithmetic">{arithmetic}</p>}
      {submission.holds?.map(({ text, advice }) => (
        <div class="failure odd">
          <p>{visibleText(translate(text))}</p>
          <p>{withCode(visibleText(translate(advice)))}</p>
        </div>
      ))}
      <Remarks results={results} submission={submission} />
      {submission.labs.map((result) => (
        <LabSection
          result={result}
          hasOthers={submission.labs.length > 1}
          isHeld={submission.status === 'not-graded'}
          isAbsent={submission.isAbsent === true}
        />
      ))}
    </>
  );
}

/** Explains lateness and overrides, and shows the notes for the teacher. */
function Remarks({ results, submission }: RowProps): VNode | null {
  const { late, override, notes = [] } = submission;

  const remarks = [
    ...describeCommit(submission),
    ...describeHandedIn(submission, results),
    ...(late === undefined
      ? []
      : [override === undefined ? describeLate(late) : msg`${timeLate(late)} late.`]),
    ...describeDaysUsed(submission),
    ...describeDaysLeft(submission),
    ...(override === undefined ? [] : [describeTotalOverride(submission.points, override)]),
    ...notes,
  ];
  return remarks.length === 0 ? null : (
    <p class="soft">{remarks.map((remark) => visibleText(translate(remark))).join(' ')}</p>
  );
}

function describeDaysUsed({ late, termLateDays }: SubmissionResult): Text[] {
  const { termDays: used, termDaysLeft: left = 0 } = late ?? {};
  if (used === undefined) return [];
  return [
    termLateDays?.unit === 'hour'
      ? msg`This used ${used} of the term's late hours, which leaves ${left}.`
      : msg`This used ${used} of the term's late days, which leaves ${left}.`,
  ];
}

function describeLate(lateness: NonNullable<SubmissionResult['late']>): Text {
  const { factor, hours, days, chargedHours: charged = lateness.charged } = lateness;
  const [time, percent, before] = [
    timeLate(lateness),
    formatPoints(factor * 100),
    formatPoints(lateness.before),
  ];
  if (factor === 1) return msg`${time} late, with no penalty.`;
  if (factor === 0) return msg`${time} late, past the last accepted day: all ${before} points are lost.`;
  if (charged === (hours ?? days)) return msg`${time} late: ${percent} % of ${before} points remain.`;
  return hours === undefined
    ? msg`${time} late, ${charged} with a penalty: ${percent} % of ${before} points remain.`
    : msg`${hours} hours late, ${charged} with a penalty: ${percent} % of ${before} points remain.`;
}

function describeTotalOverride(
  points: number,
  { earned, reason }: NonNullable<TestResult['override']>,
): Text {
  return msg`Override: the total gets ${formatPoints(points)} instead of ${formatPoints(earned)} points (${reason}).`;
}

function describeOverride(
  what: string,
  points: number,
  { earned, reason }: NonNullable<TestResult['override']>,
): Text {
  return msg`Override: ${what} gets ${formatPoints(points)} instead of ${formatPoints(earned)} points (${reason}).`;
}

function describeItem(item: ManualResult): Text {
  const [name, points, possible] = [nameOfItem(item), formatPoints(item.points), formatPoints(item.possible)];
  const { reason = '' } = item.override ?? {};
  return reason === ''
    ? msg`The item ${name} gets ${points} of ${possible} points.`
    : msg`The item ${name} gets ${points} of ${possible} points (${reason}).`;
}

function LabSection({
  result,
  hasOthers,
  isHeld,
  isAbsent,
}: {
  readonly result: LabResult;
  readonly hasOthers: boolean;
  readonly isHeld: boolean;
  readonly isAbsent: boolean;
}): VNode {
  const failed = result.tests.filter((test) => test.status === 'fail' && !hasNotRun(test));
  const noted = result.tests.filter(({ note }) => note !== undefined);
  const byHand = [
    ...(result.override === undefined ? [] : [describeOverride(result.lab, result.points, result.override)]),
    ...result.tests.flatMap(({ id, points, override }) =>
      override === undefined ? [] : [describeOverride(id, points, override)],
    ),
    ...givenItems(result).map(describeItem),
  ];
  // A hold has already said why a lab has no score, or that its work is missing.
  const isExplained = isHeld && (!hasScore(result) || isAbsent);
  return (
    <div>
      {hasOthers && (
        <p>
          <strong>{result.lab}</strong>: {outOf(formatPoints(result.possible), formatPoints(result.points))}
        </p>
      )}
      {result.reason !== undefined && !isExplained && (
        <div class="failure odd">
          {translate(result.reason)
            .split('\n')
            .map((line) => (
              <p>{visibleText(line)}</p>
            ))}
        </div>
      )}
      {result.deductions?.map((one) => (
        <p>{visibleText(translate(describeDeduction(one)))}</p>
      ))}
      {result.ceiling !== undefined && (
        <div class="failure">
          <p>{visibleText(translate(describeCeiling(result.ceiling)))}</p>
          <p>{translate(describeCappedPoints(result, result.ceiling))}</p>
        </div>
      )}
      {byHand.map((text) => (
        <p>{visibleText(translate(text))}</p>
      ))}
      {result.status === 'graded' && result.tests.every(({ status }) => status === 'pass') && (
        <p class="soft">{translate('All tests passed with every seed.')}</p>
      )}
      {grouped(failed).map((group) => (
        <FailureGroup tests={group} />
      ))}
      <NotRun tests={result.tests.filter(hasNotRun)} />
      {noted.map(({ id, note }) => (
        <div class="failure odd">
          <p>
            <code>{id}</code>: {visibleText(translate(note ?? ''))}
          </p>
        </div>
      ))}
      <LabRemarks result={result} />
    </div>
  );
}

function NotRun({ tests }: { readonly tests: readonly TestResult[] }): VNode | null {
  if (tests.length === 0) return null;
  return (
    <div class="failure odd">
      <p>{translate(NOT_RUN)}</p>
      <ul class="tests">
        {tests.map(({ id }) => (
          <li>{id}</li>
        ))}
      </ul>
    </div>
  );
}

/** Tests that failed for the same reason probably share one bug. */
function grouped(failed: readonly TestResult[]): TestResult[][] {
  const groups = Map.groupBy(failed, ({ failure }) =>
    failure === undefined ? '' : `${failure.kind} ${failure.property} ${causeOf(failure)}`,
  );
  return [...groups.values()];
}

function FailureGroup({ tests }: { readonly tests: readonly TestResult[] }): VNode | null {
  const [first] = tests;
  const failure = first?.failure && forTeacher(first.failure);
  if (first === undefined || failure === undefined) return null;

  return (
    <div class="failure">
      <h4>
        {causeOf(failure, translate)} {failure.property !== 'check' && <Kind kind={failure.kind} />}
      </h4>
      <FailureText failure={{ verdict: failure, seed: failure.seed }} />
      <p class="soft">{translate(describePlace(first.id, failure))}</p>
      {failure.artefact !== undefined && (
        <p class="soft">
          {translate("To replay the run, from this report's folder:")}{' '}
          <code>npx lockstep replay {failure.artefact}</code>
        </p>
      )}
      <ul class="tests">
        {tests.map((test) => (
          <FailedTest test={test} />
        ))}
      </ul>
    </div>
  );
}

function describePlace(test: string, { node, atMs, seed }: NonNullable<TestResult['failure']>): Text {
  if (atMs === undefined)
    return seed === undefined ? msg`Seen in ${test}.` : msg`Seen in ${test}, seed ${seed}.`;
  const time = formatMs(atMs);
  if (node === undefined)
    return seed === undefined
      ? msg`Seen in ${test} at ${time}.`
      : msg`Seen in ${test} at ${time}, seed ${seed}.`;
  return seed === undefined
    ? msg`Seen in ${test} on ${node} at ${time}.`
    : msg`Seen in ${test} on ${node} at ${time}, seed ${seed}.`;
}

/** Shows the kind of failure unless the headline already does. */
function Kind({ kind }: { readonly kind: string }): VNode | null {
  return ['safety', 'liveness', 'budget'].includes(kind) ? <span class="tag">{translate(kind)}</span> : null;
}

function FailedTest({ test }: { readonly test: TestResult }): VNode {
  const artefact = test.failure && forTeacher(test.failure).artefact;
  const seeds = translate(msg`${test.passed} of ${test.runs + test.skipped} seeds`);
  const share = `${seeds}, ${formatInterval(test.interval)}`;
  return (
    <li>
      {artefact === undefined ? test.id : <a href={pageOf(artefact)}>{test.id}</a>}{' '}
      {isSearch(test.id) ? translate(msg`found in run ${test.runs}`) : share}; {translate(describeCost(test))}
    </li>
  );
}
