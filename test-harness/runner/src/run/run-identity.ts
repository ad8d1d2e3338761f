import { readdirSync, readFileSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { bundleOf } from '../bundle/program-cache.ts';
import type { LabInfo } from '../lab-info.ts';
import { BUILD_PROGRAM, labProgram } from '../bundle/programs.ts';
import type { Dialect } from '../language.ts';
import { REPO_ROOT } from '../repo.ts';
import { digestSources } from '../submission/sources.ts';

/**
 * Identifies everything that decides a run's result apart from the implementation, the test and the seed. It hashes
 * the build and run programs, which contain the simulator, the judges and the suites. The same sources always give
 * the same identity.
 *
 * @param suites the absolute paths of extra suite files.
 */
export async function runIdentity(
  lab: Pick<LabInfo, 'id' | 'folder' | 'dialect'>,
  suites: readonly string[],
): Promise<string> {
  const programs = [labProgram(lab.id, lab.folder, suites, lab.dialect?.id), BUILD_PROGRAM];
  const bundles = await Promise.all(programs.map((program) => bundleOf(program)));
  // A bundle's name ends with its content hash.
  const hashes = bundles.map((path) => contentHash(path));
  return [...hashes, ...(lab.dialect === undefined ? [] : identityOf(lab.dialect))].join(' ');
}

const ofLanguages = new Map<string, string>();

/** A program in another language also contains that language's `guest` and `glue`, and is put together by its `src`. */
function identityOf({ id, edition, compiler }: Dialect): string[] {
  const read = (part: string): [string, string][] => {
    const folder = join(REPO_ROOT, 'tools', id, part);
    return readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.ts') || path.endsWith(`.${id}`))
      .map((path) => [path.replaceAll(sep, '/'), readFileSync(join(folder, path), 'utf8')]);
  };
  const digest = ofLanguages.getOrInsertComputed(id, () =>
    digestSources(['guest', 'glue', 'src'].flatMap(read)).slice(0, 16),
  );
  return [digest, edition, compiler];
}

function contentHash(path: string): string {
  return basename(path, '.cjs').split('-').at(-1) ?? '';
}
