import type { PlatformDownload } from '../platform.ts';

/** Moodle exports files or folders. Only its worksheet has their times. */
export const download: PlatformDownload = {
  names: [
    // `Jane Doe_12345_assignsubmission_file_raft.zip`, or a folder whose name ends in `file` or `file_`. Moodle
    // replaces underscores in a person's name with spaces. The default group has no id.
    [
      /^(?<person>[^_]*)(?:_(?<id>\d+))?_assignsubmission_(?:(?<text>onlinetext)|[a-z0-9]+)(?:_(?<file>.*))?$/s,
    ],
  ],
  changedNames: [
    // Some unzip programs replace the spaces in Moodle's names with underscores.
    [/^(?<person>.*?)_(?<id>\d+)_assignsubmission_(?:(?<text>onlinetext)|[a-z0-9]+)(?:_(?<file>.*))?$/s],
  ],
  submissionIdIn: ({ id }) => id,
  hasStudentFolders: true,
  reusesNames: true,
  numbersGroups: true,
};
