/** Explains a failed run from its record. See "Explanations" in docs/architecture.md. */
export type { Explainer, FailedRun, Finding } from '../suite/explainer.ts';
export { OMITTED } from '../trace/record.ts';
export type {
  Applied,
  Fact,
  Observed,
  Received,
  Replied,
  Returned,
  RunRecord,
  Sent,
  Stamp,
  Wrote,
} from '../trace/record.ts';
export type { Amount, Lead, LostValue, Stall } from '../suite/verdict.ts';
export { groupBy } from '../trace/group-by.ts';
export {
  describeCall,
  describeCalls,
  describeMessage,
  IN_FLIGHT_MS,
  kindsOfCalls,
  methodOf,
} from './calls.ts';
export {
  deliveriesOf,
  describeMove,
  describeWrite,
  holdersAt,
  lostValue,
  movesOf,
  type Move,
} from './copies.ts';
export {
  factsOf,
  groupsOf,
  leadOf,
  listNodes,
  messageAt,
  observationsOf,
  restartOf,
  roleAt,
  rolesOf,
  type Role,
} from './facts.ts';
export { connectedSince, outagesOf, withMajority, type Outage } from './outages.ts';
export { paragraph } from './paragraph.ts';
export { largestFirst } from './shares.ts';
export { stalledCalls } from './stalls.ts';
export { measurementOf } from './traffic.ts';
export { contains, fieldsOf, quote, shapeOf } from './values.ts';
export * from './store/index.ts';
export { detailOf } from '../trace/detail.ts';
