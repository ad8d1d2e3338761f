import { msg, type Text } from '@lockstep/sentences';
import { describeFailure, visibleText } from '@lockstep/test-harness/trace';
import type { VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { keysOfRow } from '../../formats/row-names.ts';
import { otherNotes } from '../../read/download/routine-notes.ts';
import { adjustmentsOf, adjustmentsOfLab, formatArithmetic } from '../../settle/arithmetic.ts';
import { nameOfItem } from '../../settings/manual-items.ts';
import { givenItems } from '../../settle/manual-points.ts';
import { isSearch, SEARCH_PART } from '../../settings/search-plan.ts';
import { hasScore } from '../../score/has-score.ts';
import type {
  LabResult,
  ManualResult,
  Results,
  SubmissionResult,
  TestResult,
} from '../../formats/results.ts';
import { lateLabel } from '../../time/late.ts';
import { outOf, translate, anchorOf, formatInterval, formatPoints, peopleOf } from './language.ts';
import { LARGE_CLASS, deferredMarkup } from './later.tsx';
import { forTeacher, hasNotRun, NOT_RUN } from './cause.ts';

type LabColumn = Results['labs'][number];
type TestColumn = LabColumn['tests'][number];

/** One lab's table, with a row per submission, and a column per test and per item that a person grades. */
export function Matrix({ results, lab }: { readonly results: Results; readonly lab: LabColumn }): VNode {
  const parts = [...new Set(lab.tests.map(({ part }) => part))];
  const widthOf = (part: string): number => lab.tests.filter((test) => test.part === part).length;
  const items = itemsOf(results, lab);
  return (
    <div class="scroll">
      <table class="matrix">
        <thead>
          <tr>
            <th colSpan={2} />
            {parts.map((part) => (
              <th class="part" colSpan={widthOf(part)} scope="colgroup">
                {translate(part === SEARCH_PART ? 'Search' : msg`Part ${part}`)}
              </th>
            ))}
          </tr>
          <tr>
            <SortableHeaders />
            {lab.tests.map((test, i) => (
              <th
                class={`test ${startsPart(lab, i) ? 'first' : ''}`}
                scope="col"
                title={`${test.id}: ${translate(test.title)}`}
              >
                <span>
                  {test.hidden === true && <em>{translate('hidden')} </em>}
                  {test.id.split('/').at(-1)}
                </span>
              </th>
            ))}
            {items.map((item) => (
              <th class="test first" scope="col">
                <span>{nameOfItem(item)}</span>
              </th>
            ))}
          </tr>
          <tr class="points-row">
            <th class="student" />
            <th class="total">{outOf(formatPoints(lab.possible))}</th>
            {lab.tests.map((test, i) => (
              <th class={startsPart(lab, i) ? 'first' : ''}>{formatPoints(test.points)}</th>
            ))}
            {items.map(({ possible }) => (
              <th class="first">{formatPoints(possible)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {results.submissions.map((submission) => (
            <SubmissionRow
              submission={submission}
              lab={lab}
              items={items}
              isLater={results.submissions.length > LARGE_CLASS}
            />
          ))}
        </tbody>
        <tfoot>
          <PassCounts results={results} lab={lab} />
        </tfoot>
      </table>
    </div>
  );
}

/** The headers of a table's first two columns. A click on either sorts the rows. */
export function SortableHeaders(): VNode {
  return (
    <>
      <th class="student" scope="col" aria-sort="ascending">
        <button type="button">{translate('Submission')}</button>
      </th>
      <th class="total" scope="col" aria-sort="none">
        <button type="button">{translate('Points')}</button>
      </th>
    </>
  );
}

/** Only the rows record a lab's items, and each row has the same ones. */
function itemsOf({ submissions }: Results, { id }: LabColumn): readonly ManualResult[] {
  const results = submissions.flatMap(({ labs }) => labs);
  return results.find(({ lab, manual }) => lab === id && manual !== undefined)?.manual ?? [];
}

function startsPart(lab: LabColumn, i: number): boolean {
  return lab.tests[i]?.part !== lab.tests[i - 1]?.part;
}

interface RowProps {
  readonly submission: SubmissionResult;
  readonly lab: LabColumn;
  readonly items: readonly ManualResult[];
  /** Defer the test cells until the row scrolls into view. */
  readonly isLater: boolean;
}

function SubmissionRow({ submission, lab, items, isLater }: RowProps): VNode {
  const result = submission.labs.find((candidate) => candidate.lab === lab.id);
  const head = <RowHead submission={submission} result={result} />;
  const cells = (
    <>
      <TestCells result={result} lab={lab} />
      {items.map(({ id }) => (
        <ItemCell id={id} result={result} />
      ))}
    </>
  );
  if (!isLater)
    return (
      <tr>
        {head}
        {cells}
      </tr>
    );
  return <tr dangerouslySetInnerHTML={{ __html: renderToString(head) + deferredMarkup(cells) }} />;
}

interface HeadProps {
  readonly submission: SubmissionResult;
  readonly result: LabResult | undefined;
}

/**
 * A link to a submission's details, followed by the submission's name if the link shows its students. The search reads
 * the link's keys.
 */
export function StudentName({ submission }: Pick<HeadProps, 'submission'>): VNode {
  const people = peopleOf(submission);
  return (
    <>
      <a href={`#${anchorOf(submission.name)}`} data-keys={visibleText(keysOfRow(submission).join(' '))}>
        {people ?? visibleText(submission.name)}
      </a>
      {people !== undefined && <span class="soft id"> {visibleText(submission.name)}</span>}
    </>
  );
}

function RowHead({ submission, result }: HeadProps): VNode {
  // With a single lab, show the final points after lateness and overrides.
  const isWhole = submission.labs.length === 1;
  const total = (isWhole ? submission.points : result?.points) ?? 0;
  const adjustments = isWhole ? adjustmentsOf(submission) : result ? adjustmentsOfLab(result) : [];
  return (
    <>
      <th class="student" scope="row">
        <StudentName submission={submission} />
        {tagsOf(submission, result).map((tag) => (
          <>
            {' '}
            <span class="tag">{translate(tag)}</span>
          </>
        ))}
      </th>
      <td class="total" title={translate(formatArithmetic(total, adjustments)) || undefined}>
        {(isWhole ? submission.status !== 'graded' : result === undefined || !hasScore(result))
          ? '–'
          : formatPoints(total)}
      </td>
    </>
  );
}

function TestCells({ result, lab }: Pick<HeadProps, 'result'> & Pick<RowProps, 'lab'>): VNode {
  if (result?.status === 'graded')
    return (
      <>
        {lab.tests.map((test, i) => (
          <Cell test={test} result={result} isFirst={startsPart(lab, i)} />
        ))}
      </>
    );
  return (
    <td class="no-score first" colSpan={lab.tests.length}>
      {result === undefined ? translate('not assigned') : whyNoTests(result)}
    </td>
  );
}

function ItemCell({ id, result }: Pick<HeadProps, 'result'> & Pick<ManualResult, 'id'>): VNode {
  const given = result && givenItems(result).find((item) => item.id === id);
  if (given === undefined) return <td class="first soft">–</td>;
  return <td class="first by-hand">{formatPoints(given.points)}</td>;
}

/** Names whatever makes the points differ from the sum of the tests, and points to notes that need a decision. */
function tagsOf({ labs, ...total }: SubmissionResult, result: LabResult | undefined): Text[] {
  // With several labs, these two change only the total, which has its own table.
  const { late, override }: Partial<SubmissionResult> = labs.length === 1 ? total : {};
  const overrides = [override, result?.override, ...(result?.tests ?? []).map((test) => test.override)];
  return [
    ...(total.status === 'not-graded' ? ['held'] : []),
    ...(result?.dialect === undefined ? [] : [`Go ${result.dialect.edition}`]),
    ...((result?.raceCheck?.races.length ?? 0) === 0 ? [] : ['data race']),
    ...(result?.deductions === undefined ? [] : ['safety deduction']),
    ...(result?.ceiling === undefined ? [] : [msg`capped at ${result.ceiling.percent} %`]),
    ...(late === undefined ? [] : [lateLabel(late)]),
    ...(overrides.some((one) => one !== undefined) ? ['override'] : []),
    ...(otherNotes(total).length === 0 && result?.warnings === undefined ? [] : ['see note']),
  ];
}

/** The reason for missing work already says that it's missing. */
function whyNoTests(result: LabResult): string {
  const reason = visibleText(
    translate(result.reason ?? '')
      .split('\n', 2)
      .join(' '),
  );
  if (result.status === 'missing' && result.needsReview !== true) return reason;
  return translate(msg`${result.status === 'refused' ? 'refused' : 'not graded'}: `) + reason;
}

interface CellProps {
  readonly test: TestColumn;
  readonly result: LabResult;
  readonly isFirst: boolean;
}

function Cell({ test, result, isFirst }: CellProps): VNode {
  const score = result.tests.find(({ id }) => id === test.id);
  const place = isFirst ? 'first' : '';
  const skipped = result.skippedTests?.find(({ id }) => id === test.id);
  if (skipped !== undefined) {
    return (
      <td class={`${place} no-score`} title={translate(skipped.reason)}>
        n/a
      </td>
    );
  }
  if (score === undefined) return <td class={`${place} no-score`}>?</td>;
  if (score.override !== undefined) {
    const { earned, reason } = score.override;
    return (
      <td class={`${place} by-hand`} title={visibleText(`${formatPoints(earned)} before: ${reason}`)}>
        {formatPoints(score.points)}*
      </td>
    );
  }
  // Most cells of a large class are passes, and a tooltip on each would slow the page down.
  if (score.status === 'pass') return <td class={isFirst ? 'first pass' : 'pass'}>✓</td>;
  if (score.status === 'suite-fault') {
    return (
      <td class={`${place} no-score`} title={visibleText(translate(score.note ?? ''))}>
        n/a
      </td>
    );
  }
  if (hasNotRun(score)) {
    return (
      <td class={`${place} no-score`} title={translate(NOT_RUN)}>
        {translate('not run')}
      </td>
    );
  }
  const failure = score.failure && forTeacher(score.failure);
  const share = `${translate(msg`${score.passed} of ${score.runs + score.skipped}
    seeds`)}, ${formatInterval(score.interval)}`;
  const report = failure && describeFailure({ verdict: failure, seed: failure.seed }, translate);
  const title = report === undefined ? share : `${share}. ${report.name}: ${report.summary}`;
  const text = cellText(score);
  return (
    <td class={`${place} ${score.passed > 0 ? 'part-way' : 'fail'}`} title={title}>
      {failure?.artefact === undefined ? text : <a href={pageOf(failure.artefact)}>{text}</a>}
    </td>
  );
}

function cellText({ id, failure, passed, runs, skipped }: TestResult): string {
  if (isSearch(id)) return translate('found');
  if (failure?.notImplemented === true) return '–';
  if (failure?.kind === 'not-reached') return 'n/r';
  return `${passed}/${runs + skipped}`;
}

function PassCounts({ results, lab }: { readonly results: Results; readonly lab: LabColumn }): VNode {
  const graded = results.submissions.flatMap(({ labs }) =>
    labs.filter((result) => result.lab === lab.id && result.status === 'graded'),
  );
  const passing = (id: string): number =>
    graded.filter(({ tests }) => tests.some((test) => test.id === id && test.status === 'pass')).length;
  return (
    <tr class="points-row">
      <th class="student">{translate('passed by')}</th>
      <th class="total">{outOf(graded.length)}</th>
      {lab.tests.map(({ id }, i) => (
        <th class={startsPart(lab, i) ? 'first' : ''}>{passing(id)}</th>
      ))}
    </tr>
  );
}

/** The URL of a failure file's page. */
export function pageOf(artefact: string): string {
  return encodeURI(artefact.replace(/\.json$/, '.html'));
}
