/* Gathers the evidence from which `chooseCatalogue` picks an assignment's tests and rules. */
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
  readonly read: ReadConfig;
  /** The record of what students have, if there is one. */
  readonly published: readonly Publication[] | undefined;
  /** The assignment's own results. */
  readonly results: Results | undefined;
}

/** Returns the results in an assignment's own folder, unless they are only a trial. */
export function gradedResults(assignment: ReadConfig['assignment']): Results | undefined {
  const results = assignment && resultsIn(assignment.results);
  return results && isGradedForReal(results) ? results : undefined;
}

/** True if this folder, or that of another assignment, was graded with a record of what students were told. */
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
  const term = assignments.flatMap(({ lab, results: folder }) => {
    const catalogue = gradedCatalogue(lab, resultsIn(folder));
    return catalogue === undefined ? [] : { lab, catalogue };
  });
  const choices = new Map<string, Choice>();
  for (const lab of labs) {
    const isListed = config.labs === undefined || lab.id in config.labs;
    const evidence = {
      assignment: read.assignment?.name,
      asked: config.labs?.[lab.id]?.testsFrom,
      graded: gradedCatalogue(lab.id, results),
      ...(isListed && publishedCatalogues(lab, sources)),
      hasRecord: published !== undefined,
      term,
    };
    choices.set(lab.id, chooseCatalogue(lab.id, evidence, purpose));
  }
  return choices;
}

/** Returns the chosen catalogues by lab, as the grader takes them. */
export function cataloguesIn(choices: ReadonlyMap<string, Choice>): Record<string, Catalogue> {
  return Object.fromEntries(choices.entries().map(([lab, { catalogue }]) => [lab, catalogue]));
}

/** A renamed or added assignment follows its lab, because versions can divide a lab's tests in different ways. */
function publishedCatalogues(
  { id, course }: LabInfo,
  { read, published }: Sources,
): Record<'published' | 'sibling', Catalogue | undefined> {
  // A students' edition is its own record.
  const all = published ?? (course === undefined ? [] : publicationsIn(new Map([[id, course]])));
  const ofLab = all.filter(({ lab }) => lab === id);
  const isRenamed = ({ assignment = '' }: Publication): boolean =>
    findAssignment(read.assignments ?? [], assignment) === undefined;
  const own = publicationOf(ofLab, id, read.assignment?.name ?? course?.assignment);
  return { published: own?.catalogue, sibling: (ofLab.findLast(isRenamed) ?? ofLab.at(-1))?.catalogue };
}
