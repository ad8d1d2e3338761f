import { describe, expect, test } from 'vitest';
import { comparePoints, groupChanges, type Results, type SubmissionResult } from '../src/index.ts';
import { inEnglish } from './in-english.ts';

const interval = { low: 0, high: 1 };
const header = {
  version: 'lockstep-results/2',
  lockstepVersion: '2.0.0',
  nodeMajor: 20,
  credit: 'share',
  seeds: 2,
} as const;

function row(name: string, passed: number, more: Partial<SubmissionResult> = {}): SubmissionResult {
  const counts = { runs: 2, passed, failed: 2 - passed, void: 0, skipped: 0, interval };
  const failure = { kind: 'safety', property: 'one leader a term', message: 'n1 and n2' } as const;
  const status = passed === 2 ? 'pass' : 'fail';
  const own = { id: 'toy/A/one', status, points: passed * 5, possible: 10, ...counts } as const;
  const one = passed === 2 ? own : { ...own, failure };
  const lab = {
    lab: 'toy',
    status: 'graded',
    hash: 'a',
    points: passed * 5,
    possible: 10,
    tests: [one],
  } as const;
  return {
    name,
    status: 'graded',
    points: passed * 5,
    possible: 10,
    labs: [{ ...lab, tests: [one] }],
    ...more,
  };
}

const results = (...submissions: SubmissionResult[]): Results => ({
  ...header,
  hasSecretSeeds: false,
  labs: [],
  submissions,
});

describe('two gradings of a class', () => {
  test('list the students whose points differ, with the tests and the reason', () => {
    const late = { days: 1, charged: 1, factor: 0.9, before: 10 };
    const before = results(row('ann', 2), row('bob', 1), row('eve', 2), row('gone', 1));
    const after = results(row('ann', 2), row('bob', 2), row('eve', 2, { points: 9, late }), row('new', 2));
    expect(inEnglish(comparePoints(before, after))).toEqual([
      {
        name: 'bob',
        before: 5,
        after: 10,
        causes: ['toy/A/one: 5 → 10, 2 of 2 seeds pass instead of 1 of 2 (before: one leader a term)'],
      },
      { name: 'eve', before: 10, after: 9, causes: ['1 d late, keeps 90 % (before: on time)'] },
      { name: 'gone', before: 5, causes: ['no longer in the class'] },
      { name: 'new', after: 10, causes: ['new in the class'] },
    ]);
    expect(comparePoints(before, before)).toEqual([]);
  });

  test('report an override of a whole lab, and its removal', () => {
    const [lab] = row('ann', 1).labs;
    if (lab === undefined) throw new Error('no lab');
    const labs = [{ ...lab, points: 8, override: { earned: 5, reason: 'shown in person' } }];
    const [before, after] = [results(row('ann', 1)), results(row('ann', 1, { points: 8, labs }))];
    expect(inEnglish(comparePoints(before, after))).toEqual([
      { name: 'ann', before: 5, after: 8, causes: ['toy: 5 → 8, by hand: shown in person'] },
    ]);
    expect(inEnglish(comparePoints(after, before))).toEqual([
      { name: 'ann', before: 8, after: 5, causes: ['toy: 8 → 5, no longer overridden'] },
    ]);
  });

  test("quote the test's note if the same runs now earn other points", () => {
    const before = row('ann', 1);
    const rescored = { points: 10, note: 'This bound was already charged.' };
    const labs = before.labs.map((lab) => ({
      ...lab,
      tests: lab.tests.map((one) => ({ ...one, ...rescored })),
    }));
    expect(
      inEnglish(comparePoints(results(before), results({ ...before, points: 10, labs }))[0]?.causes),
    ).toEqual(['toy/A/one: 5 → 10. This bound was already charged.']);
  });

  test('are equal if only the last decimals of a sum differ', () => {
    const before = results(row('ann', 2, { points: 10.000001 }));
    expect(comparePoints(before, results(row('ann', 2)))).toEqual([]);
  });

  test('report a common cause once, and individual causes per student', () => {
    const names = Array.from({ length: 600 }, (_, i) => `s${i}`);
    const withNew = (one: SubmissionResult): SubmissionResult => {
      const [lab] = one.labs;
      const [own] = lab?.tests ?? [];
      if (lab === undefined || own === undefined) throw new Error('no test');
      const added = { ...own, id: 'toy/H/new', status: 'pass', points: 5, possible: 5 } as const;
      return { ...one, points: one.points + 5, labs: [{ ...lab, tests: [own, added] }] };
    };
    const before = results(...names.map((name) => row(name, 1)));
    const after = results(...names.map((name, i) => withNew(row(name, i === 7 ? 2 : 1))));
    const { common, single } = groupChanges(comparePoints(before, after));
    expect(inEnglish(common)).toMatchObject([{ cause: 'toy/H/new is new: 5 of 5', names: { length: 600 } }]);
    expect(inEnglish(single)).toMatchObject([
      { name: 's7', before: 5, after: 15, causes: [expect.stringMatching(/^toy.A.one/)] },
    ]);
    const others = results(...after.submissions.filter(({ name }) => name !== 's7'));
    const rest = results(...before.submissions.filter(({ name }) => name !== 's7'));
    expect(groupChanges(comparePoints(rest, others))).toMatchObject({
      common: [{ difference: 5 }],
      single: [],
    });
  });

  test('name a new test without points only if it fails', () => {
    const added = [2, 1]
      .flatMap((passed) => row('ann', passed).labs[0]?.tests ?? [])
      .map((one) => ({ ...one, id: `toy/A/${one.status}`, points: 0, possible: 0 }));
    const before = row('ann', 2);
    const labs = before.labs.map((lab) => ({ ...lab, tests: [...lab.tests, ...added] }));
    const [change] = comparePoints(results(before), results({ ...before, points: 9, labs }));
    expect(inEnglish(change?.causes)).toEqual(["toy/A/fail is new, and didn't pass"]);
  });
});
