/** What the explanations of the key/value labs share. */
export { findAnomaly, valueOf, versionMade, type Anomaly } from './anomaly.ts';
export { findPart, findText, fingerprint, hasString, membersOf, outline, showPath } from './data.ts';
export {
  describeOutcomes,
  describePending,
  describeSession,
  nameOf,
  pendingOperations,
  recentMs,
} from './requests.ts';
export { explainAnomaly, explainNamed } from './results.ts';
export { describeAnswer, describeDivergence, describeRestore, restoresOf } from './servers.ts';
export { addTo, keysOf, StoreRun, type Abandoned, type Operation } from './store-run.ts';
