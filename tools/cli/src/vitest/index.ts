/*
 * Lets vitest run a lab's graded tests on a work folder, with the verdicts and reports of `lockstep test`.
 *
 * 1. The folder's vitest.config.mjs installs the plugin in plugin.ts.
 * 2. When vitest loads the folder's lab.test.mjs, the plugin replaces its text with one `test` call for each of the
 *    lab's tests. groups.ts sorts them into parts and steps, and test-file.ts writes the calls.
 * 3. In vitest's worker, those calls share one `LabRun`, which builds the code once and keeps its child processes.
 * 4. sources.ts finds the files that `--watch` and `--changed` must notice, and restart.ts cancels a run after a save.
 */
export { LabRun } from './lab-run.ts';
export { labTestsPlugin } from './plugin.ts';
