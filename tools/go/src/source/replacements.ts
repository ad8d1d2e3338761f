import { posix } from 'node:path';
import { filesIn, manifestsOf, type Files } from './solution.ts';

/** A `replace` directive, or a line in a block of them, whose target is a relative path. */
const REPLACE = /^\s*(?:replace\s+)?"?([^\s"/][^\s"]*)"?(?: +v\S+)? *=> *(?:"(\.[^"]*)"|(\.\S*))/gm;

/** Returns each module that a go.mod replaces with a folder, and that folder relative to the go.mod. */
export function replacementsIn(manifest: string): [module: string, folder: string][] {
  return [...manifest.matchAll(REPLACE)].map(([, module = '', quoted, plain = '']) => [
    module,
    (quoted ?? plain).replaceAll('\\', '/'),
  ]);
}

/** Finds an imported package through a `replace` whose folder is in the submission. */
export function replacedPackage(files: Files, path: string): string | undefined {
  const candidates = manifestsOf(files).flatMap(([manifest, text]) =>
    replacementsIn(text)
      .filter(([module]) => `${path}/`.startsWith(`${module}/`))
      .map(([module, folder]) => posix.join(posix.dirname(manifest), folder, path.slice(module.length), '.')),
  );
  return candidates.find((folder) => filesIn(files, folder).length > 0);
}
