import type { Sources } from '@lockstep/test-harness/load';
import type { Dialect, LabInfo, Language, PartInfo, Row, TestInfo } from '@lockstep/test-harness/runner';

/** Returns the language of a submission, unless that is TypeScript. Its package is loaded only now. */
export async function languageOf({ files }: Sources): Promise<Language | undefined> {
  return [...files.keys()].some((path) => path.endsWith('.go'))
    ? (await import('@lockstep/go')).go
    : undefined;
}

/**
 * Adapts a lab to a submission in another language. Skipped tests leave their points to the other tests of their part,
 * and an empty part leaves its points to the other parts. So the total is the same in every language.
 *
 * @param isAdded true for a test that isn't one of the lab's own. Such a test is never skipped.
 */
export function inDialect(
  lab: LabInfo,
  language: Language,
  dialect: Dialect,
  isAdded: (test: string) => boolean,
): LabInfo {
  // The course's own tests don't require our situations, and advice ends a run before it reaches them.
  const kept = (tests: readonly TestInfo[]): TestInfo[] =>
    tests
      .filter(({ id }) => isAdded(id) || language.whySkipped(id, dialect) === undefined)
      .map((test) => (isAdded(test.id) ? test : { ...test, situations: {}, avoidable: [] }));
  const left = lab.parts.filter(({ tests }) => kept(tests).length > 0);
  const total = (parts: readonly PartInfo[]): number => pointsOf(parts.flatMap(({ tests }) => tests));
  const parts = left.map((part) => {
    const tests = kept(part.tests);
    const factor = (pointsOf(part.tests) / pointsOf(tests)) * (total(lab.parts) / total(left));
    return {
      ...part,
      tests: tests.map((test) => ({ ...test, points: test.points && test.points * factor })),
    };
  });
  const searched = lab.searched === undefined ? {} : { searched: kept(lab.searched) };
  return { ...lab, ...searched, dialect, parts, scenarios: kept(lab.scenarios), replaced: [] };
}

function pointsOf(tests: readonly TestInfo[]): number {
  return tests.reduce((sum, { points }) => sum + points, 0);
}

/** An adapted lab records a missed demand that costs no points as a measurement, with this prefix. */
const ADVICE = 'advice: ';

/** Returns the property that a passing run missed without losing points, if there is one. */
export function adviceOf({ bounds }: Pick<Row, 'bounds'>): string | undefined {
  return bounds.find(({ name }) => name.startsWith(ADVICE))?.name.slice(ADVICE.length);
}
