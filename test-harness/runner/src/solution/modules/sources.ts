import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { noticeIn, type Notice } from '../../bundle/notices.ts';
import { dependencyFolder, REPO_ROOT } from '../../repo.ts';
import { MODULES_FOLDER } from './names.ts';

/** This folder. A bundled program has no location of its own, so the path starts at the root. */
export const OWN_FOLDER = join(REPO_ROOT, 'test-harness/runner/src/solution/modules');

let sources: Readonly<Record<string, string>> | undefined;

/** Returns the files of all importable modules, by their paths in a bundle. */
export function moduleSources(): Readonly<Record<string, string>> {
  return (sources ??= Object.fromEntries([
    ...filesIn(join(OWN_FOLDER, 'node'), '.ts').map(([name, text]) => [
      `${MODULES_FOLDER}/node/${name}`,
      text,
    ]),
    ...pQueueFiles('.js').map(([name, text]) => [
      `${MODULES_FOLDER}/p-queue/${name}`,
      withoutUnusedGlobals(text),
    ]),
  ]));
}

/** Returns the notices that must go with a copy of {@link moduleSources}. */
export function moduleNotices(): Notice[] {
  return [noticeIn(dependencyFolder('p-queue'))];
}

/** Reads the names and texts of p-queue's code or declarations. */
export function pQueueFiles(ending: '.js' | '.d.ts'): [name: string, text: string][] {
  return filesIn(join(dependencyFolder('p-queue'), 'dist'), ending);
}

function filesIn(folder: string, ending: string): [name: string, text: string][] {
  const names = readdirSync(folder).filter((name) => name.endsWith(ending));
  return names.sort().map((name) => [name, readFileSync(join(folder, name), 'utf8')]);
}

/**
 * Lockstep searches a bundle's text for the globals that it uses. p-queue looks for Node's `process`, which would make
 * each boot build a global object, and its doc comments have examples that print.
 */
function withoutUnusedGlobals(text: string): string {
  return text.replace(/^ *\/\*\*.*?\*\/\n/gms, '').replaceAll('globalThis.process', 'undefined');
}
