/* The first oral checks kept their answers only in the teacher's copy, which a new check would overwrite. */
import { REPORT } from '@lockstep/grader/publish/folder/failure-pages';
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';

/** Moves such a copy aside, and returns its new path. */
export function keepEarlierReport(folder: string): string | undefined {
  const [report, aside] = [join(folder, REPORT), join(folder, `earlier-${REPORT}`)];
  if (!existsSync(report) || existsSync(join(folder, 'answers'))) return undefined;
  renameSync(report, aside);
  return aside;
}
