import { GradingError, NothingToGrade } from '@lockstep/grader';
import { UsageError } from '../terminal/exit.ts';

/** Turns the grader's errors that the user can fix into usage errors. */
export async function withUsageErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof NothingToGrade || error instanceof GradingError) throw new UsageError(error.text);
    throw error;
  }
}
