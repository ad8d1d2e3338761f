import { resolve } from 'node:path';

let loaded: readonly string[] | undefined;

/** Lists the shared libraries that Node loads from outside the system's folders, as conda's build does. */
export function nodeLibraries(objects: readonly string[] = (loaded ??= loadedObjects())): string[] {
  return objects
    .filter((path) => /^\/(?!(?:usr|lib|lib64)\/).*\.so[.\d]*$/.test(path))
    .map((path) => resolve(path));
}

function loadedObjects(): readonly string[] {
  // A report takes 20 ms, and the official builds don't need one.
  const options = Object.entries(process.config.variables);
  if (!options.some(([name, value]) => name.startsWith('node_shared') && value === true)) return [];
  // Otherwise the report looks up the name of each open socket's peer.
  Object.assign(process.report, { excludeNetwork: true });
  return (process.report.getReport() as { readonly sharedObjects: readonly string[] }).sharedObjects;
}
