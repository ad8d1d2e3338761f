import { msg } from '@lockstep/sentences';
import { stepsOf } from '@lockstep/handouts/steps';
import type { LabInfo, PartInfo } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../system/read-files.ts';
import { UsageError } from '../terminal/exit.ts';
import { wordsOf } from '../terminal/options.ts';
import { findLab } from './choose.ts';

/** For each lab, the last part whose worked solution the teacher has released. */
export type ReleasedParts = Readonly<Record<string, string>>;

/** Parses `--solutions`, such as `mapreduce,raft:B`. */
export function chooseParts(
  all: readonly LabInfo[],
  course: readonly LabInfo[],
  option: string,
): ReleasedParts {
  const chosen = wordsOf(option.normalize('NFKC')).map((word) => {
    const [id = '', typed] = word.split(/[:/](.*)/);
    const lab = findLab(all, id);
    if (!course.includes(lab)) throw new UsageError(msg`${lab.id} isn't in this course. Add it with --labs.`);
    const parts = partsOf(lab);
    const part =
      typed === undefined ? parts.at(-1) : parts.find((one) => one.toLowerCase() === typed.toLowerCase());
    if (part === undefined)
      throw new UsageError(msg`Can't release "${word}". The parts of ${lab.id} are ${parts.join(', ')}.`);
    return [lab.id, part];
  });
  return Object.fromEntries(chosen);
}

/** Reads which solutions a course has released. */
export function releasedIn(course: string): ReleasedParts {
  const file = join(course, 'package.json');
  const { lockstep } = JSON.parse(existsSync(file) ? readText(file) : '{}') as {
    lockstep?: { solutions?: ReleasedParts };
  };
  return lockstep?.solutions ?? {};
}

/** Lists a lab's released steps. Releasing a part also releases the parts before it. */
export function releasedSteps(lab: LabInfo, released: ReleasedParts): string[] {
  const parts = partsOf(lab);
  const finished = parts.slice(0, parts.indexOf(released[lab.id] ?? '') + 1);
  if (finished.length === 0) return [];
  return stepsOf(readText(join(lab.folder, 'README.md')), allParts(lab))
    .filter(({ part }) => finished.includes(part))
    .map(({ id }) => id);
}

/** Lists the paths of the released diffs in the package. */
export function releasedDiffs(labs: readonly LabInfo[], released: ReleasedParts): string[] {
  return labs.flatMap((lab) => releasedSteps(lab, released).map((id) => `labs/${lab.id}/steps/${id}.diff`));
}

function allParts({ firstSteps, parts }: LabInfo): PartInfo[] {
  return [...(firstSteps === undefined ? [] : [firstSteps]), ...parts];
}

/** Lists the ids of a lab's parts, beginning with its first steps. */
export function partsOf(lab: LabInfo): string[] {
  return allParts(lab).map(({ id }) => id);
}
