/** Explains a failed run from its record. See "Explanations" in docs/architecture.md. */
export type { Evidence, Explainer, FailedRun, Finding, Suspicion } from '../suite/explainer.ts';
export type { EndedRun, UnstartedWork, UnstartedWorkFinder } from '../suite/unstarted-work.ts';
export type { Amount, Lead, LostValue, Stall } from '../suite/verdict.ts';
export { labelOf } from '../suite/verdict.ts';
export { detailOf } from '../trace/detail.ts';
export { firstOfEach, nonEmptyGroups } from '../trace/groups.ts';
export type {
  AppliedFact,
  Fact,
  ObservationFact,
  ReceivedFact,
  RepliedFact,
  ReturnedFact,
  SentFact,
  Stamp,
  DeviceCallFact,
  DiskWriteFact,
} from '../trace/record.ts';
export {
  describeCall,
  describeCalls,
  describeMessage,
  IN_FLIGHT_MS,
  kindsOfCalls,
  methodOf,
  settledCalls,
} from './calls.ts';
export {
  deliveriesOf,
  describeHolders,
  describeMove,
  describeWrite,
  holdersAt,
  isHarmlessLoss,
  movesOf,
  type Move,
} from './copies.ts';
export { differenceOf } from './difference.ts';
export {
  factsOf,
  leaderAt,
  leadOf,
  listNodes,
  messageAt,
  namedIn,
  observationsOf,
  restartAfter,
  restartOf,
  roleAt,
  rolesOf,
  type Role,
} from './facts.ts';
export { lastHandover, lostReplies, outcomesOf, stalledCalls } from './follow/handover.ts';
export { historyOf, lostValue } from './follow/history.ts';
export { noteAt, requestBehind, stepOf } from './follow/step.ts';
export { describeDeposed, lastConfirmation, successorOf } from './leaders.ts';
export { outagesOf, withMajority } from './outages.ts';
export { largestFirst } from './shares.ts';
export { findAnomaly, namedOperations, valueOf, versionMade, type Anomaly } from './store/anomaly.ts';
export { findPart, findText, fingerprint, hasString } from './store/data.ts';
export { describeSession } from './store/identity.ts';
export { explainPending, nameOf, pendingOperations, recentMs, slowOperation } from './store/requests.ts';
export { describeSnapshot, explainAnomaly, explainNamed } from './store/results.ts';
export { describeRestore, explainAnswer, explainDivergence, restoresOf } from './store/servers.ts';
export { keysOf, StoreRun, type AbandonEvent, type Operation } from './store/store-run.ts';
export { slowRequest, type TimedSpan } from './time/critical-path.ts';
export { contains, fieldsOf, membersOf, quote, quoteBriefly, shapeOf } from './values.ts';
export { MAX_STEPS, whyPath } from './path/path.ts';
export { LineIndex } from '../trace/source-lines.ts';
