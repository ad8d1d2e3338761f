import { visibleLines } from '@lockstep/test-harness/trace';
import { describe, expect, test } from 'vitest';
import { renderReport, type Results, type SubmissionResult, type TestResult } from '../src/index.ts';
import { ANY_TERMS } from './helpers.ts';

/** Would clear a terminal, reverse the text direction and embed an image. */
const HOSTILE = '\u001b[2J\u202e\u2066<img src=x onerror=alert(1)>" \'&';

/** Checks that the page has no injected markup or direction overrides. */
function expectSafe(page: string): void {
  expect(page).toContain('␛[2J\u{fffd}\u{fffd}&lt;img src=x');
  expect(visibleLines(page)).toBe(page);
  expect(page).not.toContain('<img');
  // The text must not break out of an attribute.
  expect(page).not.toContain('alert(1)>"');
}

const interval = { low: 0, high: 0.5 };
const override = { earned: 1, reason: HOSTILE };
const explanation = { kind: 'safety', property: HOSTILE, message: HOSTILE, atMs: 1 } as const;

function testResult(id: string, rest: Partial<TestResult>): TestResult {
  const counts = { runs: 2, passed: 0, failed: 2, void: 0, skipped: 0 };
  return { id, status: 'fail', points: 0, possible: 1, ...counts, interval, ...rest };
}

const failure = {
  kind: 'crash',
  property: HOSTILE,
  message: HOSTILE,
  explanation,
  stack: HOSTILE,
} as const;

const TESTS = [
  testResult('toy/A/fails', { failure }),
  testResult('toy/A/by-hand', { override, failure }),
  testResult('toy/A/at-fault', { status: 'suite-fault', note: HOSTILE }),
];

function submission(name: string, rest: Partial<SubmissionResult>): SubmissionResult {
  return { name, status: 'graded', points: 0, possible: 3, labs: [], ...rest };
}

const students = [{ id: HOSTILE, name: HOSTILE, email: HOSTILE }];
const scored = { lab: 'toy', hash: 'ab', points: 0, possible: 3 };

const RESULTS: Results = {
  version: 'lockstep-results/2',
  lockstepVersion: '2.0.0',
  nodeMajor: 20,
  credit: 'share',
  seeds: 2,
  hasSecretSeeds: false,
  labs: [
    {
      id: 'toy',
      title: 'Toy',
      contract: 'toy/1',
      ...ANY_TERMS,
      possible: 3,
      tests: TESTS.map(({ id }) => ({ id, part: 'A', title: id, about: '', points: 1 })),
    },
  ],
  submissions: [
    submission(HOSTILE, { labs: [{ ...scored, status: 'graded', tests: TESTS }], notes: [HOSTILE] }),
    submission('2', {
      students,
      override,
      labs: [{ ...scored, status: 'refused', reason: HOSTILE, tests: [] }],
    }),
    submission('3', { labs: [{ ...scored, status: 'graded', override, tests: TESTS }] }),
    submission(`4 ${HOSTILE}`, { status: 'not-graded' }),
  ],
};

describe('text from a submission', () => {
  test('is escaped in the class report', () => {
    expectSafe(renderReport(RESULTS));
  });

  test("is escaped in a large class's report, which keeps details in comments", () => {
    const ending = `--><img src=x onerror=alert(1)> ${HOSTILE}`;
    const [first] = RESULTS.submissions;
    const submissions = Array.from({ length: 61 }, (_, i) => ({
      ...submission(`${i} ${ending}`, { labs: first?.labs ?? [] }),
      notes: [ending],
    }));
    const page = renderReport({ ...RESULTS, submissions });
    expectSafe(page);
    const comments = [...page.matchAll(/<!--([^]*?)-->/g)].map(([, text = '']) => text);
    expect(comments).toHaveLength(2 * submissions.length);
    for (const text of comments) expect(text).toMatch(/^<.*>$/s);
  });
});

test('the report uses the singular for one submission and one seed', () => {
  const one = { ...RESULTS, seeds: 1, hasSecretSeeds: true, submissions: RESULTS.submissions.slice(0, 1) };
  const page = renderReport(one);
  expect(page).toContain('1 submission, graded with 1 seed per test<');
  expect(page).toContain('1 submission, graded with 1 secret seed per test on Node 20.');
});

test('with several labs, a table of totals shows the late penalty, and the labs show their own points', () => {
  const lab = { status: 'graded', hash: 'ab', points: 10 / 3, possible: 5, tests: [] } as const;
  const late = { days: 2, charged: 2, factor: 0.8, before: 20 / 3 };
  const labs = ['one', 'two'].map((id) => ({ ...lab, lab: id, tests: [] }));
  const page = renderReport({
    ...RESULTS,
    labs: labs.map(({ lab: id }) => ({
      id,
      title: id,
      contract: 'toy/1',
      ...ANY_TERMS,
      possible: 5,
      tests: [],
    })),
    submissions: [submission('ann', { points: 16 / 3, possible: 10, late, labs })],
  });
  const rows = [...page.matchAll(/<tbody>(.*?)<\/tbody>/gs)].map(([, row = '']) =>
    row.split(/<[^>]*>/).filter((text) => text.trim() !== ''),
  );
  expect(rows).toEqual([
    ['ann', '5.33', '3.33', '3.33', '6.67 − 1.34 (2 days late) = 5.33'],
    ['ann', '3.33'],
    ['ann', '3.33'],
  ]);
});
