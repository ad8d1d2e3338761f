import { isIgnored } from '@lockstep/test-harness/load';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { isOwnTest, OWN_PART } from '@lockstep/test-harness/suite';
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { testIds, type TestChoice } from '../shared/choose.ts';
import { BrokenWork, UsageError } from '../shared/exit.ts';
import { shortPath } from '../shared/harness.ts';
import { loadSuites } from '../shared/load.ts';

/** The tests in a work folder. */
export interface OwnTests {
  /** Absolute paths. */
  readonly files: readonly string[];
  readonly part: LabInfo['parts'][number];
}

/**
 * Loads the tests in a work folder, unless the user chose only others. Then even a broken one doesn't get in the way.
 *
 * @param lab without the tests of any suite files.
 */
export async function loadOwnTests(
  lab: LabInfo,
  folder: string,
  choice: TestChoice,
): Promise<OwnTests | undefined> {
  if (!mayChooseOwn(lab, choice) || !existsSync(join(folder, lab.entry))) return undefined;
  const files = ownTestsIn(resolve(folder));
  if (files.length === 0) return undefined;
  const whole = await loadSuites(lab, files).catch((error: unknown): never => {
    throw error instanceof UsageError ? new BrokenWork(error.message) : error;
  });
  const part = whole.parts.find(({ id }) => id === OWN_PART);
  const known = new Set([...testIds(lab), ...(part?.tests.map(({ id }) => id) ?? [])]);
  const graded = testIds(whole).find((id) => !known.has(id));
  if (graded !== undefined)
    throw new BrokenWork(
      `The tests in ${shortPath(resolve(folder))} aren't graded, so remove the points of ${graded}.`,
    );
  return part && { files, part: { ...part, tests: part.tests.map((test) => ({ ...test, points: 0 })) } };
}

function mayChooseOwn(lab: LabInfo, { part, pattern }: TestChoice): boolean {
  if (part !== undefined) return part.toUpperCase().split(',').includes(OWN_PART);
  return pattern?.split(',').some((one) => !testIds(lab).includes(one)) ?? true;
}

/** Skips links, `node_modules` and dot files, as the reading of a submission does. */
function ownTestsIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !isIgnored(name))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return ownTestsIn(path);
      return entry.isFile() && isOwnTest(path) ? [path] : [];
    })
    .sort();
}
