import { closeToOthers } from '@lockstep/files';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** What `grade` and `results` write into a results folder, apart from its lock and its secret. */
const ENTRIES = new Set([
  'answers',
  'code',
  'earlier',
  'export-digests',
  'exports.json',
  'failures',
  'oral',
  'replacements',
  'report.html',
  'results.json',
  'runs',
  'times.json',
  'unfinished',
]);

/**
 * Keeps other accounts out of existing results, which a copy or a clone may have opened. `--out` can name a folder
 * that has other uses, so the folder itself is closed only if it holds nothing else.
 */
export function makeResultsPrivate(folder: string): void {
  const names = readdirSync(folder).filter((name) => !name.startsWith('.lock'));
  const own = names.filter((name) => ENTRIES.has(name));
  for (const name of own) closeToOthers(join(folder, name));
  if (own.length === names.length) closeToOthers(folder);
}
