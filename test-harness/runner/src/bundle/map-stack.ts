import { SourceMap, type SourceMapPayload } from 'node:module';
import { join, resolve } from 'node:path';
import { REPO_ROOT } from '../repo.ts';
import { optionsFor, type Program } from './program-cache.ts';

const FRAME = /([^\s()]+\.cjs):(\d+):(\d+)/g;

/** Rewrites a bundle's stack trace to refer to the sources. */
export type ToSources = (stack: string) => string;

/**
 * Bundles a program again with a source map. The normal bundle has none, because every process would have to read it.
 */
export async function sourcesOf(program: Program): Promise<ToSources> {
  const esbuild = await import('esbuild');
  const outfile = join(REPO_ROOT, 'program.js');
  const { outputFiles } = await esbuild.build({ ...optionsFor(program), sourcemap: 'external', outfile });
  const text = outputFiles.find(({ path }) => path.endsWith('.map'))?.text ?? '{}';
  const map = new SourceMap(JSON.parse(text) as SourceMapPayload);
  return (stack) =>
    stack.replace(FRAME, (frame: string, _file: string, line: string, column: string) => {
      const found = map.findEntry(Number(line) - 1, Number(column) - 1);
      if (!('originalSource' in found)) return frame;
      const place = [found.originalLine + 1, found.originalColumn + 1].join(':');
      return `${resolve(REPO_ROOT, found.originalSource)}:${place}`;
    });
}
