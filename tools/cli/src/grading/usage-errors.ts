import { BadGrading, NothingToGrade } from '@lockstep/grader';
import { UsageError } from '../terminal/exit.ts';

/** Turns the grader's errors that the user can fix into usage errors. */
export async function withUsageErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof NothingToGrade || error instanceof BadGrading) throw new UsageError(error.message);
    throw error;
  }
}
