/* Classifies the calls between nodes without knowing the student's protocol. */
import type { SentFact } from '@lockstep/test-harness/explain';
import { COORDINATOR } from '../src/boot.ts';

/** True for a call between two workers. They only call each other to fetch map output. */
export function isFetch({ node, to }: SentFact): boolean {
  return node !== COORDINATOR && to !== COORDINATOR;
}

/** True if a call's handler threw, or if the call had timed out by `byMs`. */
export function hasFailed({ reply, returned, deadlineMs }: SentFact, byMs: number): boolean {
  if (reply?.error !== undefined) return true;
  return returned?.isInTime !== true && deadlineMs <= byMs;
}
