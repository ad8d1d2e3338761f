/*
 * A catalogue lists a lab's tests, points and scoring rules in one version of Lockstep. Students are graded with the
 * catalogue that was published to them. This file finds the candidates, and `chooseCatalogue` picks one.
 */
import {
  findAssignment,
  isGradedForReal,
  ResultsFolder,
  resultsIn,
  type ReadConfig,
  type Results,
} from '@lockstep/grader';
import {
  chooseCatalogue,
  gradedCatalogue,
  type Catalogue,
  type Choice,
  type Purpose,
} from '@lockstep/grader/terms';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { publicationOf, publicationsIn, type Publication } from './course-terms.ts';

/** The files that may record an assignment's catalogue. */
export interface Sources {
  /** The teacher's grading.yaml. */
  readonly read: ReadConfig;
  /** What the course has published to its students, if we know the course. */
  readonly published: readonly Publication[] | undefined;
  /** The assignment's own results. */
  readonly results: Results | undefined;
}

/** Returns the results in an assignment's own folder, unless they are only a trial. */
export function gradedResults(assignment: ReadConfig['assignment']): Results | undefined {
  const results = assignment && resultsIn(assignment.results);
  return results && isGradedForReal(results) ? results : undefined;
}

/** True if this folder, or that of another assignment, was graded with the course's publications at hand. */
export function hadRecord({ assignments = [] }: ReadConfig, folder: ResultsFolder): boolean {
  const others = assignments.map(({ results }) => new ResultsFolder(results));
  return [folder, ...others].some(({ times }) => times?.settings?.hasCourse === true);
}

/** Chooses the catalogue of each lab. Throws `GradingError`. */
export function chooseCatalogues(
  labs: readonly LabInfo[],
  sources: Sources,
  purpose: Purpose,
): Map<string, Choice> {
  const { read, published, results } = sources;
  const { config, assignments = [] } = read;
  const gradedThisTerm = assignments.flatMap(({ lab, results: folder }) => {
    const catalogue = gradedCatalogue(lab, resultsIn(folder));
    return catalogue === undefined ? [] : { lab, catalogue };
  });
  const choices = new Map<string, Choice>();
  for (const lab of labs) {
    const isInSettings = config.labs === undefined || lab.id in config.labs;
    const evidence = {
      assignment: read.assignment?.name,
      asked: config.labs?.[lab.id]?.testsFrom,
      graded: gradedCatalogue(lab.id, results),
      ...(isInSettings && publishedCatalogues(lab, sources)),
      hasRecord: published !== undefined,
      term: gradedThisTerm,
    };
    choices.set(lab.id, chooseCatalogue(lab.id, evidence, purpose));
  }
  return choices;
}

/** Returns the chosen catalogues by lab, as the grader takes them. */
export function cataloguesIn(choices: ReadonlyMap<string, Choice>): Record<string, Catalogue> {
  return Object.fromEntries(choices.entries().map(([lab, { catalogue }]) => [lab, catalogue]));
}

/**
 * Returns the catalogue that was published for the assignment, and one that was published for another assignment of its
 * lab. A new or renamed assignment takes the latter: another version may have moved a test to another part, so two
 * assignments could both grade it.
 */
function publishedCatalogues(
  { id, course }: LabInfo,
  { read, published }: Sources,
): Record<'published' | 'sibling', Catalogue | undefined> {
  // In the students' edition, the lab itself says what was published.
  const all = published ?? (course === undefined ? [] : publicationsIn(new Map([[id, course]])));
  const ofLab = all.filter(({ lab }) => lab === id);
  // A published assignment that is missing from the settings was probably renamed, so prefer its catalogue.
  const isRenamed = ({ assignment = '' }: Publication): boolean =>
    findAssignment(read.assignments ?? [], assignment) === undefined;
  const own = publicationOf(ofLab, id, read.assignment?.name ?? course?.assignment);
  return { published: own?.catalogue, sibling: (ofLab.findLast(isRenamed) ?? ofLab.at(-1))?.catalogue };
}
