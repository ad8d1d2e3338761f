import { msg, withPhrase, type Text } from '@lockstep/sentences';
import { partOfTest, sum } from '@lockstep/runs';
import type { CourseScoring, LabInfo, PartInfo, TestInfo } from '@lockstep/test-harness/runner';
import { localize, type Io } from '../terminal/io.ts';

/** Returns how the grader of the student's course scores a lab. Outside a course, these are the grader's defaults. */
export function scoringOf({ course }: Pick<LabInfo, 'course'>): CourseScoring {
  return course?.scoring ?? { layers: 'reference', credit: 'all-seeds' };
}

/** Returns the points of the awarded tests that no longer exist, in the parts that `tests` cover whole. */
export function pointsOfMissing(lab: LabInfo, tests: readonly TestInfo[]): number {
  const { points = {}, otherSuites = {}, ungraded = [] } = lab.course ?? {};
  const { missing = [] } = scoringOf(lab);
  const gradedOf = (part: PartInfo): TestInfo[] => part.tests.filter(({ id }) => !ungraded.includes(id));
  const isChosen = ({ id }: TestInfo): boolean => tests.some((test) => test.id === id);
  const isCovered = (id: string): boolean => {
    const part = lab.parts.find((one) => one.id === partOfTest(id));
    return (part === undefined ? lab.parts : [part]).flatMap(gradedOf).every(isChosen);
  };
  const suites = [points, ...Object.values(otherSuites)];
  const suite = suites.find((one) => lab.parts.flatMap(gradedOf).every(({ id }) => id in one)) ?? points;
  return sum(missing.filter(isCovered).map((id) => suite[id] ?? 0));
}

/** Introduces the command that tries new seeds. */
export function suggestNewSeeds(io: Io, lab: LabInfo): string {
  const { seeds } = scoringOf(lab);
  return seeds === undefined
    ? localize(io, 'The grader uses other seeds. To look for a rare failure first:')
    : localize(
        io,
        msg`The grader uses other seeds, ${seeds} for each test. To look for a rare failure first:`,
      );
}

const HIDDEN: TestInfo = { id: '', title: '', about: '', points: 0, servers: 0, course: [], situations: {} };

/** Adds a placeholder for each part's hidden tests, so that Go's points are shared out as in the grader. */
export function withHidden(lab: LabInfo, points: Readonly<Record<string, number>>): LabInfo {
  const ids = new Set([...lab.parts.map(({ id }) => id), ...Object.keys(points)]);
  const parts = [...ids].map((id): PartInfo => {
    const part = lab.parts.find((one) => one.id === id) ?? { id, title: '', tests: [] };
    return id in points ? { ...part, tests: [...part.tests, { ...HIDDEN, points: points[id] ?? 0 }] } : part;
  });
  return { ...lab, parts };
}

/** Removes the placeholders of {@link withHidden}. */
export function withoutHidden(lab: LabInfo): LabInfo {
  const isReal = ({ id }: { readonly id: string }): boolean => id !== HIDDEN.id;
  const parts = lab.parts.map((part) => ({ ...part, tests: part.tests.filter(isReal) }));
  return {
    ...lab,
    parts: parts.filter(({ tests }) => tests.length > 0),
    skipped: lab.skipped?.filter(isReal) ?? [],
  };
}

/** Returns the sentences of a course's terms, each with its phrase if the course has stored one. */
export function sentencesOf(terms: LabInfo['course'], field: 'summary' | 'rules'): Text[] {
  const phrases = new Map(terms?.phrases);
  return terms?.[field].map((english) => withPhrase(english, phrases.get(english))) ?? [];
}
