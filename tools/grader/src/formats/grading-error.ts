/** A mistake in the teacher's configuration or lists. The message is meant for the teacher. */
export class GradingError extends Error {
  override readonly name = 'GradingError';
}
