import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ChildOptions } from '../process/child-process.ts';

/**
 * Returns what a child in the sandbox needs to run the esbuild in this folder. That's a native program, in a separate
 * package for each platform.
 */
export function bundlerNeeds(folder: string): Pick<ChildOptions, 'reads' | 'env'> {
  const platforms = join(dirname(realpathSync(folder)), '@esbuild');
  const linked = join(platforms, `${process.platform}-${process.arch}`, 'bin/esbuild');
  if (!existsSync(linked)) return { reads: [folder, platforms] };
  // pnpm connects packages with links. The sandbox shows those as folders, so esbuild wouldn't find its program.
  const program = realpathSync(linked);
  return { reads: [folder, program], env: { ESBUILD_BINARY_PATH: program } };
}
