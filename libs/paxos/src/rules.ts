import type { Command, Place } from '@lockstep/consensus';
import type { Accepted, Value } from './messages.ts';

/** Fills an instance in which no value can have been chosen ("Paxos Made Simple" §3). */
export const NO_OP: Value = [];

/**
 * Returns the value to propose, given what a majority has accepted in this instance ("Paxos Made Simple" §2.2, P2c).
 * That is the value with the highest ballot. If there is none, nothing has been chosen and any value is safe.
 */
export function valueToPropose(accepted: readonly Accepted[]): Value {
  let latest: Accepted = [0, NO_OP];
  for (const one of accepted) if (one[0] > latest[0]) latest = one;
  return latest[1];
}

/**
 * Returns the command to deliver for the value chosen after `last`, if any.
 *
 * Instances are independent. If a leader fails, its second command may be chosen even though its first is replaced by
 * a no-op or an older command. But `start` promised the service that the command would have a specific index and
 * predecessor. So we deliver a command only if its predecessor is the same as in its leader's log. All servers see
 * the same values, so they all drop the same commands.
 */
export function commandIn(value: Value, last: Place): Command | undefined {
  if (value.length === 0) return undefined;
  const [command, ballot, lastIndex, lastBallot] = value;
  return lastIndex === last.index && lastBallot === last.term ? { term: ballot, command } : undefined;
}
