import { lab } from '@lockstep/nx-plugin/generators/lab/lab';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { FsTree } from 'nx/src/generators/tree';
import { ROOT } from '../files.ts';

/** Keeps what today's generator adds to each file, for the test that compiles and runs the labs of all releases. */
export async function freezeGeneratedLab(version: string): Promise<void> {
  const [before, after] = [new FsTree(ROOT, false), new FsTree(ROOT, false)];
  await lab(after, { name: `counter-v${version.replaceAll('.', '')}` });
  const added = after
    .listChanges()
    .map(({ path, content }) => [path, String(content).slice(before.read(path, 'utf8')?.length)]);
  const folder = join(ROOT, 'tools/nx-plugin/test/fixtures/released', version);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'lab.json.br'), brotliCompressSync(JSON.stringify(Object.fromEntries(added))));
}
