/* `--out` can name a folder that has other uses, so we recognize our files there by their contents. */
import { checkOutput, checkOutputFolder, hasMark, isTemporaryName, type OutputRules } from '@lockstep/files';
import { isRunPage } from '@lockstep/viewer';
import { existsSync, lstatSync, readdirSync, rmdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isStoredCode } from '../../similarity/stored-code.ts';
import { pageOf, REPORT } from './failure-pages.ts';

const RECORDS = ['results.json', 'times.json', 'exports.json'];
/** The subfolders in which a grading replaces or deletes files. */
const FOLDERS = ['code', 'failures', 'runs', 'unfinished'];

const VERSIONED = /^\{\s*"version":\s*"lockstep-/;
const FAILURE = /^\{\s*"version":\s*"lockstep-failure\//;
const STORED_RUN = /^\s*\{"key":"[0-9a-f]{8}/;
const REPORT_PAGE = /^<!doctype html>\n<html.*content="default-src 'none'; style-src 'unsafe-inline'/;

/** Throws `RefusedOutput` if a grading into this folder would replace an input, or somebody else's files. */
export function checkResultsFolder(folder: string, rules: Omit<OutputRules, 'isOurs'>): void {
  checkOutputFolder(folder, { isOurs: () => true });
  const hasResults = RECORDS.some((name) => hasMark(join(folder, name), VERSIONED));
  for (const name of [...RECORDS, REPORT])
    checkOutput(join(folder, name), { ...rules, isOurs: (path) => hasResults || isOwnFile(path) });
  for (const name of FOLDERS)
    checkOutputFolder(join(folder, name), {
      ...rules,
      isOurs: (path) => hasResults || isLeftByGrading(path),
    });
}

function isOwnFile(path: string): boolean {
  const isMarked = [VERSIONED, STORED_RUN, REPORT_PAGE].some((mark) => hasMark(path, mark));
  return isMarked || isStoredCode(path) || isRunPage(path);
}

/** A first grading that was killed leaves some of its subfolders, and no results. */
function isLeftByGrading(folder: string): boolean {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory() && !isTemporaryName(entry.name))
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => statSync(path).size > 0);
  return files.length === 0 || files.some(isOwnFile);
}

/** Deletes the failure files below a folder, and their pages. A folder stays only if it has other files. */
export function removeFailures(folder: string): void {
  if (!existsSync(folder)) return;
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) removeFailures(path);
    else if (isTemporaryName(entry.name) || isRunPage(path)) rmSync(path);
    else if (hasMark(path, FAILURE)) for (const file of [pageOf(path), path]) rmSync(file, { force: true });
  }
  if (readdirSync(folder).length === 0 && !lstatSync(folder).isSymbolicLink()) rmdirSync(folder);
}
