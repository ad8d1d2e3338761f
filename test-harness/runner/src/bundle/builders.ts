/* The child processes that bundle submissions. This module has few imports, so that one can start early. */
import { ChildKeeper } from '../process/child-keeper.ts';
import type { ChildOptions } from '../process/child-process.ts';
import { RESERVED_MB } from '../process/node-flags.ts';
import { WaitingChildren } from '../process/idle-children.ts';
import { dependencyFolder } from '../repo.ts';
import { bundlerNeeds } from './bundler-needs.ts';
import { bundleOf } from './program-cache.ts';
import { BUILD_PROGRAM } from './programs.ts';

/** The CPU limit of one child. */
export const BUILD_CPU_SECONDS = 20;
const BUILD_HEAP_MB = 256;
const BUILD_DATA_MB = 700 + RESERVED_MB;

/** esbuild isn't bundled into the child's script. */
export const BUNDLER = dependencyFolder('esbuild');
const BUNDLER_NEEDS = bundlerNeeds(BUNDLER);

/** Starting a child takes ten times as long as a typical build, so children are reused. */
export const idleBuilders = new WaitingChildren(50, 2);

/** Returns the options for starting a build child. */
export async function builderOptions(): Promise<ChildOptions> {
  return {
    script: await bundleOf(BUILD_PROGRAM),
    nodeFlags: [`--max-old-space-size=${BUILD_HEAP_MB}`],
    ...BUNDLER_NEEDS,
    dataMb: BUILD_DATA_MB,
    cpuSeconds: BUILD_CPU_SECONDS,
    maxLineBytes: 64 * 2 ** 20,
  };
}

/** Makes sure that a child is waiting for the next build. */
export async function startBuilder(): Promise<void> {
  const keeper = new ChildKeeper(undefined, idleBuilders);
  await keeper.prepare(await builderOptions());
  await keeper.close();
}
