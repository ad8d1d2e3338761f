/** Bundles sources into one script that a run child can load. */
export {
  buildFolder,
  buildReference,
  buildSources,
  hasReference,
  prebuiltReference,
  readReference,
} from './build.ts';
export type { BuildFolderOptions, ReferenceSources } from './build.ts';
export { bundleSources } from './bundle.ts';
export { toNodeModule } from './bundle.ts';
export type { BuildOutcome, Bundle } from './build-request.ts';
export { bundleOf } from './program-cache.ts';
export type { Program } from './program-cache.ts';
export { mapWithSources } from './map-sources.ts';
