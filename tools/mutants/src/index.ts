export {
  classifyOutcomes,
  EXPLAINED_VERSION,
  explainedSchema,
  explains,
  MalformedMutantListError,
  parseExplained,
} from './explained.ts';
export type { OutcomeClassification, ExplainedGroup } from './explained.ts';
export { findMutants } from './find-mutants.ts';
export type { MutableSources } from './find-mutants.ts';
export { testMutants, UnusableSuiteError } from './test-mutants.ts';
export type { MutationTestOptions, Killer, Outcome } from './test-mutants.ts';
export { keyOf } from './mutant.ts';
export type { Edit, Mutant, MutantKey } from './mutant.ts';
export { OPERATOR_NAMES } from './operators.ts';
export { solutionSources } from './solution.ts';
export { sample } from './mutant.ts';
