import { HARNESS_FOLDER, type Types } from '@lockstep/site/formats';
import { REPO_ROOT, type LabInfo } from '@lockstep/test-harness/runner';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/** The folders of the packages that a lab's `test` module can reach, apart from the API and other labs. */
const FOLDERS: Readonly<Record<string, string>> = {
  sentences: 'libs/sentences',
  linearizability: 'libs/linearizability',
  'guest-machine': 'libs/guest-machine',
  'test-harness': 'test-harness',
  simulator: 'test-harness/simulator',
};

/** Returns the sources behind the labs' `test` modules, from which the editor gets the types of a student's tests. */
export function testTypes(labs: readonly LabInfo[]): Types {
  const paths: Record<string, string[]> = {};
  const resolve = (specifier: string, importer: string): string | undefined => {
    if (specifier.startsWith('.')) return posix.join(posix.dirname(importer), specifier);
    const [, name = '', subpath = ''] = /^@lockstep\/([^/]+)(.*)/.exec(specifier) ?? [];
    const folder = name.startsWith('lab-') ? `labs/${name.slice('lab-'.length)}` : FOLDERS[name];
    const manifest = folder === undefined ? undefined : textOf(`${folder}/package.json`);
    const { exports = {} } = JSON.parse(manifest ?? '{}') as { exports?: Record<string, unknown> };
    const target = exports[`.${subpath}`];
    if (folder === undefined || typeof target !== 'string') return undefined;
    paths[specifier] = [posix.join('/', HARNESS_FOLDER, folder, target)];
    return posix.join(folder, target);
  };
  const files: Record<string, string> = {};
  const wanted = new Set(labs.map(({ id }) => resolve(`@lockstep/lab-${id}/test`, '')));
  for (const path of wanted) {
    const text = path === undefined ? undefined : textOf(path);
    if (path === undefined || text === undefined) continue;
    files[`${HARNESS_FOLDER}/${path}`] = text;
    for (const [, specifier = ''] of text.matchAll(/\bfrom '([^']+)';/g))
      wanted.add(resolve(specifier, path));
  }
  return { options: { paths }, files };
}

function textOf(path: string): string | undefined {
  return existsSync(join(REPO_ROOT, path)) ? readFileSync(join(REPO_ROOT, path), 'utf8') : undefined;
}
