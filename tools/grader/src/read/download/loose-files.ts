import { readStart } from '@lockstep/files';
import { INGEST_LIMITS } from '@lockstep/test-harness/load';
import { isOtherSource, LANGUAGE_FILES } from '@lockstep/test-harness/runner';
import { join } from 'node:path';
import { earlierName, withLowerExtension } from './renamed-files.ts';

/** A single file in the class folder whose name doesn't come from a platform. */
export interface LooseFile {
  /** The prefix that all of this student's files share. */
  readonly owner: string;
  /** The name under which the student's other files import it. */
  readonly file: string;
}

const CODE = /(?<!\.d|\.test|\.config|_test)\.(?:m?ts|go)$/i;
/** The separator between the student's prefix and the file name. */
const BETWEEN = /^[-_. ]+/;

/**
 * Groups the single source files in a class folder by student. `2100012345_Jane_raft.ts` belongs with every file that
 * has the same prefix.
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
    const file = [...entries, ...LANGUAGE_FILES.entries].find((entry) =>
      plain.toLowerCase().endsWith(entry.toLowerCase()),
    );
    const before = plain.slice(0, plain.length - (file?.length ?? 0));
    const owner = before.replace(/[-_. ]+$/, '');
    if (file !== undefined && owner !== '' && owner !== before) found.set(name, { owner, file });
  }
  const owners = [...found.values()].map(({ owner }) => owner).sort((a, b) => b.length - a.length);
  const [only, ...others] = entries;
  for (const name of names) {
    if (found.has(name) || !/\.(m?ts|json|go|mod)$/i.test(name)) continue;
    const owner = owners.find((one) => name.startsWith(one) && BETWEEN.test(name.slice(one.length)));
    if (owner !== undefined)
      found.set(name, { owner, file: withLowerExtension(name.slice(owner.length).replace(BETWEEN, '')) });
    else if (code.includes(name))
      found.set(name, {
        owner: name.replace(CODE, ''),
        file:
          only !== undefined && others.length === 0 && !isOtherSource(name.toLowerCase())
            ? only
            : withLowerExtension(name),
      });
  }
  return found;
}

/** The teacher may keep hidden tests next to the submissions. */
function isSuite(path: string): boolean {
  return /\bdefinePart\b/.test(readStart(path, INGEST_LIMITS.fileBytes).toString());
}
