import type { BuildOptions, Plugin } from 'esbuild';
import { resolve } from 'node:path';

/*
 * esbuild reads a `*` in an entry point, an import or an alias as a wildcard, and has no way to escape it. Only a
 * plugin can supply such a path.
 */

/** Resolves imports that have a `*` in their path as the names of single files. */
export const literalImports: Plugin = {
  name: 'literal-imports',
  setup: (build) =>
    build.onResolve({ filter: /\*/ }, ({ path, resolveDir }) => ({ path: resolve(resolveDir, path) })),
};

/** Returns the esbuild options that make `path` the entry point, and map package names to files. */
export function entryFile(
  path: string,
  alias: Readonly<Record<string, string>> = {},
): Pick<BuildOptions, 'entryPoints' | 'alias' | 'plugins'> {
  if (![path, ...Object.values(alias)].some((one) => one.includes('*')))
    return { entryPoints: [path], alias };
  const files = new Map(Object.entries(alias));
  const plugin: Plugin = {
    name: 'entry-file',
    setup: (build) =>
      build.onResolve({ filter: /^[^.]/ }, ({ path: name, kind }) => {
        const file = kind === 'entry-point' ? path : files.get(name);
        return file === undefined ? undefined : { path: resolve(file) };
      }),
  };
  return { entryPoints: ['entry'], plugins: [plugin] };
}
