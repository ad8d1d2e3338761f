import { MessageError } from '@lockstep/sentences';

/** A mistake in the teacher's configuration or lists. The message is meant for the teacher. */
export class GradingError extends MessageError {
  override readonly name = 'GradingError';
}
