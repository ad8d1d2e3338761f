import { writeWhole } from '@lockstep/files';
import { toJson } from '@lockstep/runs';
import { basename, dirname, join, relative } from 'node:path';
import type { Failure } from '@lockstep/test-harness/trace';
import { renderRunPage, viewOfFailure } from '@lockstep/viewer';
import type { PageLocalizer } from '../report/language.ts';

/** The file name of the class report in a results folder. */
export const REPORT = 'report.html';

/** The subfolder for failure files. */
export const FAILURES = 'failures';

/** Writes a failure file and its HTML page. */
export async function writeFailure(
  folder: string,
  path: string,
  failure: Failure,
  localizer?: PageLocalizer,
  reportName = REPORT,
): Promise<void> {
  writeWhole(join(folder, path), toJson(failure), { isPrivate: true });
  const report = relative(dirname(path), reportName);
  const file = basename(path);
  const commands = [{ name: 'Replay it', command: `npx lockstep replay ${file} --impl FOLDER` }];
  const links = [
    { text: 'Back to the report', href: report },
    { text: 'The failure file', href: encodeURI(file) },
  ];
  const view = { ...viewOfFailure(failure, commands), links };
  const page = await renderRunPage(localizer?.localizeRun(view) ?? view);
  writeWhole(join(folder, pageOf(path)), page, { isPrivate: true });
}

/** The path of a failure file's HTML page. */
export function pageOf(path: string): string {
  return path.replace(/\.json$/, '.html');
}
