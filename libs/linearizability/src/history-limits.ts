import { msg, type Text } from '@lockstep/sentences';

/** The limits on a history's file. They keep reading within Node's default memory and stack. */
export const HISTORY_LIMITS = {
  /** The length of the whole file. */
  characters: 1_000_000_000,
  /** The number of operations, including the failed ones. */
  operations: 10_000_000,
  /** The length of one operation. */
  operationCharacters: 16_000_000,
  /** How many lists and objects a value may have inside each other. */
  depth: 100,
} as const;

/** Words a refusal. `excess` says what the file has too much of. */
export function limitMessage(excess: Text): Text {
  return msg`${excess}, the limit for a history`;
}
