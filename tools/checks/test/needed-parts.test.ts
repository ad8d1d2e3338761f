import { sum, testsOf } from '@lockstep/runs';
import { stepsOf } from '@lockstep/handouts/steps';
import { discoverLabs, withCourseTerms, type CourseTerms } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test } from 'vitest';
import { withUngradedTests } from '../../cli/src/commands/course/whole-lab.ts';
import { noteOnMoved } from '../../grader/src/settings/needed-parts.ts';
import { planAssignment, type LabPlan, type PlanInput } from '../../grader/src/settings/plan.ts';

const labs = await discoverLabs();
const paxos = labs.find(({ id }) => id === 'paxos') ?? assert.fail('There is no Paxos lab.');
const [A, B, RIVALS] = ['paxos/A/*', 'paxos/B/*', 'paxos/A/rivals'];

function plan(config: PlanInput['config'], lab = paxos): LabPlan {
  return planAssignment({ lab, whole: lab, suites: [], testsBySuite: new Map(), config, seeds: 1 });
}

function termsOf({ lab }: LabPlan): CourseTerms {
  const points = Object.fromEntries(testsOf(lab).map((one) => [one.id, one.points]));
  const scoring = { layers: 'reference', credit: 'all-seeds' } as const;
  return { deductions: true, points, otherSuites: {}, hiddenPoints: 0, summary: [], rules: [], scoring };
}

const totalOf = (one: LabPlan): number => sum(Object.values(termsOf(one).points));

test.for(labs)('an assignment of $id has exactly the tests of its steps', (lab) => {
  const steps = stepsOf(readFileSync(join(lab.folder, 'README.md'), 'utf8'), lab.parts);
  const letters = lab.parts.map(({ id }) => id);
  for (const parts of letters.flatMap((letter, i) => [[letter], letters.slice(0, i + 1)])) {
    const { points } = termsOf(plan({ tests: parts.map((part) => `${lab.id}/${part}/*`) }, lab));
    const taught = steps.flatMap(({ part, tests }) => (parts.includes(part) ? tests : []));
    expect(Object.keys(points).sort(), "The lab's neededParts must match its handout").toEqual(taught.sort());
  }
});

test('points move with their tests', () => {
  expect([A, B, '*'].map((one) => totalOf(plan({ tests: [one] })))).toEqual([11, 33, 100]);
});

test("a part's total includes the tests that it gains", () => {
  const week = plan({ tests: [B], parts: { B: 66 } });
  expect([totalOf(week), termsOf(week).points[RIVALS]]).toEqual([66, 2]);
});

test('a teacher can list such a test early, and drop it in either week', () => {
  expect(totalOf(plan({ tests: [A, RIVALS] }))).toBe(12);
  expect(totalOf(plan({ tests: [B, RIVALS] }))).toBe(27);
  expect([A, B].map((one) => totalOf(plan({ tests: [one], drop: [RIVALS] })))).toEqual([11, 32]);
});

test("a student's own grading keeps the course's tests", () => {
  expect(totalOf(plan({}, withCourseTerms(paxos, termsOf(plan({ tests: [A, RIVALS] })))))).toBe(12);
});

test.for([[B], [A, 'paxos/C/*']])('a course that skips a part has all tests of part A: %s', (weeks) => {
  const points = Object.fromEntries(
    weeks.flatMap((one) => Object.entries(termsOf(plan({ tests: [one] })).points)),
  );
  const terms = withUngradedTests({ ...termsOf(plan({})), points }, paxos, { labs: [], terms: new Map() });
  expect(withCourseTerms(paxos, terms).parts[0]?.tests.length).toBe(paxos.parts[0]?.tests.length);
});

test('the teacher gets a note only if tests have moved', () => {
  expect(noteOnMoved(plan({ tests: [A] })).map(String)).toEqual([
    expect.stringMatching(/with part B.*A\/rivals/),
  ]);
  expect(noteOnMoved(plan({ tests: [A, B] }))).toEqual([]);
});
