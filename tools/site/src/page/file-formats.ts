/* A module of its own, because the first page needs none of this. */
export { parseFailure } from '@lockstep/simulator/failure';
export { viewOfFailure } from '@lockstep/viewer/view-of';
export { archiveOf, readWork } from '../archive.ts';
export { linkTo, parseLink, parseSharedRun, SHARED_RUN_VERSION, SOURCE_PATH } from '../shared-run.ts';
