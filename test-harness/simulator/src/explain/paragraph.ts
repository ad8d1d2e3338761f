import type { Sentence } from '@lockstep/sentences';
import type { Finding } from '../suite/explainer.ts';
import type { Occurrence } from '../suite/verdict.ts';
import { say } from './words.ts';

/**
 * Joins the sentences that exist into one finding. Without any, the result is empty.
 *
 * @deprecated Return a finding with a `summary` and `evidence`.
 */
export function paragraph(
  sentences: readonly (Sentence | undefined | false)[],
  events: readonly (Occurrence | undefined)[] = [],
  wrong?: Finding['wrong'],
): Finding[] {
  const parts = sentences.filter((part) => part !== undefined && part !== false);
  if (parts.length === 0) return [];
  const sentence = say('sentences', { parts });
  return [{ sentence, events: events.filter((event) => event !== undefined), ...(wrong && { wrong }) }];
}
