/* A release's own labs are the largest programs that were written for it. CI compiles them against today's packages. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { filesIn, ROOT } from '../files.ts';

/** Has a compressed file for each release, which maps paths to sources. */
export const RELEASED_LABS = 'tools/checks/test/fixtures/labs';

/** Keeps the labs of a checkout, without their tests and starters. */
export function freezeLabs(version: string, root = ROOT): void {
  const sources = filesIn(join(root, 'labs'))
    .map((file) => relative(root, file).replaceAll(sep, '/'))
    .filter((path) => /^labs\/[^/]+\/(?!test\/|starter\/|bugs\/).*\.ts$/.test(path))
    .map((path) => [path, readFileSync(join(root, path), 'utf8')]);
  const packed = brotliCompressSync(JSON.stringify(Object.fromEntries(sources)));
  writeFileSync(join(ROOT, RELEASED_LABS, `${version}.json.br`), packed);
}
