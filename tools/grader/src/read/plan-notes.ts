/* What the teacher should know about a plan. A doubt stops the grader, and a note only states the terms. */
import { msg, type Text } from '@lockstep/sentences';
import { lockstepVersion, testsOf } from '@lockstep/runs';
import type { LabInfo } from '@lockstep/test-harness/runner';
import type { GradingConfig } from '../formats/schema.ts';
import { latePolicy } from '../time/late.ts';
import { applicableTests, type ClassWork } from './applicable-tests.ts';
import { doubtsOnDeadlines } from './lists/deadlines.ts';
import { noteOnMoved } from '../settings/needed-parts.ts';
import type { LabPlan } from '../settings/plan.ts';
import type { ReadConfig } from '../settings/read-settings.ts';
import type { Roster } from './lists/roster.ts';

/** Describes the settings that look meant, but have no effect. */
export function doubtsOnPlans(plans: readonly LabPlan[], roster: Roster, read: ReadConfig): Text[] {
  const { config } = read;
  const policies = plans.flatMap((plan) => plan.late ?? latePolicy(config.late) ?? []);
  return [
    ...doubtsOnDeadlines(roster, policies),
    ...plans.flatMap((plan) => [
      ...doubtOnOwnPolicy(plan, config),
      ...doubtsOnNoPoints(plan, config, keyOf(plan, read)),
      ...(countsHiddenTests(plan) ? [] : describeLeftOut(plan, keyOf(plan, read))),
    ]),
  ];
}

/** Says which tests and points count, where that may be a surprise. */
export async function notesOnPlans(
  plans: readonly LabPlan[],
  labs: readonly LabInfo[],
  read: ReadConfig,
  work: ClassWork,
): Promise<Text[]> {
  const notes = await Array.fromAsync(plans, async (plan) => [
    ...noteOnMoved(plan),
    ...noteOnLater(plan, keyOf(plan, read)),
    ...(countsHiddenTests(plan) ? describeLeftOut(plan, keyOf(plan, read)) : []),
    ...(await noteOnEditedPoints(plan, labs, work)),
  ]);
  return notes.flat();
}

/** Returns the place of a plan's settings. */
function keyOf({ lab }: LabPlan, { assignment }: ReadConfig): string {
  return assignment ? `assignments: ${assignment.name}` : `labs: ${lab.id}`;
}

function countsHiddenTests({ lab, hidden }: LabPlan): boolean {
  return testsOf(lab).some(({ id }) => hidden.has(id));
}

/** A teacher who gives a lab only a date probably expects the rest of the class's policy to apply. */
function doubtOnOwnPolicy({ lab, late }: LabPlan, config: GradingConfig): Text[] {
  const [own, shared] = [config.labs?.[lab.id]?.late, latePolicy(config.late)];
  if (own === undefined || shared === undefined) return [];
  const rate = shared.penaltyPerHour === undefined ? 'penaltyPerDay' : 'penaltyPerHour';
  // A policy has one rate, so the lab's replaces the class's in either unit.
  const given = { ...own, [rate]: own.penaltyPerDay ?? own.penaltyPerHour };
  const lost = (['graceMinutes', 'freeDays', rate, 'maxPenalty', 'lastDay'] as const).filter(
    (key) => given[key] === undefined && late?.[key] !== shared[key],
  );
  if (lost.length === 0) return [];
  return [
    msg`${lab.id} has its own late policy, so these settings of the class don't apply to it:
        ${lost.join(', ')}. Repeat them next to the lab's due date, with the values that apply to it.`,
  ];
}

/** A total only scales the tests' own points, so it has no effect on tests that have none. */
function doubtsOnNoPoints({ lab }: LabPlan, config: GradingConfig, key: string): Text[] {
  const { weight, parts = {} } = config.labs?.[lab.id] ?? {};
  // A course's lab may have all of its points in hidden tests.
  if (weight === 0 || lab.course !== undefined) return [];
  const empty = lab.parts.filter(({ tests }) => tests.every(({ points }) => points === 0));
  const isWholeLab = empty.length === lab.parts.length;
  return empty
    .filter(({ id }) => (parts[id] === undefined ? isWholeLab : parts[id] > 0))
    .map(({ id }) => {
      const setting = `points: { ${lab.id}/${id}/*: 1 }`;
      return msg`${lab.title}: part ${id} is worth 0 points, because none of its graded tests has any. To count
            them, write "${setting}" in grading.yaml under ${key}. Use "weight" for the total, which may be 0.`;
    });
}

/** Names the newer tests that a plan leaves out. */
function noteOnLater({ lab, laterTests }: LabPlan, key: string): Text[] {
  if (laterTests.length === 0) return [];
  return [
    msg`${lab.title} has newer tests that don't count for this class: ${laterTests.join(', ')}. To count
        them, write "testsFrom: ${lockstepVersion()}" in grading.yaml under ${key}.`,
  ];
}

/** Without an upgrade, only the teacher can have changed a test's points, and may expect that to count. */
async function noteOnEditedPoints(
  { lab, catalogue }: LabPlan,
  labs: readonly LabInfo[],
  work: ClassWork,
): Promise<Text[]> {
  const { version, tests = {} } = catalogue;
  if (version !== lockstepVersion() || lab.course !== undefined) return [];
  const today = labs.flatMap((one) => (one.id === lab.id ? testsOf(one) : []));
  const graded = today.filter(({ id }) => testsOf(lab).some((test) => test.id === id));
  const changed = graded.flatMap(({ id, points }) => ((tests[id] ?? points) === points ? [] : id));
  const edited = await applicableTests(changed, lab, work);
  if (edited.length === 0) return [];
  return [
    msg`${lab.title} has changed, but this class keeps the former points of these tests:
        ${edited.join(', ')}. To use the new ones, add "testsFrom: ${version}" to its settings.`,
  ];
}

/** Names the hidden tests that `tests` excludes. If that is all of them, the teacher probably forgot the list. */
function describeLeftOut({ lab, hidden, dropped = [] }: LabPlan, key: string): Text[] {
  const graded = new Set(testsOf(lab).map(({ id }) => id));
  const left = [...hidden].filter((id) => !graded.has(id) && !dropped.includes(id));
  if (left.length === 0) return [];
  return [
    msg`${lab.title} has hidden tests that are not graded: ${left.join(', ')}. To grade them, list them in
        grading.yaml under ${key}: tests. Otherwise, remove their files from "suites".`,
  ];
}
