/* A lab's terms over several weeks. */
import { msg, type Text } from '@lockstep/sentences';
import { partOfTest, testsOf } from '@lockstep/runs';
import type { CourseTerms, LabInfo } from '@lockstep/test-harness/runner';
import type { RecordedCourseTerms } from '../../grading/course-terms.ts';
import type { PreviousCourse } from './previous.ts';
import { sentencesOf } from '../../labs/course-scoring.ts';

type Points = CourseTerms['points'];

/** Adds an assignment to a lab's terms. A test is worth what it earns in all assignments together. */
export function addAssignment(terms: CourseTerms | undefined, last: RecordedCourseTerms): CourseTerms {
  const assignments = [...(terms?.assignments ?? []), last];
  const { assignment: _, due: __, record: ___, ...shared } = last;
  if (terms === undefined) return { ...shared, assignments };
  const scorings = assignments.map(({ scoring }) => scoring);
  const isAwarded = (id: string): boolean =>
    assignments.every((one) => one.scoring.awarded?.includes(id) === true || !gradedIn(one).includes(id));
  return {
    assignments,
    deductions: assignments.every(({ deductions }) => deductions),
    ...(last.standIns && { standIns: last.standIns }),
    points: addUp(terms.points, last.points),
    otherSuites: Object.fromEntries(
      Object.keys({ ...terms.otherSuites, ...last.otherSuites }).map((key) => [
        key,
        addUp(terms.otherSuites[key], last.otherSuites[key]),
      ]),
    ),
    hiddenPoints: terms.hiddenPoints + last.hiddenPoints,
    ...storedSentences(
      [
        ...assignments.flatMap((one) => sentencesOf(one, 'summary')),
        msg`Each assignment is graded separately. For its points, name it: npx lockstep test ${last.assignment ?? ''}`,
      ],
      sentencesOf(terms, 'rules').filter((rule) => last.rules.includes(String(rule))),
    ),
    scoring: {
      ...last.scoring,
      layers: scorings.some(({ layers }) => layers === 'own') ? 'own' : 'reference',
      // A ceiling caps one assignment, and never the whole lab.
      safetyCeiling: undefined,
      raceCeiling: undefined,
      awarded: scorings.flatMap(({ awarded = [] }) => awarded).filter(isAwarded),
      missing: [...new Set(scorings.flatMap(({ missing = [] }) => missing))],
      hiddenByPart: addUp(...scorings.map(({ hiddenByPart }) => hiddenByPart)),
    },
  };
}

/** Returns a course's sentences as its file stores them: in English, with the phrases beside them. */
export function storedSentences(
  summary: readonly Text[],
  rules: readonly Text[],
): Pick<CourseTerms, 'summary' | 'rules' | 'phrases'> {
  const messages = [...new Set([...summary, ...rules])].filter((text) => typeof text !== 'string');
  return {
    summary: summary.map(String),
    rules: rules.map(String),
    phrases: messages.map((message) => [String(message), message]),
  };
}

function addUp(...all: readonly (Points | undefined)[]): Points {
  const total: Record<string, number> = {};
  for (const [id, points] of all.flatMap((one) => Object.entries(one ?? {})))
    total[id] = (total[id] ?? 0) + points;
  return total;
}

/** Lists the public tests that count, in any language. */
export function gradedIn({ points, otherSuites }: CourseTerms): string[] {
  return [points, ...Object.values(otherSuites)].flatMap((one) => Object.keys(one));
}

/**
 * Keeps the tests that students have had, and adds the parts that a graded part builds on, and the newer tests that
 * the handout's steps need. None of them earns points.
 */
export function withUngradedTests(
  terms: RecordedCourseTerms,
  lab: LabInfo,
  previous: Pick<PreviousCourse, 'labs' | 'terms'>,
): RecordedCourseTerms {
  const all = [
    ...testsOf(lab).map(({ id }) => id),
    ...Object.keys(terms.otherSuites).flatMap((key) => key.split(' ')),
  ];
  const [graded, before] = [gradedIn(terms), previous.terms.get(lab.id)];
  const released = before
    ? [...gradedIn(before), ...(before.ungraded ?? [])]
    : previous.labs.includes(lab)
      ? all
      : [];
  const needed = (id: string): string => lab.neededParts?.[id.slice(lab.id.length + 1)] ?? partOfTest(id);
  const parts = [...graded, ...released].filter((id) => needed(id) === partOfTest(id)).map(partOfTest);
  // A part that only another language has, such as Go's R, is outside the order of the letters.
  const ordered = parts.filter((part) => lab.parts.some(({ id }) => id === part));
  const below = all.filter((id) => !parts.includes(needed(id)) && ordered.some((part) => part > needed(id)));
  const newer = newerTests(lab, terms, [...graded, ...released]);
  const assignments = terms.assignments?.map((one) => addUngraded(one, newerTests(lab, one, gradedIn(one))));
  return { ...addUngraded(terms, [...released, ...below, ...newer]), ...(assignments && { assignments }) };
}

/** Lists the tests that a recorded catalogue lacks, in the parts that students have. */
function newerTests(lab: LabInfo, terms: RecordedCourseTerms, had: readonly string[]): string[] {
  const catalogues = (terms.assignments ?? [terms]).map(({ record }) => record?.catalogue.tests);
  return lab.parts
    .filter(({ tests }) => tests.some(({ id }) => had.includes(id)))
    .flatMap(({ tests }) => tests.map(({ id }) => id))
    .filter((id) => catalogues.some((tests) => tests !== undefined && !(id in tests)));
}

function addUngraded(terms: RecordedCourseTerms, tests: readonly string[]): RecordedCourseTerms {
  const graded = gradedIn(terms);
  const ungraded = [...new Set([...(terms.ungraded ?? []), ...tests])]
    .filter((id) => !graded.includes(id))
    .sort();
  return ungraded.length === 0 ? terms : { ...terms, ungraded };
}
