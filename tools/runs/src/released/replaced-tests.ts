import type { LabInfo, PartInfo, TestInfo } from '@lockstep/test-harness/runner';

/*
 * A general test can replace older tests and take over their points. A replaced test belongs to no part and doesn't
 * run by default. You can still run it by naming its id.
 */

/**
 * Lists the replaced tests that a pattern matches. If a pattern matches a whole part, it selects only the part's
 * current tests, not its replaced ones.
 *
 * @param matches true if the pattern matches a test id.
 */
export function replacedTestsMatching(lab: LabInfo, matches: (id: string) => boolean): TestInfo[] {
  const partial = lab.parts.filter(({ tests }) => !tests.every(({ id }) => matches(id)));
  return (lab.replaced ?? []).filter(
    (test) => matches(test.id) && partial.some((part) => isIn(lab, part, test)),
  );
}

/** Puts replaced tests back at the end of their parts. */
export function restoreTests(lab: LabInfo, tests: readonly TestInfo[]): LabInfo {
  if (tests.length === 0) return lab;
  const isWanted = ({ id }: TestInfo): boolean => tests.some((test) => test.id === id);
  const { replaced = [] } = lab;
  const parts = lab.parts.map((part) => ({
    ...part,
    tests: [...part.tests, ...replaced.filter((test) => isWanted(test) && isIn(lab, part, test))],
  }));
  return { ...lab, parts, replaced: replaced.filter((test) => !isWanted(test)) };
}

/**
 * Gives the restored tests their points back, taking them from the tests that replaced them. Each part's total stays
 * the same.
 *
 * @param lab a lab in which `tests` are already restored.
 * @param isPayer false for a test that isn't graded, and so has no points to give.
 */
export function reclaimPoints(
  lab: LabInfo,
  tests: readonly TestInfo[],
  isPayer: (test: TestInfo) => boolean,
): LabInfo {
  const parts = lab.parts.map((part) => {
    const points = new Map(part.tests.map((test) => [test.id, test.points]));
    // In Raft, the points of the replaced tests were spread over several general tests. If the direct replacement
    // doesn't have enough points, take the rest from the other general tests.
    const current = part.tests.filter((test) => !tests.includes(test));
    const others = current.filter((test) => test.general === true).reverse();
    // If those run out too, and the whole part is graded, its largest tests pay.
    if (current.every(isPayer)) others.push(...current.toSorted((a, b) => b.points - a.points));
    for (const test of tests.filter((one) => isIn(lab, part, one))) {
      let owed = test.points;
      for (const { id } of [...successorsOf(lab, test), ...others].filter(isPayer)) {
        const left = points.get(id) ?? 0;
        points.set(id, Math.max(0, left - owed));
        owed = Math.max(0, owed - left);
      }
    }
    return { ...part, tests: part.tests.map((test) => ({ ...test, points: points.get(test.id) ?? 0 })) };
  });
  return { ...lab, parts };
}

/** Returns the chain of tests that successively replaced a test. */
export function successorsOf(lab: LabInfo, { replacedBy }: TestInfo): TestInfo[] {
  return [...lab.parts.flatMap((part) => part.tests), ...(lab.replaced ?? [])]
    .filter(({ id }) => id === replacedBy)
    .flatMap((next) => [next, ...successorsOf(lab, next)]);
}

function isIn(lab: LabInfo, part: PartInfo, { id }: TestInfo): boolean {
  return id.startsWith(`${lab.id}/${part.id}/`);
}
