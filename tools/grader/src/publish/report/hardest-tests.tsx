import { msg } from '@lockstep/sentences';
import type { VNode } from 'preact';
import type { LabResult, Results } from '../../formats/results.ts';
import { outOf, translate } from './language.ts';
import { causeOf, hasNotRun } from './cause.ts';

type LabColumn = Results['labs'][number];

/** How many tests to list. The table below has the rest. */
const SHOWN = 8;
/** How many reasons to list per test. */
const REASONS = 3;

interface Hard {
  readonly test: LabColumn['tests'][number];
  readonly failed: number;
  readonly reasons: readonly (readonly [reason: string, times: number])[];
}

/** The tests that the most students fail, and why. */
export function HardestTests({
  results,
  lab,
}: {
  readonly results: Results;
  readonly lab: LabColumn;
}): VNode {
  const graded = results.submissions.flatMap(({ labs }) =>
    labs.filter((own) => own.lab === lab.id && own.status === 'graded'),
  );
  const hard = lab.tests
    .map((test) => describe(test, graded))
    .filter(({ failed }) => failed > 0)
    .sort((a, b) => b.failed - a.failed);
  if (graded.length === 0) return <p class="soft">{translate('Nothing could be graded.')}</p>;
  if (hard.length === 0) return <p>{translate('Everyone passed every test.')}</p>;
  const rest = hard.length - SHOWN;
  return (
    <>
      <ol class="hard">
        {hard.slice(0, SHOWN).map(({ test, failed, reasons }) => (
          <li>
            <span class="count">{outOf(graded.length, failed)}</span>
            <span class="bar" aria-hidden="true">
              <i class="failing" style={`width:${((failed / graded.length) * 100).toFixed(1)}%`} />
            </span>
            <span>
              <strong title={test.id}>{translate(test.title)}</strong>
              {test.hidden === true && <em> {translate('hidden')}</em>}
              <span class="soft">
                {' '}
                {reasons.map(([reason, times]) => `${reason} (${times})`).join(' · ')}
              </span>
            </span>
          </li>
        ))}
      </ol>
      {rest > 0 && (
        <p class="soft">
          {translate(rest === 1 ? 'One more test has failures.' : msg`${rest} more tests have failures.`)}
        </p>
      )}
    </>
  );
}

function describe(test: Hard['test'], graded: readonly LabResult[]): Hard {
  const failures = graded.flatMap(({ tests }) =>
    tests
      .filter((one) => one.id === test.id && one.status === 'fail' && !hasNotRun(one))
      .map(({ failure }) => failure),
  );
  const counts = new Map<string, number>();
  for (const failure of failures) {
    const reason = failure === undefined ? translate('too few seeds pass') : causeOf(failure, translate);
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  const reasons = [...counts].sort(([, a], [, b]) => b - a).slice(0, REASONS);
  return { test, failed: failures.length, reasons };
}
