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
