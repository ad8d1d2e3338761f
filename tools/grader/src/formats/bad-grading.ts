/** A mistake in the teacher's configuration or lists. The message is meant for the teacher. */
export class BadGrading extends Error {
  override readonly name = 'BadGrading';
}
