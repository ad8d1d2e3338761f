import type { PlatformDownload } from '../platform.ts';

/** Canvas exports the files of the last attempt. */
export const download: PlatformDownload = {
  names: [
    // `LATE_anon_aB3xY_67890_raft.zip`, from an anonymous assignment.
    [
      /^(?:(?<late>LATE)_)?anon_(?<id>[A-Za-z0-9]+)_\d+_(?<file>.+)$/s,
      /^(?:(?<late>LATE)_)?anon_(?<id>[A-Za-z0-9]+)_(?<file>(?:(?<text>text)|(?<link>link))\.html)$/s,
    ],
    // `doejane_LATE_12345_67890_raft.zip`: name, late mark, student id, file id, file name. A name without letters
    // becomes empty. Typed text has no file id.
    [
      /^(?<person>.*?)_(?:(?<late>LATE)_)?(?<id>\d+)_(?<upload>\d+)_(?<file>.+)$/s,
      /^(?<person>.*?)_(?:(?<late>LATE)_)?(?<id>\d+)_(?<file>(?:(?<text>text)|(?<link>link))\.html)$/s,
    ],
  ],
  submissionIdIn: ({ upload }) => upload,
  hasAmbiguousNames: true,
  marksLateWithoutTimes: true,
  namesUploader: true,
};
