import { MessageError, type Text } from '@lockstep/sentences';

/** A mistake in the teacher's configuration or lists. The message is meant for the teacher. */
export class GradingError extends MessageError {
  override readonly name = 'GradingError';
  /** The keys or values in `grading.yaml` that are at fault. The message gets the line of the first. */
  readonly culprits: readonly string[];

  constructor(text: Text, culprits: readonly string[] = []) {
    super(text);
    this.culprits = culprits;
  }
}
