/* This is a separate module, because the home page doesn't need any of it. */
export { parseFailure, RUN_FILE_LIMITS } from '@lockstep/simulator/failure';
export { viewOfFile } from '@lockstep/viewer/view-of';
export { readWork } from '@lockstep/handouts/archive';
export { linkTo, parseLink, parseSharedRun, SHARED_RUN_VERSION } from '../shared-run.ts';
