import { wrap } from '@lockstep/test-harness/trace';
import type { Io } from './io.ts';

/** Breaks a message between words for a reader's screen. In a pipe it stays one line, which a script may search. */
export function fitted(io: Io, message: string): string {
  const hasWidth = io.isTerminal === true || io.hasAskedForColumns === true;
  return hasWidth ? wrap(message, io.columns).join('\n') : message;
}
