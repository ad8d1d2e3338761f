/**
 * Runs MapReduce jobs with the coordinator and workers as local processes.
 *
 * @packageDocumentation
 */
export { runJob } from './run-job.ts';
export type { JobEvents, JobOutcome, RunJobOptions } from './run-job.ts';
export { MR_PROGRAM } from './run-job.ts';
export { describeProcessExit } from '@lockstep/host';
export type { OutputFolderState } from './workspace.ts';
export { JobRefusedError } from './job-spec.ts';
export { generateText } from './generate.ts';
export type { TextOptions } from './generate.ts';
export { SHIPPED_APPS } from './prepare.ts';
export { AppError } from './app-setup.ts';
export type { AppExport, AppSetup } from './app-setup.ts';
