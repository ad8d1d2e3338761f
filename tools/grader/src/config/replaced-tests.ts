import type { LabInfo, PartInfo, TestInfo } from '@lockstep/test-harness/runner';

/*
 * A general test can replace older tests and take over their points. A replaced test belongs to no part and doesn't run
 * by default, but its id still works: naming the test brings it back.
 */

/**
 * The replaced tests that a pattern names. A pattern that matches a whole part means the part as it is today, so it
 * names none of that part's replaced tests.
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
 * Takes back the points that replacement tests inherited. A part's total then stays the same when old tests return.
 */
export function reclaimPoints(lab: LabInfo, tests: readonly TestInfo[]): LabInfo {
  const parts = lab.parts.map((part) => ({
    ...part,
    tests: tests.filter((test) => isIn(lab, part, test)).reduce(withoutPointsOf, part.tests),
  }));
  return { ...lab, parts };
}

function withoutPointsOf(tests: readonly TestInfo[], { points, replacedBy }: TestInfo): readonly TestInfo[] {
  // In Raft, several general tests share the points of the replaced ones. The others pay what the replacement can't.
  const payers = [
    ...tests.filter(({ id }) => id === replacedBy),
    ...tests.filter(({ id, general }) => id !== replacedBy && general === true).reverse(),
  ];
  const left = new Map<string, number>();
  let owed = points;
  for (const payer of payers) {
    const paid = Math.min(owed, payer.points);
    left.set(payer.id, payer.points - paid);
    owed -= paid;
  }
  return tests.map((test) => ({ ...test, points: left.get(test.id) ?? test.points }));
}

function isIn(lab: LabInfo, part: PartInfo, { id }: TestInfo): boolean {
  return id.startsWith(`${lab.id}/${part.id}/`);
}
