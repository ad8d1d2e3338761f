/* Measures calls, and finds the field that makes one large. A call's size is that of its request and its reply. */
import type { Sentence } from '@lockstep/sentences';
import type { SentFact } from '../../trace/record.ts';
import { methodOf } from '../calls.ts';
import { largestPart, sumOf } from '../shares.ts';
import { say } from './words.ts';

/** At least one call. */
export type Calls = readonly [SentFact, ...SentFact[]];

/** Returns the bytes of a call's request and reply. */
export function bytesOf({ bytes, reply }: SentFact): number {
  return bytes + (reply?.bytes ?? 0);
}

/** Returns the first of the largest calls. */
export function largestOf(calls: Calls): SentFact {
  let [largest] = calls;
  for (const call of calls) {
    if (bytesOf(call) > bytesOf(largest)) largest = call;
  }
  return largest;
}

/** Half of the bytes are in calls that are larger than this one. A plain median would often be an empty heartbeat. */
export function typicalOf(calls: Calls): SentFact {
  const half = sumOf(calls, bytesOf) / 2;
  let bytes = 0;
  for (const call of calls.toSorted((a, b) => bytesOf(a) - bytesOf(b))) {
    bytes += bytesOf(call);
    if (bytes >= half) return call;
  }
  return calls[0];
}

/** Returns the values for a sentence about a call's size. `part` and `where` describe the larger of its messages. */
export function contentOf(call: SentFact): {
  method: string;
  bytes: number;
  part: Sentence | '';
  where: Sentence;
} {
  const { reply } = call;
  const larger = reply !== undefined && reply.bytes > call.bytes ? reply : call;
  const part = largestPart(larger.value);
  const where = say(larger === call ? 'in requests' : 'in replies', { part, bytes: larger.bytes });
  return { method: methodOf(call), bytes: bytesOf(call), part, where };
}
