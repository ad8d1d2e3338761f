/*
 * An override of a lab or of the total answers the situation in which the teacher gave it. A row records that
 * situation, and keeps the record for as long as the override's points stay the same.
 */
import { testsOf } from '@lockstep/runs';
import type { Grading } from '../read/grading.ts';
import { digest } from '../formats/digest.ts';
import type { SubmissionResult } from '../formats/results.ts';

type Situation = NonNullable<SubmissionResult['givenFor']>[string];
type Scored = Pick<SubmissionResult, 'points' | 'possible' | 'override'>;

/** An override of a lab or of the total, with the situation in which it was given and today's. */
export interface OverrideState {
  /** A lab's id, or `total`. */
  readonly target: string;
  readonly scored: Scored;
  readonly given: Situation;
  readonly now: Situation;
}

/** A fingerprint of a row's upload and code. */
export function workOf({ exportName, labs }: Pick<SubmissionResult, 'exportName' | 'labs'>): string {
  return digest(exportName, ...labs.map(({ hash }) => hash)).slice(0, 12);
}

/**
 * Describes the row's overrides of these targets.
 *
 * @param earlier the student's row in the last grading.
 */
export function overrideStatesOf(
  targets: readonly string[],
  row: SubmissionResult,
  earlier: SubmissionResult | undefined,
  grading: Grading,
): OverrideState[] {
  return targets.flatMap((target) => {
    const [scored, before] = [scoredIn(row, target), earlier && scoredIn(earlier, target)];
    if (scored?.override === undefined) return [];
    const labs = labsIn(row, target);
    const now = {
      earnedPercent: percentOf(scored.override.earned, scored),
      work: workOf({ ...row, labs }),
      terms: termsOf({ ...row, labs }, target, grading),
    };
    const recorded = earlier?.givenFor?.[target];
    if (recorded?.removedPercent === percentGiven(scored)) {
      const { removedPercent: _, ...given } = recorded;
      return { target, scored, given, now };
    }
    if (before?.override === undefined || percentGiven(before) !== percentGiven(scored))
      return { target, scored, given: lastShown(target, earlier, now), now };
    const last = { ...now, earnedPercent: percentOf(before.override.earned, before) };
    return { target, scored, given: recorded ?? last, now };
  });
}

/** A new override may answer the last grading, which is all that the teacher has seen of the work. */
function lastShown(target: string, earlier: SubmissionResult | undefined, now: Situation): Situation {
  const before = earlier && scoredIn(earlier, target);
  if (earlier === undefined || before === undefined) return now;
  const labs = labsIn(earlier, target);
  const work = workOf({ ...earlier, labs });
  if (work === now.work) return now;
  return { ...now, work, earnedPercent: percentOf(before.override?.earned ?? before.points, before) };
}

/** Returns what a row records. It remembers a removed override, because an old copy of the list may bring it back. */
export function overrideSnapshotsOf(
  states: readonly OverrideState[],
  earlier: SubmissionResult | undefined,
): Record<string, Situation> {
  const situations: Record<string, Situation> = {};
  for (const [target, given] of Object.entries(earlier?.givenFor ?? {})) {
    const before = earlier && scoredIn(earlier, target);
    situations[target] =
      before?.override === undefined ? given : { ...given, removedPercent: percentGiven(before) };
  }
  for (const { target, given } of states) situations[target] = given;
  return situations;
}

/** True if nothing that decides the points has changed since the override was given. */
export function isUnchanged(state: OverrideState): boolean {
  return isVerdict(state) || (hasSameEarnings(state) && state.given.terms === state.now.terms);
}

/** True if the work or its points have changed, so that the teacher might choose another number today. */
export function isOutdated(state: OverrideState): boolean {
  const hasEffect = percentGiven(state.scored) !== state.now.earnedPercent;
  return hasEffect && !hasSameEarnings(state) && !isVerdict(state);
}

function hasSameEarnings({ given, now }: OverrideState): boolean {
  return given.work === now.work && given.earnedPercent === now.earnedPercent;
}

/** Full points, and a 0 for work that earned points, are a verdict on that work. No award or penalty changes it. */
function isVerdict({ scored, given, now }: OverrideState): boolean {
  const isSanction = scored.points === 0 && given.earnedPercent > 0;
  const isFull = percentGiven(scored) >= Math.max(100, now.earnedPercent);
  return given.work === now.work && (isSanction || isFull);
}

function labsIn({ labs }: SubmissionResult, target: string): SubmissionResult['labs'] {
  return labs.filter(({ lab }) => ['total', lab].includes(target));
}

function scoredIn(row: SubmissionResult, target: string): Scored | undefined {
  return target === 'total' ? row : row.labs.find(({ lab }) => lab === target);
}

/** We compare shares, because the maximum may have changed. */
function percentOf(points: number, { possible }: Scored): number {
  return possible === 0 ? 0 : Math.round(((100 * points) / possible) * 1e3) / 1e3;
}

function percentGiven(scored: Scored): number {
  return percentOf(scored.points, scored);
}

/** A fingerprint of the terms and the time that decide the target's points. None does for a student without work. */
function termsOf({ labs, handedInAt }: SubmissionResult, target: string, { plans, late }: Grading): string {
  const withWork = plans.filter(({ lab: { id } }) =>
    labs.some(({ lab, hash, status }) => lab === id && (hash !== undefined || status === 'refused')),
  );
  const terms = withWork.map((plan) => [
    testsOf(plan.lab).map(({ id, points }) => [id, points]),
    plan.awarded ?? [],
    // An overridden lab still pays the late penalty.
    target === 'total' ? [plan.late ?? late, handedInAt] : undefined,
  ]);
  return digest(terms).slice(0, 12);
}
