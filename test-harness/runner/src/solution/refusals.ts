import type { Sentence } from '@lockstep/sentences';
import { namesIn, REFUSED } from './list.ts';
import { REFUSALS, type Reason } from './words.ts';

/** The reason for each refused name, such as `Buffer` or `crypto.subtle`. */
export const REASONS: ReadonlyMap<string, Reason> = new Map(
  Object.entries(REFUSED).flatMap(([reason, list]) => namesIn(list).map((name) => [name, reason as Reason])),
);

/** Says why a solution lacks this name, and what to use instead. Returns `undefined` unless the name is refused. */
export function refusalOf(name: string): Sentence | undefined {
  const reason = REASONS.get(name);
  return reason && REFUSALS.say(reason, { name });
}

/** Lists the refused members of a holder, such as `crypto` or `Date.prototype`. */
export function refusedMembersOf(holder: string): string[] {
  return REASONS.keys()
    .filter((name) => name.startsWith(`${holder}.`))
    .map((name) => name.slice(holder.length + 1))
    .filter((member) => !member.includes('.'))
    .toArray();
}
