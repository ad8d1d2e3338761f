/* What `drop` and `award` mean for scores and overrides. */
import { msg, type Text } from '@lockstep/sentences';
import { AWARDED, testsOf, wilson95, type TestScore } from '@lockstep/runs';
import type { TestInfo } from '@lockstep/test-harness/runner';
import type { Override } from '../read/lists/overrides.ts';
import type { LabPlan } from '../settings/plan.ts';
import type { Results } from '../formats/results.ts';
import { describeTarget } from '../formats/override-target.ts';

/** True unless the test is dropped or awarded. Only then can its runs cost points or trigger a ceiling. */
export function affectsScore({ dropped = [], awarded = [] }: LabPlan, test: string): boolean {
  return !dropped.includes(test) && !awarded.includes(test);
}

/** Gives an awarded test its points. Its verdict stays, because the failure may still be a real bug. */
export function withAward(plan: LabPlan, score: TestScore): TestScore {
  if (affectsScore(plan, score.id) || score.status === 'pass') return score;
  const { points = 0 } = testsOf(plan.lab).find(({ id }) => id === score.id) ?? {};
  return { ...score, points, possible: points, note: AWARDED };
}

/** The score of an awarded test that no longer exists. */
export function scoreMissing({ id, points }: TestInfo): TestScore {
  const counts = { runs: 0, passed: 0, failed: 0, void: 0, skipped: 0 };
  return { id, status: 'pass', points, possible: points, ...counts, interval: wilson95(0, 0), note: AWARDED };
}

/** The note on an override that a remedy has replaced. */
export function supersededNote({ target }: Override): Text {
  return msg`The override of ${describeTarget(target)} has no effect, because that test is dropped or awarded.`;
}

/** Says if an override keeps a student from gaining by a remedy. */
export function noteOnRemedy(plans: readonly LabPlan[], { target }: Override): Text[] {
  const isAbove = plans.some(
    ({ lab, dropped = [], awarded = [] }) =>
      ['total', lab.id].includes(target) && dropped.length + awarded.length > 0,
  );
  return isAbove
    ? [
        msg`The override of ${describeTarget(target)} stands, so a dropped or awarded test gains this student nothing.`,
      ]
    : [];
}

/** Names the dropped and the awarded tests. */
export function describeRemedies({ labs }: Results): Text[] {
  const dropped = labs.flatMap(({ droppedTests = [] }) => droppedTests);
  const awarded = labs.flatMap(({ tests }) => tests).flatMap((test) => (test.awarded ? test.id : []));
  return [
    ...(dropped.length === 0 ? [] : [msg`These tests were dropped for everyone: ${dropped.join(', ')}.`]),
    ...describeAwarded(awarded),
  ];
}

/** Names the awarded tests, if there are any. */
export function describeAwarded(ids: readonly string[]): Text[] {
  return ids.length === 0
    ? []
    : [msg`Any code that builds gets full points for these tests: ${ids.join(', ')}.`];
}
