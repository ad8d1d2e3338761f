import { digestSources } from '@lockstep/test-harness/load';
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/**
 * Hashes suite files with the files that they import. Packages are left out, because a suite gets those from Lockstep.
 * So the hash changes when a teacher edits a suite, but not with an upgrade or when its folder moves.
 */
export async function digestSuites(files: readonly string[]): Promise<string> {
  const digests: string[] = [];
  for (const file of files) {
    const { build } = await import('esbuild');
    const folder = dirname(file);
    const { metafile } = await build({
      entryPoints: [file],
      absWorkingDir: folder,
      bundle: true,
      packages: 'external',
      platform: 'node',
      tsconfigRaw: {},
      write: false,
      metafile: true,
      logLevel: 'silent',
    });
    const paths = Object.keys(metafile.inputs);
    digests.push(digestSources(paths.map((path) => [path, readFileSync(resolve(folder, path), 'utf8')])));
  }
  return digests.join(' ');
}
