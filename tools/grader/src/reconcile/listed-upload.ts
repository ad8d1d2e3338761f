/*
 * A list's time is a claim about the upload that the list saw. Most platforms give each upload an id. Moodle doesn't,
 * and the entries of its zip have the time of the download. So a row records the files that its time was listed for.
 */
import { digest } from '../formats/digest.ts';
import type { SubmissionResult } from '../formats/results.ts';
import type { Submission } from '../formats/submission.ts';
import { contentsOf } from '../read/download/file-digests.ts';

type ListedUpload = NonNullable<SubmissionResult['listedUpload']>;

/** What today's lists say about an upload. */
export type ListedUploadTimes = Pick<ListedUpload, 'at' | 'extendedTo'>;

/** Returns the record for an upload whose time is listed today. */
export function recordUpload(
  listed: ListedUploadTimes,
  { upload }: Submission,
  earlier: SubmissionResult | undefined,
): ListedUpload | undefined {
  const before = earlier?.listedUpload;
  // A correction is as late as the upload that it corrects.
  if (upload === undefined) return before && { ...withoutTime(before, listed), ...listed };

  const wasAwaited = earlier?.holds?.some(({ reason }) => reason === 'outdated-download') === true;
  if (wasAwaited || before?.at !== listed.at) return { ...upload, ...listed };

  const { files, download } = before;
  // Renaming or deleting a file adds no work, and only the teacher changes a download once it's unpacked.
  const added = upload.files.filter((file) => !files.includes(file));
  if (added.length === 0 || (download !== undefined && download === upload.download))
    return { ...upload, files: [...files, ...added].sort(), ...listed };
  return { files, ...(download && { download }), ...listed, newer: digest(added).slice(0, 12) };
}

/** A new time is for the newer files, if there were any. */
function withoutTime(
  { at, files, download, newer }: ListedUpload,
  listed: ListedUploadTimes,
): Omit<ListedUpload, 'at'> {
  return { files, ...(download && { download }), ...(newer && at === listed.at && { newer }) };
}

/** Returns what an earlier list said about these very files, if anything. */
export function listedBefore(
  { upload, handin, isNamedAlone }: Submission,
  { listedUpload: before }: SubmissionResult,
): ListedUploadTimes | undefined {
  if (before === undefined) return undefined;
  const isCorrection = upload === undefined && isNamedAlone === true;
  const files = upload?.files ?? contentsOf(handin);
  const isSame = isCorrection ? before.newer === undefined : files.every((one) => before.files.includes(one));
  return isSame ? { at: before.at, ...(before.extendedTo && { extendedTo: before.extendedTo }) } : undefined;
}
