/* The assignments of a course, as its students have them. */
import { partOfTest, sum } from '@lockstep/runs';
import type { AssignmentSummary } from '@lockstep/handouts/course';
import { withCourseTerms, type CourseTerms, type LabInfo } from '@lockstep/test-harness/runner';
import { formatPoints } from '../terminal/table.ts';

/** Returns an assignment's lab with only that assignment's tests and points, if the course has this name. */
export function labOfAssignment(labs: readonly LabInfo[], name: string): LabInfo | undefined {
  for (const lab of labs) {
    const terms = lab.course?.assignments?.find(
      (one) => one.assignment?.toLowerCase() === name.toLowerCase(),
    );
    if (terms !== undefined) return withCourseTerms(lab, terms);
  }
  return undefined;
}

/** The name that selects a lab's tests in a command. */
export function commandName({ id, course }: LabInfo): string {
  return course?.assignment ?? id;
}

/** Describes an assignment for a table. */
export function summarize({
  assignment = '',
  points,
  hiddenPoints,
  manualPoints = 0,
  due = '',
}: CourseTerms): AssignmentSummary {
  const parts = [...new Set(Object.keys(points).map(partOfTest))];
  return {
    name: assignment,
    parts,
    points: formatPoints(sum(Object.values(points)) + hiddenPoints + manualPoints),
    due,
  };
}
