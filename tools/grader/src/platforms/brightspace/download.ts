import type { PlatformDownload } from '../platform.ts';

/** Brightspace exports each attempt, with its time. */
export const download: PlatformDownload = {
  names: [
    // `12345-678 - Jane Doe - Oct 1, 2026 1011 PM`, a folder, or the same followed by ` - raft.ts`. The numbers are
    // Brightspace's internal ids of the student and the assignment. Each site chooses how it writes names and dates.
    [
      new RegExp(
        String.raw`^(?<id>\d+-\d+) - (?<person>.+?) ?- ` +
          String.raw`(?<attempt>(?:[^-]*\d{4}|\d{4}-\d\d-\d\d),? \d{1,2}[:_.]?\d\d(?:\s?[ap]\.?m\.?)?)` +
          String.raw`(?: - (?<file>.+)|\.zip)?$`,
        'is',
      ),
    ],
  ],
  hasStudentFolders: true,
  hasUnlistedIds: true,
  // The name of the member who handed in follows the group's name.
  groupIn: (person) => person.replace(/ - .*/, ''),
  renamed(exportName, { id, name }, to) {
    // The rest of the name has the time of the attempt.
    const rest = exportName.slice(`${id} - ${name}`.length).replace(/\/$/, '');
    return `${id} - ${to}${rest}`;
  },
};
