/* Applies `@lockstep/handouts/progress` to the saved workspaces, also for pages that haven't loaded a lab's content. */
import { solutionOf } from '@lockstep/handouts/files';
import {
  progressOf,
  stepsNeededBy,
  type Plan,
  type Progress,
  type CodeVersion,
} from '@lockstep/handouts/progress';
import { findStep } from '@lockstep/handouts/steps';
import { partOfTest } from '@lockstep/runs/points/deductions';
import { referenceAsset, type LabSummary } from '../formats.ts';
import { hasAsset } from './assets.ts';
import { useStored, WORKSPACES } from './work.ts';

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
export interface LabProgress {
  readonly lab: LabSummary;
  readonly progress: Progress;
  /** True if the student has changed the code or passed a test. */
  readonly isStarted: boolean;
  /** The id of the step to continue with. It's missing once all steps are done. */
  readonly step: string | undefined;
  /** The address of that step, or of the page that the student was reading for it. */
  readonly href: string;
  /** The time of the last edit or run in ms since 1970, or 0. */
  readonly at: number;
}

/** Returns how far the student is in a lab. */
export function labProgressOf(lab: LabSummary): LabProgress {
  const progress = progressIn(lab, lab.id, planOf(lab));
  const head = WORKSPACES.head(lab.id);
  const opened = findStep(lab.steps, lastPlaceIn(lab.id)?.step)?.id;
  // Until a step has passed, no run says where the student has begun.
  const step = progress.passed.steps.length === 0 ? (opened ?? progress.next) : progress.next;
  return {
    lab,
    progress,
    isStarted: head !== undefined || progress.passed.tests.length > 0,
    step,
    href: step === undefined || step === opened ? `#/lab/${lab.id}` : `#/lab/${lab.id}/step-${step}`,
    at: Math.max(head?.at ?? 0, WORKSPACES.runs(lab.id).at(-1)?.at ?? 0),
  };
}

/** True if a step has its tick. Any workspace but the lab's has only that step, on top of our code. */
export function isStepDone(lab: LabSummary, id: string, workspace = lab.id): boolean {
  const whole = planOf(lab);
  const steps = whole.steps.filter((step) => step.id === id);
  const plan = workspace === lab.id ? whole : { steps, parts: [], given: stepsNeededBy(whole, id) };
  return progressIn(lab, workspace, plan).done.steps.includes(id);
}

function planOf({ steps, course }: LabSummary): Plan {
  const tests = steps.flatMap((step) => Object.entries(step.tests).map(([id, points]) => ({ id, points })));
  const parts = new Set(tests.map(({ id }) => partOfTest(id)));
  return {
    steps: steps.map((step) => ({ ...step, tests: Object.keys(step.tests) })),
    parts: [...parts].map((part) => ({ id: part, tests: tests.filter(({ id }) => partOfTest(id) === part) })),
    course,
  };
}

function progressIn(lab: LabSummary, workspace: string, plan: Plan): Progress {
  const isOnOwn = WORKSPACES.fields(`choice/${workspace}`)['isOnOwn'] === true;
  // Without a head, all runs are about the starter, so it doesn't matter which code counts as the current one.
  const code = WORKSPACES.head(workspace)?.code ?? '';
  return progressOf(plan, WORKSPACES.runs(workspace), { code, layers: layersNow(lab, isOnOwn) });
}

/** Renders a component again when any tab changes the code or the runs of these workspaces. */
export function useProgressOf(workspaces: readonly string[]): void {
  useStored(() => workspaces.flatMap((id) => [WORKSPACES.head(id)?.code, WORKSPACES.runs(id)]));
}

/** Lists the lower layers that run the student's own code: all, unless the reference is there, allowed and chosen. */
export function ownLayers(lab: LabSummary, isOnOwn: boolean): { id: string; workspace: string }[] {
  return lab.layers
    .filter((id) => isOnOwn || lab.isGradedOnOwn === true || !hasAsset(referenceAsset(id)))
    .map((id) => ({ id, workspace: lab.standIns?.[id] ?? id }));
}

/** Returns the fingerprint of the student's own lower layers, as they are now. */
export function layersNow(lab: LabSummary, isOnOwn: boolean): CodeVersion['layers'] {
  const codes = ownLayers(lab, isOnOwn).map(({ workspace }) => WORKSPACES.head(workspace)?.code ?? 'starter');
  return codes.length === 0 ? undefined : codes.map(solutionOf).join();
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

/** Names the note that a workspace has from the opening of a download until the search for its ticks has ended. */
export function noteOfOpening(workspace: string): string {
  return `opened/${workspace}`;
}

/** Rounds points for showing them. Never add up the results. */
export function shownPoints(points: number): number {
  return Math.round(points * 100) / 100;
}

/** Newcomers start with the first steps of `kv`, unless a teacher has left that lab out or has set assignments. */
export function startsWithKvIntro(labs: readonly LabSummary[]): boolean {
  return labs.some(({ id, assignments }) => id === 'kv' && assignments === undefined);
}
