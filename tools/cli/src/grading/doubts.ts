import type { Text } from '@lockstep/sentences';
import { UsageErrors } from '../terminal/exit.ts';

/** Stops the command if there is any doubt about the whole class. It names all of them, to be settled in one go. */
export function refuseDoubts(doubts: readonly Text[]): void {
  if (doubts.length > 0) throw new UsageErrors(doubts);
}
