import type { CourseScoring, LabInfo, PartInfo, TestInfo } from '@lockstep/test-harness/runner';
import { said, type Io } from '../terminal/io.ts';

/** Returns how the grader of the student's course scores a lab. Outside a course, these are the grader's defaults. */
export function scoringOf({ course }: Pick<LabInfo, 'course'>): CourseScoring {
  if (course?.scoring !== undefined) return course.scoring;
  // The terms of 1.2.0 have only the handout's sentences, and an update without --config keeps them.
  const rules = course?.rules.join('\n') ?? '';
  const ceiling = (cause: string): number | undefined =>
    RegExp(`${cause} earns at most ([\\d.]+) %`).exec(rules)?.map(Number)[1];
  return {
    layers: rules.includes('on your own') ? 'own' : 'reference',
    credit: 'all-seeds',
    safetyCeiling: ceiling('safety property'),
    raceCeiling: ceiling('data race'),
  };
}

/** Introduces the command that tries new seeds. */
export function suggestLooking(io: Io, lab: LabInfo): string {
  const { seeds } = scoringOf(lab);
  return seeds === undefined
    ? said(io, 'The grader uses other seeds. To look for a rare failure first:')
    : said(io, `The grader uses other seeds, ${seeds} for each test. To look for a rare failure first:`);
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
