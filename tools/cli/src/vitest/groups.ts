import type { LabInfo } from '@lockstep/test-harness/runner';
import type { OwnTests } from '../code/own-tests.ts';
import { readSteps } from '../labs/handout-order.ts';
import { localize, type Io } from '../terminal/io.ts';

/** A part or a step, which becomes a `describe` block. */
export interface Group {
  readonly name: string;
  readonly groups: readonly Group[];
  /** The ids of the tests that belong to none of `groups`. */
  readonly tests: readonly string[];
}

/**
 * Lists a lab's tests, grouped by part and then by the handout's steps. Like `--part` and `--step`, a group includes
 * the tests that a course doesn't grade.
 */
export function groupTests(io: Io, lab: LabInfo, own: OwnTests | undefined): Group[] {
  const parts = [lab.firstSteps, ...lab.parts, own?.part].filter((part) => part !== undefined);
  const inParts = new Set(parts.flatMap(({ tests }) => tests.map(({ id }) => id)));

  // A step's name starts in English in every language, so that `-t "step 1:"` works for everyone.
  const steps = readSteps(lab, io.page?.tag).map(({ id, title, part, tests }) => ({
    part,
    name: `step ${id}: ${title}`,
    groups: [],
    tests: tests.filter((test) => inParts.has(test)),
  }));
  const inSteps = new Set(steps.flatMap(({ tests }) => tests));

  const groups = parts.map((part): Group => {
    const ids = part.tests.map(({ id }) => id);
    return {
      name: `Part ${part.id}: ${localize(io, part.title)}`,
      groups: steps.filter((step) => step.part === part.id && hasTests(step)),
      tests: ids.filter((id) => !inSteps.has(id)),
    };
  });
  return groups.filter(hasTests);
}

/** vitest counts an empty `describe` block as a failure. */
function hasTests({ groups, tests }: Group): boolean {
  return groups.length > 0 || tests.length > 0;
}
