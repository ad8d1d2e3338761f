/* The results of 2.0.0 don't record which files a listed time was for. The first regrade compares the code instead. */
import type { LabResult, SubmissionResult } from '../formats/results.ts';
import { hasCode } from '../settle/download-doubts.ts';
import { workOf } from '../settle/situation.ts';

/** If such a row has other code than today's, gives it a record without files. So today's files count as newer. */
export function withUploadRecord(earlier: SubmissionResult, labs: LabResult[]): SubmissionResult {
  const { listedUpload, handedInAt } = earlier;
  if (listedUpload !== undefined || handedInAt === undefined || !hasCode(earlier)) return earlier;
  const hasSameCode = workOf({ ...earlier, labs }) === workOf(earlier);
  return hasSameCode ? earlier : { ...earlier, listedUpload: { files: [], at: handedInAt } };
}
