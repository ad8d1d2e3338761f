/* What the command line needs to choose, record and compare an assignment's terms. */
export { listDigests, overriddenWithoutRow } from './class/list-digests.ts';
export { chooseRelease, type Choice, type Purpose } from './config/release.ts';
export { foldersOf } from './config/term-days.ts';
export { describeGrading } from './describe-grading.ts';
export { compareTerms, termsSchema } from './formats/terms.ts';
export type { KnownTerms, Terms, TermsDifference } from './formats/terms.ts';
export { recordedTerms } from './config/recorded-terms.ts';
