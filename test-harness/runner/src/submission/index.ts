/** Reads submissions into memory. Nothing here evaluates untrusted code. */
export { readArchive } from './archive.ts';
export { digestSources } from './sources.ts';
export { ingest, ingestFiles, ingestFolder } from './ingest.ts';
export { hasOldDecorators } from './sources.ts';
export { applyBug, parseBug, PatchError } from './patch.ts';
export { readBug } from './read-bug.ts';
export type { Bug } from './patch.ts';
export { ARCHIVE_NAME, INGEST_LIMITS, isIgnored, Refusal, show, SOURCE_OR_TEST } from './sources.ts';
export type { Sources } from './sources.ts';
export { filesToCopy, namesInCode, othersAfter } from './other-files.ts';
export { overlayFiles } from './packages.ts';
