import type { Mistake } from '@lockstep/handouts/course';
import { helpAsset } from '@lockstep/site/formats';
import { readBug } from '@lockstep/test-harness/load';
import { readReference, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { explainedMistakes } from '../../labs/mistakes.ts';
import { readSolution, storedSteps } from '../../labs/stored.ts';

/**
 * Returns the assets that help a stuck student, by name. The students' edition has neither the bug catalogues nor the
 * sources of any reference, so a course's site gets only the worked steps that the teacher has released. It lists no
 * mistakes, because a site is often public, and even a title can give a step away.
 */
export function helpFor(lab: LabInfo): [string, object][] {
  const assets: [string, object][] = [];
  const mistakes = [...explainedMistakes(lab.folder), ...mistakesIn(join(lab.folder, 'bugs'))];
  if (mistakes.length > 0) assets.push([helpAsset('mistakes', lab.id), mistakes]);
  if (existsSync(lab.reference))
    assets.push([helpAsset('solution', lab.id), Object.fromEntries(readReference(lab).files)]);
  if (storedSteps(lab.folder).length > 0) assets.push([helpAsset('steps', lab.id), readSolution(lab.folder)]);
  return assets;
}

function mistakesIn(folder: string): Mistake[] {
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.json')) : [];
  return names.sort().flatMap((name) => {
    const { title, why, caughtBy, layer } = readBug(join(folder, name), name);
    // A bug in a lower layer isn't a mistake that one can make in this lab.
    return caughtBy === undefined || layer !== undefined ? [] : [{ title, why, test: caughtBy }];
  });
}
