/** Failure files, which replay a failing run. */
export {
  FAILURE_VERSION,
  NotAFailureFile,
  explanationSchema,
  failureFileName,
  failureSchema,
  failureVerdictSchema,
  headline,
  makeFailure,
  parseFailure,
} from './failure-file.ts';
export type { Failure, FailureContext } from './failure-file.ts';
export { contradictsSchema, phraseSchema, quickPhraseSchema } from './phrase-schema.ts';
export {
  causesOf,
  failedAt,
  describeExplanation,
  firstBroken,
  firstMistake,
  summaryOf,
  handlersThrew,
  threwSentence,
} from './describe.ts';
export { expectationOf } from './faults.ts';
export { reportOf, type Report, type WaitRow } from './report.ts';
export { toldBy } from './told.ts';
export type { Told } from './told.ts';
export { labelOf } from '../suite/verdict.ts';
export { SHARED_DEVICE_SITES } from '../world/chooser.ts';
export { filmSchema } from './film-schema.ts';
export { textsOfFilm } from '../picture/film.ts';
export { linesSchema } from './lines-schema.ts';
