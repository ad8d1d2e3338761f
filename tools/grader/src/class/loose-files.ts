import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { earlierName, withLowerExtension } from './renamed-files.ts';

/** A file that lies in the class's folder by itself, without a platform's name. */
export interface LooseFile {
  /** The beginning of the names of all files of this student. */
  readonly owner: string;
  /** The name that it has for the others. */
  readonly file: string;
}

const CODE = /(?<!\.d|\.test|\.config)\.m?ts$/i;
/** The characters between a student's part of a name and the file's. */
const BETWEEN = /^[-_. ]+/;

/**
 * The students of the single source files in a class's folder, by their names: `2100012345_Jane_raft.ts`, and whatever
 * begins in the same way.
 *
 * @param entries the entry files of the labs.
 */
export function looseFiles(
  folder: string,
  names: readonly string[],
  entries: ReadonlySet<string>,
): ReadonlyMap<string, LooseFile> {
  const found = new Map<string, LooseFile>();
  const code = names.filter((name) => CODE.test(name) && !isSuite(join(folder, name)));
  for (const name of code) {
    const plain = earlierName(name) ?? name;
    const file = [...entries].find((entry) => plain.toLowerCase().endsWith(entry.toLowerCase()));
    const before = plain.slice(0, plain.length - (file?.length ?? 0));
    const owner = before.replace(/[-_. ]+$/, '');
    if (file !== undefined && owner !== '' && owner !== before) found.set(name, { owner, file });
  }
  const owners = [...found.values()].map(({ owner }) => owner).sort((a, b) => b.length - a.length);
  const [only, ...others] = entries;
  for (const name of names) {
    if (found.has(name) || !/\.(m?ts|json)$/i.test(name)) continue;
    const owner = owners.find((one) => name.startsWith(one) && BETWEEN.test(name.slice(one.length)));
    if (owner !== undefined)
      found.set(name, { owner, file: withLowerExtension(name.slice(owner.length).replace(BETWEEN, '')) });
    else if (code.includes(name))
      found.set(name, {
        owner: name.replace(CODE, ''),
        file: only !== undefined && others.length === 0 ? only : name,
      });
  }
  return found;
}

/** Hidden tests of the teacher's may lie beside the submissions. */
function isSuite(path: string): boolean {
  return /\bdefinePart\b/.test(readFileSync(path, 'utf8'));
}
