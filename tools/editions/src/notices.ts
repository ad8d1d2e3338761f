import { writeWhole } from '@lockstep/files';
import { noticesText, sortedNotices, type Notice } from '@lockstep/test-harness/runner';
import { join } from 'node:path';

/** The file with the licenses of the libraries that are bundled in its folder. */
export const NOTICES = 'THIRD-PARTY-NOTICES.txt';

/** Writes the notices for a folder of the package. Every edition has the folder, and so it has them too. */
export function writeNotices(folder: string, notices: readonly Notice[]): void {
  writeWhole(join(folder, NOTICES), noticesText(sortedNotices(notices)), { isScratch: true });
}
