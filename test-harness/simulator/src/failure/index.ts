/** Failure files, which replay a failing run. */
export {
  FAILURE_VERSION,
  doubtSchema,
  explanationSchema,
  failureFileName,
  failureSchema,
  focusSchema,
  failureVerdictSchema,
  makeFailure,
} from './failure-file.ts';
export type { Failure, FailureContext } from './failure-file.ts';
export { contradictsSchema, packedTextSchema, phraseSchema, quickPhraseSchema } from './phrase-schema.ts';
export { NotAFailureFile, parseFailure } from './parse-failure.ts';
export { excessInRun, FIRST_ISSUE_ONLY, RUN_FILE_LIMITS } from './run-file-limits.ts';
export { upgradeBoundName } from '../migrations/bound-names.ts';
export { upgradeViolation, type StoredViolation } from '../migrations/violation.ts';
export { BROKEN_LOG, expectationOf, headline, propertyOf } from '../suite/properties.ts';
export { describeFailure, firstMistake, MAX_SUMMARY_WORDS, toStoredSentence } from './report.ts';
export type { FailureReport, ReportInput, ReportRow } from './report.ts';
export type { Profile, ProfileRow } from './profile.ts';
export { allWithShortNames, withShortNames } from './short-names.ts';
export { labelOf, unstartedWorkIn, type StoredSentence } from '../suite/verdict.ts';
export { filmSchema } from './film-schema.ts';
export { textsOfFilm } from '../picture/film.ts';
export { historySchema } from './history-schema.ts';
export { linesSchema } from './lines-schema.ts';
