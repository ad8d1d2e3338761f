/** The page of one run. */
export { isRunPage, PAGE_PROGRAM, renderRunPage } from './render.ts';
export { serveRun } from './serve.ts';
export type { RunServer, PageServer } from './serve.ts';
export { viewOf, viewOfFailure } from './view-of.ts';
export type { FailureView, PageLanguage, RunView, LocalizedFailure } from './run-view.ts';
