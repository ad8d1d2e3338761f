import { joinTexts, mapText, MessageError, type Text } from '@lockstep/sentences';
import { visibleText } from '@lockstep/test-harness/text';

/** The exit statuses of every command. */
export const EXIT = {
  /** The tests passed, or the class was graded. */
  ok: 0,
  /** A test failed, or a score differs from `--expect`. */
  failed: 1,
  /** The command line or the submission is invalid, or an output can't be written. */
  usage: 2,
  /** An internal error, or a submission that couldn't be graded. */
  fault: 3,
  /** The outcome is unknown. */
  unknown: 4,
  /** The user interrupted the command. Results up to that point were saved. */
  interrupted: 130,
} as const;

/**
 * An error that the user can fix; the command exits with 2. Control characters in the message are made visible,
 * because it may quote other people's code or files.
 */
export class UsageError extends MessageError {
  override readonly name = 'UsageError';

  /** @param makeVisible lets a text of several lines, such as a compiler's, keep its line breaks. */
  constructor(text: Text, makeVisible = visibleText) {
    super(mapText(text, makeVisible));
  }
}

/** A usage error with several messages. Each is translated and printed on a line of its own. */
export class UsageErrors extends UsageError {
  readonly lines: readonly Text[];

  constructor(lines: readonly Text[]) {
    super(joinTexts(lines, '\n'));
    this.lines = lines.map((line) => mapText(line, visibleText));
  }
}

/** The command line is valid, but the code doesn't build. */
export class BrokenWork extends UsageError {}
