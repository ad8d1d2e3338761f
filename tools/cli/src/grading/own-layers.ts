/* Decides which of a student's labs serve as lower layers. */
import type { Grading, ReadConfig } from '@lockstep/grader';
import { ownLayersOf, type Engine } from '@lockstep/runs';
import { buildFolder, hasReference, withCourseTerms, type LabInfo } from '@lockstep/test-harness/runner';
import { resolve } from 'node:path';
import { ownWork } from '../code/own-work.ts';
import { labOfAssignment } from '../labs/assignments.ts';

/**
 * Decides what `layers: own` means. If the settings don't assign a layer's lab, their first lab with the same contract
 * stands in. That holds for the whole term, because one earlier week would otherwise publish our solution.
 *
 * @param below the default of `layers`.
 */
export function withStandIns(
  all: readonly LabInfo[],
  read: ReadConfig | undefined,
  below?: 'reference' | 'own',
): readonly LabInfo[] {
  const settings = (read?.assignments ?? [read]).flatMap((one) => Object.entries(one?.config.labs ?? {}));
  const named = (id: string): LabInfo[] => all.filter((lab) => lab.id === id);
  const assigned = settings.flatMap(([id]) => named(id));
  const unassigned = settings
    .flatMap(([id, config]) => ((config?.layers ?? below) === 'own' ? named(id) : []))
    .flatMap(({ layers }) => layers.flatMap(named))
    .filter((layer) => !assigned.includes(layer));
  return all.map((lab) => {
    const pairs = unassigned.flatMap(({ id, contract }) => {
      const standIn = assigned.find((one) => one !== lab && one.contract === contract);
      return standIn && lab.layers.includes(id) ? [[id, standIn.id] as const] : [];
    });
    return pairs.length === 0 ? lab : { ...lab, standIns: Object.fromEntries(pairs) };
  });
}

/** Prepares the labs for a grading. In a students' edition, that leaves out ungraded tests and other assignments. */
export function labsAsGraded(
  all: readonly LabInfo[],
  read: ReadConfig,
  assignment = '',
  below?: 'reference' | 'own',
): LabInfo[] {
  return withStandIns(all, read, below).map((lab) => {
    const { course } = labOfAssignment([lab], assignment) ?? lab;
    return course === undefined ? lab : withCourseTerms(lab, { ...course, ungraded: [] });
  });
}

/** A students' edition may lack a layer's reference. If that layer is graded too, it comes from the submission. */
export function submittedLayersFor(
  graded: readonly LabInfo[],
  asked: 'reference' | 'own' = 'reference',
): 'reference' | 'own' {
  const isLacking = (lab: LabInfo): boolean =>
    !hasReference(lab) && graded.some((one) => ownLayersOf(one).includes(lab.id));
  return graded.some(isLacking) ? 'own' : asked;
}

/** Otherwise it comes from the student's work folder. */
export function withOwnLayers(engine: Engine, { plans }: Grading): Engine {
  const ids = plans.flatMap(({ lab, layers }) => (layers === 'own' ? [] : ownLayersOf(lab)));
  return {
    ...engine,
    buildReference: (lab, patch) =>
      ids.includes(lab.id) && !hasReference(lab)
        ? buildFolder(resolve(ownWork(lab)), lab)
        : engine.buildReference(lab, patch),
  };
}
