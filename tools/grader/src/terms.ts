/* What the command line needs to choose, record and compare an assignment's terms. */
export { countChangedCode } from './settle/changes/changed-code.ts';
export { changedGroups } from './settle/changes/changed-groups.ts';
export { harsherTerms } from './settle/changes/harsher-terms.ts';
export { lostExceptions } from './settle/changes/lost-exceptions.ts';
export { isOtherWork } from './grade/regrade.ts';
export { readRecords } from './read/download/replacements.ts';
export { keysOfRow } from './formats/row-names.ts';
export { hasOnlyNewAcceptances, listDigests, overriddenWithoutRow } from './reconcile/list-digests.ts';
export { completeCatalogue } from './settings/catalogue.ts';
export { listTests } from './migrations/listed-tests.ts';
export {
  chooseCatalogue,
  gradedCatalogue,
  installedCatalogue,
  type Choice,
  type Purpose,
} from './settings/choose-catalogue.ts';
export { filesIn } from './settings/files-in.ts';
export { foldersOf } from './read/lists/term-days.ts';
export { describeGrading } from './score/describe-grading.ts';
export { compareTerms, recordedTermsSchema } from './formats/terms.ts';
export type { Catalogue, KnownTerms, Terms, TermsDifference } from './formats/terms.ts';
export { deductorInText } from './time/late.ts';
export { lockstepVersion } from '@lockstep/runs';
export { releaseNumberOf, upgradeTerms, type NumberedTerms } from './migrations/terms.ts';
