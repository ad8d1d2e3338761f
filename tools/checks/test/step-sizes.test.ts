import { stepsOf } from '@lockstep/handouts/steps';
import { REPO_ROOT } from '@lockstep/test-harness/runner';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { diffPath, storedSteps } from '../../cli/src/labs/stored.ts';
import { OUR_LABS } from '../../grader/src/run/stored/our-labs.ts';

/** Each step with the non-blank lines that its diff adds, and the number that its text states. */
function sizesOf(lab: string) {
  const folder = join(REPO_ROOT, 'labs', lab);
  const steps = stepsOf(readFileSync(join(folder, 'README.md'), 'utf8'), []);
  return storedSteps(folder).map((id, i) => ({
    id,
    added: readFileSync(diffPath(folder, id), 'utf8').match(/^\+(?!\+\+ ).*\S/gm)?.length ?? 0,
    stated: Number(
      /This step takes about (\d+) line/.exec(steps[i]?.text.replace(/\s+/g, ' ') ?? '')?.[1] ?? 0,
    ),
  }));
}

test.each(OUR_LABS)('each step of %s says how many lines it takes, within a fifth', (lab) => {
  expect(sizesOf(lab).filter(({ added, stated }) => Math.abs(stated - added) > added / 5)).toEqual([]);
});
