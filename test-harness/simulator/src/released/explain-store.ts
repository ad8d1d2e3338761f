import type { Sentence } from '@lockstep/sentences';
import { explainPending } from '../explain/store/requests.ts';
import { explainAnswer, explainDivergence } from '../explain/store/servers.ts';
import type { Finding } from '../suite/explainer.ts';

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
