import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { REPO_ROOT } from '../repo.ts';

/** True for an unchanged file of a lab's starter. Comments don't count, because `lockstep new` translates them. */
export function isStarterFile(path: string, text: string): boolean {
  const labs = join(REPO_ROOT, 'labs');
  const starters = readdirSync(labs).map((id) => join(labs, id, 'starter', posix.basename(path)));
  return starters.some((file) => existsSync(file) && codeOf(readFileSync(file, 'utf8')) === codeOf(text));
}

function codeOf(text: string): string {
  // An unclosed comment runs to the end, so that the search stays linear.
  return text.replace(/\/\*[^]*?(?:\*\/|$)|\/\/.*|\s/g, '');
}
