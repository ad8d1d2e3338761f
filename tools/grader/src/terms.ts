/* What the command line needs to choose, record and compare an assignment's terms. */
export { countChangedCode } from './changes/changed-code.ts';
export { changedGroups } from './changes/changed-groups.ts';
export { harsherTerms } from './changes/harsher-terms.ts';
export { lostExceptions } from './changes/lost-exceptions.ts';
export { isOtherWork } from './regrade.ts';
export { readRecords } from './class/replacements.ts';
export { keysOfRow } from './class/row-names.ts';
export { listDigests, overriddenWithoutRow } from './class/list-digests.ts';
export { chooseCatalogue, gradedCatalogue, type Choice, type Purpose } from './config/choose-catalogue.ts';
export { filesIn } from './config/files-in.ts';
export { foldersOf } from './config/term-days.ts';
export { describeGrading } from './describe-grading.ts';
export { compareTerms, recordedTermsSchema, termsSchema } from './formats/terms.ts';
export type { Catalogue, KnownTerms, Terms, TermsDifference } from './formats/terms.ts';
export { deductorInText } from './time/late.ts';
export { lockstepVersion } from '@lockstep/runs';
export { releaseNumberOf, upgradeTerms, versionOfRelease, type NumberedTerms } from './migrations/terms.ts';
