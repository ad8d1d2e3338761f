import { checkOutput, hasMark, isStream, placeOf } from '@lockstep/files';
import { lstatSync, rmSync } from 'node:fs';
import { UsageError } from '../../terminal/exit.ts';

/** The files of `--json` and `--junit`. */
export interface ReportFiles {
  readonly json?: string;
  readonly junit?: string;
  readonly force?: true;
}

const JSON_REPORT = /^\{\s*"version":\s*"lockstep-test\//;
/** Other programs write JUnit XML too, so this matches the names that `toJUnit` gives a suite. */
const SUITE_NAME = /\S+ (part \S+ on |in Go"|with other seeds"|earlier steps"|data races")/;
const JUNIT_REPORT = new RegExp(`^<\\?xml .*\n<testsuites>\n(\n</|  <testsuite name="${SUITE_NAME.source})`);

function isReport(path: string): boolean {
  return hasMark(path, JSON_REPORT) || hasMark(path, JUNIT_REPORT);
}

/** Throws if a report would replace an input, the other report, or a file that we didn't write. */
export function checkReportFiles(
  { json, junit, force }: ReportFiles,
  inputs: readonly (string | undefined)[],
): void {
  if (json !== undefined && junit !== undefined && placeOf(json) === placeOf(junit) && !isStream(json))
    throw new UsageError('--json and --junit name the same file. Choose a file for each.');
  for (const file of [json, junit])
    if (file !== undefined) checkOutput(file, { inputs, isOurs: isReport, force });
}

/** Removes the reports of an earlier run. */
export function removeReports({ json, junit }: ReportFiles): void {
  for (const file of [json, junit])
    if (file !== undefined && isReport(file) && lstatSync(file).isFile()) rmSync(file);
}
