import type { Sentence } from '@lockstep/test-harness/suite';
import { say } from './words.ts';

/** The sizes of a guest's inputs and packets so far. */
interface Totals {
  readonly eventBytes: number;
  readonly outputBytes: number;
}

/**
 * Compares what a guest received and sent in a period. The guest's packets are blamed only if they add up to more
 * bytes than its inputs.
 */
export function describeGuestTraffic(before: Totals, after: Totals): Sentence {
  const inputs = after.eventBytes - before.eventBytes;
  const outputs = after.outputBytes - before.outputBytes;
  const traffic = say('guest traffic', { inputs, outputs });
  return outputs > inputs ? say('outputs in the log', { traffic }) : traffic;
}
