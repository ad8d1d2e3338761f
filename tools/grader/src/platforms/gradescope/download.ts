import { hold } from '../../formats/holds.ts';
import { METADATA, readAutograder, readGradescope } from './metadata.ts';
import type { PlatformDownload } from '../platform.ts';

/** Gradescope exports numbered folders, and a file that describes them. */
export const download: PlatformDownload = {
  names: [
    // A folder such as `submission_12345`. Its students are listed in `submission_metadata.yml`.
    [/^submission_(?<id>\d+)$/],
  ],
  submissionIdIn: ({ id }) => id,
  metadata: { file: METADATA, read: readGradescope, readBeside: readAutograder },
  unknownExtensions: hold(
    'unknown-extensions',
    "The work is late, and Gradescope's download has no extensions.",
  ),
};
