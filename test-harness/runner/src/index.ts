/**
 * Runs suites on untrusted code. It reads the code, bundles it, and runs it in the simulator in child processes.
 *
 * @packageDocumentation
 */
export { readSubmission } from './submission/ingest.ts';
export type { SubmissionLocation, ReadOutcome } from './submission/ingest.ts';
export type { BuildFailureCode } from './submission/sources.ts';
export {
  buildFolder,
  buildReference,
  buildSources,
  bundleOf,
  hasReference,
  prebuiltReference,
  readReference,
  toNodeModule,
} from './bundle/index.ts';
export type { BuildFolderOptions, BuildOutcome, Bundle, Program, ReferenceSources } from './bundle/index.ts';
export { changedStatements } from './bundle/changed-statements.ts';
export { noticesInBundle, noticesOf, noticesText, sortedNotices } from './bundle/notices.ts';
export type { Notice } from './bundle/notices.ts';
export { unexecutedLines } from './bundle/unexecuted-lines.ts';
export type { LineRange } from './bundle/unexecuted-lines.ts';
export { ChildKeeper } from './process/child-keeper.ts';
export { WaitingChildren } from './process/idle-children.ts';
export { bubblewrapRefusal, sandboxLayers, setSandboxMode } from './process/sandbox-layers.ts';
export type { SandboxLayer } from './process/sandbox-layers.ts';
export type {
  RequestedRun,
  Job,
  JobOutcome,
  Limits,
  Row,
  RunDefect,
  RunRepeat,
  SearchOutcome,
} from './protocol/job.ts';
export { moduleDeclarations, moduleNotices, MODULES, moduleSources } from './solution/modules/index.ts';
export { isStarterFile } from './submission/starters.ts';
export {
  COURSE_TERMS,
  searchesWithin,
  suiteKey,
  withCourseTerms,
  withPoints,
  withUngraded,
} from './run/course-terms.ts';
export type { CourseScoring, CourseTerms, LabInfo, PartInfo, TestInfo } from './lab-info.ts';
export { discoverLabs, withSuites } from './run/labs.ts';
export { STEP_BUDGET } from './child/step-counter.ts';
export { canBeRetraced } from './run/lost-run.ts';
export { runIdentity } from './run/run-identity.ts';
export { runJob } from './run/run-job.ts';
export { searchCode, searchedSeed, searchJob } from './run/search-job.ts';
export type { RunJobOptions } from './run/attempt.ts';
export { permissionFlags } from './process/node-flags.ts';
export { cacheFolderHere, dependencyFolder, IS_CHECKOUT, REPO_ROOT } from './repo.ts';
export type { BoundResult, Implementation, RunOptions, RunResult } from '@lockstep/simulator/suite';
export {
  isOtherEntry,
  isOtherSource,
  LANGUAGE_FILES,
  PACKAGE_LABS,
  type CoursePackage,
} from './language-files.ts';
export { MissingCompiler, RACE_VARIABLE } from './language.ts';
export type { CourseTest, Dialect, ExtraPart, Language } from './language.ts';
export { languageDeclarations } from './solution/declarations.ts';
