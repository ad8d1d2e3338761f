import { sum } from '@lockstep/runs';
import type { Identity } from '../reconcile/match.ts';
import type { Person } from '../formats/submission.ts';
import type { Grading } from '../read/grading.ts';
import type { Override } from '../read/lists/overrides.ts';
import { daysLeft } from '../read/lists/term-days.ts';
import type { SubmissionResult } from '../formats/results.ts';
import { overridesOf } from './check-lists.ts';
import { besides, divideOverrides, noteOnMember, setForEach } from './members.ts';
import { spendDays } from '../time/term-needs.ts';
import { inPoints, isSuperseded, unscoredTargets } from './override-worth.ts';
import { unscopedOverrides } from './override-doubts.ts';
import { noteOnRemedy, supersededNote } from '../score/remedies.ts';
import { Settlement, type SubmissionMetadata } from './settlement.ts';

/**
 * Adjusts the suite's points in this order: test overrides, deductions, the ceiling, the points that a person gives,
 * lab overrides, lateness, and an override of the total. It then holds the grade if a doubt remains.
 */
export function settle(
  result: SubmissionResult,
  identity: Identity,
  handin: SubmissionMetadata,
  grading: Grading,
): SubmissionResult {
  const given = overridesOf(identity, grading).map((override) => inPoints(override, result, grading.plans));
  const applies = (override: Override): boolean => !isSuperseded(override, result, grading.plans);
  const remarks = given.flatMap((one) =>
    applies(one) ? noteOnRemedy(grading.plans, one) : supersededNote(one),
  );
  const { shared, own } = divideOverrides(identity, given);
  const leftTo = (student: Person): number => (grading.termDays ? daysLeft(grading.termDays, student) : 0);
  const people = identity.students.length > 0 ? identity.students : [{ id: result.name }];
  const settleWith = (overrides: readonly Override[], students: readonly Person[]): SubmissionResult => {
    const termDays = Math.min(...students.map(leftTo));
    const settlement = new Settlement(identity, handin, grading, {
      overrides: overrides.filter(applies),
      termDays,
      students,
      setApart: students.length > 1 ? setForEach([...own.values()]) : [],
      unscoped: unscopedOverrides(
        identity,
        shared.filter((one) => overrides.includes(one) && applies(one)),
      ),
    });
    const row = settlement.settle(result, remarks);
    if (grading.termDays === undefined) return row;
    const { needs } = settlement;
    const { unit } = grading.termDays;
    const left = Object.fromEntries(
      students.map((one) => [one.id, leftTo(one) - sum([...spendDays(needs, leftTo(one)).values()])]),
    );
    return { ...row, termLateDays: { left, ...(needs.length > 0 && { needs }), ...(unit && { unit }) } };
  };
  const least = Math.min(...people.map(leftTo));
  const unscoredOverrides = unscoredTargets(given, result, grading.plans);
  const group = { ...settleWith(shared, people), ...(unscoredOverrides.length > 0 && { unscoredOverrides }) };
  const isApart = ([student, overrides]: readonly [Person, readonly Override[]]): boolean =>
    overrides.some(applies) || (group.late !== undefined && leftTo(student) !== least);
  if (!own.entries().some(isApart)) return group;
  const members = [...own].map(([student, overrides]) => {
    const {
      notes: _,
      routineNotes: __,
      ...row
    } = settleWith([...overrides, ...besides(overrides, shared)], [student]);
    return { ...row, students: [student] };
  });
  return { ...group, notes: [...(group.notes ?? []), ...members.map(noteOnMember)], members };
}
