import { msg, type Text } from '@lockstep/sentences';
import type { SubmissionResult } from '../formats/results.ts';
import type { Lateness, LatePolicy } from './late.ts';

/** The term's late days that would save points in one lab: more than `above`, and at most `upTo`. */
export type LateDayNeed = NonNullable<NonNullable<SubmissionResult['termLateDays']>['needs']>[number];

/** Works out how much of the term's allowance would save points. While the penalty stays at its maximum, none does. */
export function lateDayNeedOf(late: Lateness, policy: LatePolicy, unit: 'hour' | undefined): LateDayNeed[] {
  const { days, charged, chargedHours = 0, factor } = late;
  const { penaltyPerDay, penaltyPerHour, maxPenalty = 100, lastDay = days } = policy;
  if (factor === 1 || days > lastDay) return [];
  let above = charged - maxPenalty / penaltyPerDay;
  if (penaltyPerHour !== undefined) above = (chargedHours - maxPenalty / penaltyPerHour) / (unit ? 1 : 24);
  // Hours lower a daily penalty only if they remove a day that has begun.
  else if (unit)
    above = chargedHours - 24 * (Math.ceil(Math.min(charged, maxPenalty / penaltyPerDay)) - 1) - 1;
  const due = new Date(policy.dueMs).toISOString();
  return [{ due, above: Math.max(0, above), upTo: unit ? chargedHours : charged }];
}

/** Spends days in the order of the due dates, but only where they save points. Returns the days for each date. */
export function spendDays(needs: readonly LateDayNeed[], days: number): Map<string, number> {
  const spent = new Map<string, number>();
  let left = days;
  for (const date of [...new Set(needs.map(({ due }) => due))].sort()) {
    const useful = needs.filter(({ due, above }) => due === date && left > above);
    const most = Math.min(left, Math.max(0, ...useful.map(({ upTo }) => upTo)));
    spent.set(date, most);
    left -= most;
  }
  return spent;
}

/** Returns a row's needs. If it was graded without the setting, its penalty shows them. */
export function lateDayNeedsOf({ termLateDays, late, override }: SubmissionResult): readonly LateDayNeed[] {
  if (termLateDays !== undefined) return termLateDays.needs ?? [];
  if (late === undefined || override !== undefined || late.before === 0) return [];
  const { termDays = 0, charged, factor } = late;
  return [{ due: '', above: 0, upTo: factor === 0 ? 0 : termDays + (factor < 1 ? charged : 0) }];
}

/** Says how many late days are left. A group shares this text, so it's empty if the members' days differ. */
export function describeDaysLeft({ termLateDays, late }: SubmissionResult): Text[] {
  const [left, ...others] = new Set(Object.values(termLateDays?.left ?? {}));
  const isKnown = left !== undefined && others.length === 0 && late?.termDays === undefined;
  if (!isKnown) return [];
  return [
    termLateDays?.unit
      ? msg`Late hours left for the term: ${left}.`
      : msg`Late days left for the term: ${left}.`,
  ];
}
