/* Every export may reach a student, so each starts from results without the teacher's secrets. */
import { msg, type Text } from '@lockstep/sentences';
import { isSearch } from '../../settings/search-plan.ts';
import type { LabResult, Results, SubmissionResult } from '../../formats/results.ts';
import { fromStoredResults, toStoredResults } from '../../formats/phrases.ts';
import { hasScore } from '../../score/has-score.ts';

/** What students see of a hidden test. Its own id and title describe its scenario. */
export interface HiddenName {
  readonly id: string;
  readonly title: Text;
}

/** Numbers the hidden tests of each lab, and returns the new names by the tests' ids. */
export function hiddenNames({ labs }: Results): Map<string, HiddenName> {
  return new Map(
    labs.flatMap((lab) =>
      lab.tests
        .filter(({ hidden }) => hidden === true)
        .map(
          ({ id }, i) => [id, { id: `${lab.id}/hidden-${i + 1}`, title: msg`Hidden test ${i + 1}` }] as const,
        ),
    ),
  );
}

/** Replaces the names of hidden tests, and removes the reasons that were written for the teacher. */
export function forStudents(results: Results): Results {
  const names = hiddenNames(results);
  const submissions = results.submissions.map(({ members, ...row }) => ({
    ...withoutDoubts(row),
    ...(members && { members: members.map(withoutDoubts) }),
  }));
  const { phrases = [], ...stored } = toStoredResults({
    ...results,
    labs: results.labs.map(withPublicDrops),
    submissions,
  });
  // Deductions, ceilings, races and advice name tests too, so replace the ids wherever they are.
  const renamed = JSON.parse(JSON.stringify(stored), (key, value: unknown) => {
    if (typeof value === 'string') return names.get(value)?.id ?? value;
    if (key === 'override') return { ...(value as object), reason: '' };
    const { id, hidden } = Object(value) as { id?: string; hidden?: true };
    const name = hidden && names.values().find((one) => one.id === id);
    return name ? { ...(value as object), title: String(name.title), about: '' } : value;
  }) as Results;
  return fromStoredResults({ ...renamed, phrases });
}

/** Results don't list a dropped test, so only the catalogue shows that students have it. */
function withPublicDrops(lab: Results['labs'][number]): Results['labs'][number] {
  const { tests, goSuites = [] } = lab.terms.catalogue;
  if (tests === undefined || lab.droppedTests === undefined) return lab;
  const isPublic = (id: string): boolean => isSearch(id) || [tests, ...goSuites].some((suite) => id in suite);
  return { ...lab, droppedTests: lab.droppedTests.filter(isPublic) };
}

/** If an override has settled a doubt, the lab's reason still describes it, and may name other students. */
function withoutDoubts(row: SubmissionResult): SubmissionResult {
  if (row.status === 'not-graded') return row;
  const withoutReason = (lab: LabResult): LabResult => {
    const { reason: _, ...rest } = lab;
    return rest;
  };
  const isPlain = (lab: LabResult): boolean => hasScore(lab) && (row.override ?? lab.override) === undefined;
  return { ...row, labs: row.labs.map((lab) => (isPlain(lab) ? lab : withoutReason(lab))) };
}
