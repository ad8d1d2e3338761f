import type { LabSummary } from '../formats.ts';
import { findStep } from '@lockstep/handouts/steps';
import { withSplitSteps } from '../migrations/ticks-of-split-steps.ts';
import { WORKSPACES } from './work.ts';

/** What a student has achieved in a lab. A later failure takes nothing away, except a deduction while it lasts. */
export interface Achieved {
  /** The ids of the tests that have passed. */
  readonly tests: readonly string[];
  /** The ids of the steps whose tests have all passed. */
  readonly steps: readonly string[];
  /** The ids of the parts whose tests have all passed on the same code. */
  readonly parts: readonly string[];
  readonly points: number;
}

/** The page of a lab that a student last had open. */
export interface LastPlace {
  /** The last piece of the page's address. */
  readonly page: string;
  /** The id of the step that the student was working on. */
  readonly step: string | undefined;
  /** The time of the visit, in ms since 1970. */
  readonly at: number;
}

/** A lab's progress, as the front page shows it. */
export interface Progress {
  /** True if the student has changed the code or passed a test. */
  readonly isStarted: boolean;
  readonly stepsDone: number;
  readonly stepCount: number;
  readonly points: number;
  readonly maxPoints: number;
  /** The ids of the finished parts. Part 0 is the first steps. */
  readonly parts: readonly string[];
  /** The id of the step to continue with. It's missing once all steps are done. */
  readonly step: string | undefined;
  /** The address of the place to continue at. */
  readonly href: string;
  /** The time of the last visit or edit in ms since 1970, or 0. */
  readonly at: number;
}

/** Returns the progress of a lab. */
export function progressOf(lab: LabSummary): Progress {
  const { id, steps } = lab;
  const achieved = achievedIn(lab);
  const place = lastPlaceIn(id);
  const latest = WORKSPACES.head(id);
  const left = steps.filter((step) => !achieved.steps.includes(step.id));
  return {
    isStarted: latest !== undefined || achieved.tests.length > 0,
    stepsDone: steps.length - left.length,
    stepCount: steps.length,
    points: achieved.points,
    maxPoints: sumOfPoints(steps),
    parts: achieved.parts,
    step: left.length === 0 ? undefined : (findStep(steps, place?.step) ?? left[0])?.id,
    href: `#/lab/${id}`,
    at: Math.max(place?.at ?? 0, latest?.at ?? 0),
  };
}

/** Returns what a student has achieved. */
export function achievedIn({ id, steps }: LabSummary): Achieved {
  const saved = WORKSPACES.note(`achieved/${id}`) as Partial<Achieved> | null | undefined;
  if ([saved?.tests, saved?.steps, saved?.parts].every(Array.isArray))
    return withSplitSteps(saved as Achieved, steps);
  return { tests: [], steps: [], parts: [], points: 0 };
}

/** Saves what a student has achieved. */
export function saveAchieved(lab: string, achieved: Achieved): void {
  WORKSPACES.setNote(`achieved/${lab}`, achieved);
}

/** Returns the page of a lab that the student last had open. */
export function lastPlaceIn(lab: string): LastPlace | undefined {
  const saved = WORKSPACES.note(`place/${lab}`) as Partial<LastPlace> | null | undefined;
  return typeof saved?.page === 'string' ? (saved as LastPlace) : undefined;
}

/** Saves the page that the student has open. */
export function saveLastPlace(lab: string, page: string, step: string | undefined): void {
  WORKSPACES.setNote(`place/${lab}`, { page, step, at: Date.now() } satisfies LastPlace);
}

/** Adds up points, without the rounding errors of fractions such as 0.1. */
export function sumOfPoints(items: readonly { readonly points: number }[]): number {
  return Math.round(items.reduce((sum, { points }) => sum + points, 0) * 100) / 100;
}

/** Newcomers start with the first steps of `kv`, unless a teacher has left that lab out or has set assignments. */
export function hasFirstEvening(labs: readonly LabSummary[]): boolean {
  return labs.some(({ id, assignments }) => id === 'kv' && assignments === undefined);
}
