/* The results of 2.0.0 don't record which files a listed time was for. The first regrade compares the code instead. */
import type { LabResult, SubmissionResult } from '../formats/results.ts';
import { hasCode } from '../settle/download-doubts.ts';
import { workOf } from '../settle/situation.ts';

/** Gives such a row a record without files if it has other code than today's labs. Then today's files count as newer. */
export function withUploadRecord(earlier: SubmissionResult, labs: LabResult[]): SubmissionResult {
  const { listedUpload, handedInAt } = earlier;
  if (listedUpload !== undefined || handedInAt === undefined || !hasCode(earlier)) return earlier;
  const hasSameCode = workOf({ ...earlier, labs }) === workOf(earlier);
  return hasSameCode ? earlier : { ...earlier, listedUpload: { files: [], at: handedInAt } };
}
