/* A students' edition may lack the reference of a lower layer. The student's own code then stands in. */
import type { Grading } from '@lockstep/grader';
import type { Engine } from '@lockstep/runs';
import { buildFolder, hasReference, type LabInfo } from '@lockstep/test-harness/runner';
import { resolve } from 'node:path';
import { ownWork } from '../code/own-work.ts';

/** If such a layer is graded too, it comes from the submission. */
export function belowFor(
  graded: readonly LabInfo[],
  asked: 'reference' | 'own' = 'reference',
): 'reference' | 'own' {
  const isLacking = (lab: LabInfo): boolean =>
    !hasReference(lab) && graded.some(({ layers }) => layers.includes(lab.id));
  return graded.some(isLacking) ? 'own' : asked;
}

/** Otherwise it comes from the student's work folder. */
export function withOwnLayers(engine: Engine, { plans }: Grading): Engine {
  const ids = plans.flatMap(({ lab, layers }) => (layers === 'own' ? [] : lab.layers));
  return {
    ...engine,
    buildReference: (lab, patch) =>
      ids.includes(lab.id) && !hasReference(lab)
        ? buildFolder(resolve(ownWork(lab)), lab)
        : engine.buildReference(lab, patch),
  };
}
