import type { BuildOptions } from 'esbuild';
import { resolve } from 'node:path';

/**
 * Returns the esbuild options that make this file the entry point. esbuild reads a `*` in an entry point as a wildcard
 * and has no way to escape it, so a plugin supplies such a path.
 */
export function entryFile(path: string): Pick<BuildOptions, 'entryPoints' | 'plugins'> {
  if (!path.includes('*')) return { entryPoints: [path] };
  return {
    entryPoints: ['entry'],
    plugins: [
      {
        name: 'entry-file',
        setup: (build) =>
          build.onResolve({ filter: /^entry$/ }, ({ kind }) =>
            kind === 'entry-point' ? { path: resolve(path) } : undefined,
          ),
      },
    ],
  };
}
