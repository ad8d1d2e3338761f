import { visibleText } from '@lockstep/test-harness/text';

/** The exit statuses of every command. */
export const EXIT = {
  /** Passed, or the class was graded. */
  ok: 0,
  /** A test failed, or `--expect` differs. */
  failed: 1,
  /** Bad usage, or a bad submission. */
  usage: 2,
  /** Our own fault, or some submission could not be graded. */
  fault: 3,
  /** The outcome is unknown. */
  unknown: 4,
  /** Interrupted; what was there has been written. */
  interrupted: 130,
} as const;

const MEANINGS: readonly (readonly [status: number, meaning: string])[] = [
  [EXIT.ok, 'passed, or the class was graded'],
  [EXIT.failed, 'a test failed, or --expect differs'],
  [EXIT.usage, 'bad usage, or a bad submission'],
  [EXIT.fault, 'our own fault, or some submission could not be graded'],
  [EXIT.unknown, 'the outcome is unknown'],
  [EXIT.interrupted, 'interrupted'],
];

/** How every `--help` explains the statuses. */
export function exitHelp(say: (text: string) => string): string {
  const lines = MEANINGS.map(([status, meaning]) => `  ${String(status).padEnd(3)}  ${say(meaning)}`);
  return ['', say('Exit status:'), ...lines].join('\n');
}

/**
 * An error that the person at the keyboard can put right: its message is one sentence, safe to show, though it may
 * quote other people's code or files. Ends with status 2.
 */
export class UsageError extends Error {
  override readonly name = 'UsageError';

  constructor(message: string) {
    super(visibleText(message));
  }
}

/** Code that cannot be built, while the command itself is right. */
export class BrokenWork extends UsageError {}
