import { lab } from '@lockstep/nx-plugin/generators/lab/lab';
import { createTree } from '@nx/devkit/testing';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { ROOT } from '../files.ts';

const STYLE = '.oxfmtrc.json';

/** Keeps what today's generator adds to each file, for the test that compiles and runs the labs of all releases. */
export async function freezeGeneratedLab(version: string): Promise<void> {
  // The tree starts without our sources, so each file has only what the generator adds to it.
  const tree = createTree();
  tree.write(STYLE, readFileSync(join(ROOT, STYLE)));
  const settings = new Set(tree.listChanges().map(({ path }) => path));
  await lab(tree, { name: `counter-v${version.replaceAll('.', '')}` });
  const added = tree
    .listChanges()
    .filter(({ path }) => !settings.has(path))
    .map(({ path, content }) => [path, String(content)]);
  const folder = join(ROOT, 'tools/nx-plugin/test/fixtures/released', version);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'lab.json.br'), brotliCompressSync(JSON.stringify(Object.fromEntries(added))));
}
