import type { VNode } from 'preact';
import { adjustmentsOfTotal, formatArithmetic } from '../../settle/arithmetic.ts';
import { hasScore } from '../../score/has-score.ts';
import type { Results, SubmissionResult } from '../../formats/results.ts';
import { formatPoints, translate } from './language.ts';
import { SortableHeaders, StudentName } from './matrix.tsx';

/** The final points of a class with several labs. Lateness and an override of the total show only here. */
export function Totals({ results: { labs, submissions } }: { readonly results: Results }): VNode {
  return (
    <div class="scroll">
      <table class="matrix">
        <thead>
          <tr>
            <SortableHeaders />
            {labs.map(({ id }, i) => (
              <th class={`of-lab ${i === 0 ? 'first' : ''}`} scope="col">
                {id}
              </th>
            ))}
            <td class="first" />
          </tr>
        </thead>
        <tbody>
          {submissions.map((submission) => (
            <Row submission={submission} labs={labs} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Row({ submission, labs }: { readonly submission: SubmissionResult } & Pick<Results, 'labs'>): VNode {
  const { status, points } = submission;
  const isGraded = status === 'graded';
  const results = labs.map(({ id }) => submission.labs.find(({ lab }) => lab === id));
  return (
    <tr>
      <th class="student" scope="row">
        <StudentName submission={submission} />
      </th>
      <td class="total">{isGraded ? formatPoints(points) : '–'}</td>
      {results.map((result, i) => (
        <td class={`of-lab ${i === 0 ? 'first' : ''}`}>
          {result === undefined || !hasScore(result) ? '–' : formatPoints(result.points)}
        </td>
      ))}
      <td class="first how">
        {isGraded && translate(formatArithmetic(points, adjustmentsOfTotal(submission)))}
      </td>
    </tr>
  );
}
