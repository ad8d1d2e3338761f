import { writeWhole } from '@lockstep/files';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

/**
 * True if the user has allowed the tests in an unpacked folder, which run outside a submission's compartment. The
 * folder is named after its content, so one `--trust` lasts.
 */
export function isTrusted(folder: string, trust: boolean | undefined): boolean {
  const mark = resolve(folder, '.trusted');
  if (trust === true) writeWhole(mark, '');
  return existsSync(mark);
}
