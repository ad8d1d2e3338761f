/* The bundler reads any file that a test imports, so the sandbox alone can't keep that file from the test. */
import type { Plugin } from 'esbuild';
import { realpathSync } from 'node:fs';
import { sep } from 'node:path';
import { ownModule } from '../repo.ts';
import { isBelow, optionsFor } from './program-cache.ts';

/**
 * Lists the files outside `folder` that these tests import, directly or through a link. Lockstep's modules and
 * installed packages don't count. None of the listed files is read.
 *
 * @param tests absolute paths.
 */
export async function importsOutside(folder: string, tests: readonly string[]): Promise<string[]> {
  const { build } = await import('esbuild');
  const root = realpathSync(folder);
  const outside = new Set<string>();
  const fence: Plugin = {
    name: 'fence',
    setup(bundler) {
      bundler.onResolve({ filter: /^@lockstep\// }, ({ path }) =>
        ownModule(path) === undefined ? undefined : { external: true },
      );
      bundler.onLoad({ filter: /./, namespace: 'file' }, ({ path }) => {
        const real = realpathSync(path);
        if (isBelow(root, real) || real.split(sep).includes('node_modules')) return undefined;
        outside.add(real);
        return { contents: '', loader: 'empty' };
      });
    },
  };
  const source = tests.map((path) => `import ${JSON.stringify(path)};`).join('\n');
  const { plugins = [], ...options } = optionsFor({ name: 'own-tests', source });
  // The real build reports any other error.
  await build({ ...options, plugins: [fence, ...plugins] }).catch(() => undefined);
  return [...outside].sort();
}
