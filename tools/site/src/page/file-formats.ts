/* This is a separate module, because the home page doesn't need any of it. */
export { parseFailure } from '@lockstep/simulator/failure';
export { viewOfFailure } from '@lockstep/viewer/view-of';
export { archiveOf, readWork, withLayers } from '@lockstep/handouts/archive';
export { linkTo, parseLink, parseSharedRun, SHARED_RUN_VERSION, SOURCE_PATH } from '../shared-run.ts';
