/** Builds and caches Lockstep's own programs, without loading the code that runs suites. */
export { entryFile } from '../bundle/entry-file.ts';
export { importsOutside } from '../bundle/outside-imports.ts';
export { bundleOf, bundlerVersion, cachedBuild } from '../bundle/program-cache.ts';
export type { BuiltProgram, Program } from '../bundle/program-cache.ts';
export { writeCachedJson, readCachedJson } from '../cache.ts';
export { hasWildcard, keepForChildren } from '../own-cache.mjs';
export { cacheFolderHere, REPO_ROOT } from '../repo.ts';
export { folderBlockingCompiler, sandboxedCompiler } from '../process/sandbox-layers.ts';
