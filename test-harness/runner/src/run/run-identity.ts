import { basename } from 'node:path';
import { bundleOf } from '../bundle/program-cache.ts';
import type { LabInfo } from '../lab-info.ts';
import { BUILD_PROGRAM, labProgram } from '../bundle/programs.ts';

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
  return [...hashes, ...(lab.dialect === undefined ? [] : [lab.dialect.compiler])].join(' ');
}

function contentHash(path: string): string {
  return basename(path, '.cjs').split('-').at(-1) ?? '';
}
