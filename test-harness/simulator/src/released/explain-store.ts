import type { Sentence } from '@lockstep/sentences';
import { describeCalls, kindsOfCalls } from '../explain/calls.ts';
import { explainPending } from '../explain/store/requests.ts';
import { explainAnswer, explainDivergence } from '../explain/store/servers.ts';
import type { Finding } from '../suite/explainer.ts';
import type { Sent } from '../trace/record.ts';

function sentencesOf({ summary, evidence = [] }: Finding): Sentence[] {
  return [summary, ...evidence].flatMap((one) => (!one ? [] : 'sentence' in one ? one.sentence : one));
}

/** @deprecated Use `explainAnswer`. */
export const describeAnswer = (...args: Parameters<typeof explainAnswer>): Sentence[] =>
  sentencesOf(explainAnswer(...args));

/** @deprecated Use `explainDivergence`. */
export const describeDivergence = (...args: Parameters<typeof explainDivergence>): Sentence[] =>
  explainDivergence(...args).flatMap(sentencesOf);

/** @deprecated Use `explainPending`. */
export const describePending = (...args: Parameters<typeof explainPending>): Sentence[] =>
  sentencesOf(explainPending(...args));

/** @deprecated Use `outcomesOf`. */
export const describeOutcomes = (calls: readonly Sent[]): Sentence[] =>
  kindsOfCalls(calls).map(describeCalls);
