import { msg } from '@lockstep/sentences';
import { searchesWithin, type LabInfo, type PartInfo, type TestInfo } from '@lockstep/test-harness/runner';
import { GradingError } from '../formats/grading-error.ts';
import type { LabConfig } from '../formats/schema.ts';

/** The name of the part that holds a search's row in the results. */
export const SEARCH_PART = 'search';

/** A search that runs for each submission in addition to the lab's tests. */
export interface SearchPlan {
  /** The search's row among the tests. */
  readonly test: TestInfo;
  /** The maximum number of runs per submission. */
  readonly runs: number;
  /** The tests to search, if the lab's others need a later part. */
  readonly tests?: readonly string[];
}

/**
 * Returns the id of a lab's search, as used in results and overrides. It's also the prefix of the tests that the
 * search runs.
 */
export function searchOf(lab: string): string {
  return `${lab}/${SEARCH_PART}`;
}

/** True if the id belongs to a search. */
export function isSearch(id: string): boolean {
  return id.split('/').length === 2 && id.endsWith(`/${SEARCH_PART}`);
}

/** Plans the search, if the configuration asks for one. Throws {@link GradingError}. */
export function planSearch(lab: LabInfo, { search }: LabConfig): SearchPlan | undefined {
  if (search === undefined) return undefined;
  if ((lab.searched ?? []).length === 0)
    throw new GradingError(
      msg`${lab.title} has no random scenarios to search. Remove "search" for this lab.`,
      ['search'],
    );
  const test: TestInfo = {
    id: searchOf(lab.id),
    title: 'a search finds no violation',
    about: 'Varies scenarios and faults to find bugs that no test targets.',
    points: search.points ?? 0,
    servers: 0,
    course: [],
    situations: {},
  };
  return { test, runs: search.runs };
}

/** Limits a search to what the graded parts demand. Throws {@link GradingError} if nothing is left. */
export function narrowSearch(search: SearchPlan, lab: LabInfo, graded: readonly TestInfo[]): SearchPlan {
  const ids = graded.map(({ id }) => id);
  const { searched = [] } = searchesWithin(lab, ids);
  if (searched.length === 0)
    throw new GradingError(
      msg`The search of ${lab.id} needs a later part than you grade here. Remove "search".`,
      ['search'],
    );
  return searched.length === lab.searched?.length
    ? search
    : { ...search, tests: searched.map(({ id }) => id) };
}

/** The part that holds the search's row. */
export function searchPart({ test }: SearchPlan): PartInfo {
  return { id: SEARCH_PART, title: 'Search', tests: [test] };
}
